package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.MergeBase.Edited;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// If both sides change or remove the same value differently, the merge reports a conflict. Edits of different values merge.
///
/// The test edits one value of each kind in the YAML tree. [RandomDesign] is built from the components of the model, so a new key is
/// covered too.
class MergeConflictLawTest {

    private static final int SEEDS = 5;

    private final Random random = new Random(1);
    private final List<String> violations = new ArrayList<>();
    private int conflicts;
    private int merges;

    /// A value of one of the designs.
    private record Value(String design, Mapping tree, ValuePlace place) {

        @Override
        public String toString() {
            return design + ", " + place;
        }
    }

    @Test
    void holdsForEveryKindOfValueInRandomDesigns() throws UnusableFileException {
        List<Value> values = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            values.addAll(valuesOf("seed " + seed, DesignText.print(new RandomDesign(seed).design(), Comments.NONE)));
        }
        List<Value> chosen = oneOfEachKind(values);

        assertThat(chosen.stream().map(Value::design).distinct()).hasSize(SEEDS);
        assertLaw(chosen, 200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"samples/three-nodes-by-hand.yaml", "samples/two-node-qdevice.yaml", "src/test/resources/cases/merge-base.yaml"})
    void holdsInShippedDesigns(String file) throws IOException, UnusableFileException {
        assertLaw(oneOfEachKind(valuesOf(file, Files.readString(Path.of(file)))), 10);
    }

    /// Without ids, the same pairs could be written as a mapping.
    @Test
    void holdsForTheNameOfAListedParameter() throws UnusableFileException {
        Mapping tree = InPlaceLawTest.tree("""
                quorate: 1
                cluster:
                  resources:
                    - primitive: web
                      agent: ocf:pacemaker:Dummy
                      parameters:
                        - values: [{name: state, value: /run/web}, {name: fake, value: shop}]
                """);
        ValuePlace original = ValuePlace.allIn(tree).stream().filter(place -> place.keys().contains("name")).findFirst().orElseThrow();
        MergeBase base = MergeBase.around(tree, original);
        ValuePlace name = base.find(original);
        List<Edited> renames = base.twoChanges(name);
        Edited withoutPair = base.without(base.holdersOf(name).getLast()).orElseThrow();

        expectConflict("renamed twice", base, renames.getFirst(), renames.getLast());
        expectConflict("renamed and removed", base, renames.getFirst(), withoutPair);
        expectMerge("renamed and changed", base, renames.getFirst(), base.independentNeighbour(name).orElseThrow());

        assertThat(violations).isEmpty();
        assertThat(conflicts).isEqualTo(2);
        assertThat(merges).isOne();
    }

    private static List<Value> valuesOf(String design, String text) throws UnusableFileException {
        Mapping tree = InPlaceLawTest.tree(text);
        return ValuePlace.allIn(tree).stream().filter(MergeBase::isValue).map(place -> new Value(design, tree, place)).toList();
    }

    private List<Value> oneOfEachKind(List<Value> values) {
        List<Value> shuffled = new ArrayList<>(values);
        Collections.shuffle(shuffled, random);
        Set<List<String>> kinds = new HashSet<>();
        List<Value> chosen = new ArrayList<>();
        for (Value value : shuffled) {
            if (kinds.add(kind(value.place()))) {
                chosen.add(value);
            }
        }
        return chosen;
    }

    /// Places with the same keys at their end are of one kind. Keys that users choose, such as parameter names, are not among them.
    private static List<String> kind(ValuePlace place) {
        List<String> keys = place.keys().stream().map(key -> key.matches("[a-z][A-Za-z]+|\\[]") ? key : "*").toList();
        return keys.subList(Math.max(0, keys.size() - 3), keys.size());
    }

    private void assertLaw(List<Value> values, int leastCases) throws UnusableFileException {
        for (Value value : values) {
            editOnBothSides(value);
        }
        assertThat(String.join("\n", violations)).isEmpty();
        assertThat(conflicts).as("pairs of edits of one value").isGreaterThan(leastCases);
        assertThat(merges).as("pairs of edits of different values").isGreaterThan(leastCases / 2);
    }

    private void editOnBothSides(Value value) throws UnusableFileException {
        MergeBase base = MergeBase.around(value.tree(), value.place());
        ValuePlace place = base.find(value.place());
        List<Edited> changes = base.twoChanges(place);
        if (changes.isEmpty()) {
            return;
        }
        Edited change = changes.getFirst();
        expectConflict(value + ", changed twice", base, change, changes.getLast());

        Optional<Edited> removal = base.without(place);
        boolean setsDefault = removal.isPresent() && removal.get().design().equals(change.design());
        // A text does not show which of two equal items was removed.
        if (removal.isPresent() && !setsDefault && !base.hasEqualSibling(place)) {
            expectConflict(value + ", changed and removed", base, removal.get(), change);
        }

        List<ValuePlace> holders = base.holdersOf(place);
        if (!setsDefault && !holders.isEmpty()) {
            ValuePlace holder = holders.get(random.nextInt(holders.size()));
            base.without(holder).ifPresent(removed -> expectConflict(value + ", removed with " + holder, base, change, removed));
        }

        base.independentNeighbour(place).ifPresent(neighbour -> expectMerge(value + " and " + neighbour, base, change, neighbour));
    }

    private void expectConflict(String edits, MergeBase base, Edited ours, Edited theirs) {
        if (ours.design().equals(theirs.design())) {
            return;
        }
        conflicts++;
        if (base.merge(ours, theirs).conflicts().isEmpty()) {
            violations.add("No conflict: " + edits);
        }
    }

    private void expectMerge(String edits, MergeBase base, Edited ours, ValuePlace neighbour) {
        List<Edited> changes = base.twoChanges(neighbour);
        if (changes.size() < 2) {
            return;
        }
        // The second new value differs from ours, even if both places had the same value.
        Edited theirs = changes.getLast();
        Optional<Edited> both = base.edited(theirs.value(), neighbour.replacedIn(ours.tree(), theirs.value()));
        if (both.isEmpty() || !base.hasSameObjects(ours) || !base.hasSameObjects(theirs)) {
            return;
        }
        merges++;
        DesignMerge merge = base.merge(ours, theirs);
        if (!merge.conflicts().isEmpty()) {
            violations.add("Conflict: " + edits + " " + merge.conflicts());
            return;
        }
        try {
            Design merged = DesignText.parsePart("merged.yaml", merge.text(Side.OURS)).design();
            if (!merged.equals(both.get().design())) {
                violations.add("Wrong result: " + edits);
            }
        } catch (UnusableFileException invalid) {
            violations.add("Invalid result: " + edits + " " + invalid.getMessage());
        }
    }
}
