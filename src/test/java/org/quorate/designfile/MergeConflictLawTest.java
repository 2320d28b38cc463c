package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.MergePath;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// If both sides change or remove the same value differently, the merge reports a conflict. Edits of different values merge.
///
/// The test walks the YAML tree. [RandomDesign] is built from the components of the model, so a new key is covered too.
/// `-Dmerge.seeds=N` walks more random designs.
@Tag("slow")
class MergeConflictLawTest {

    private static final int MOST_VALUES = 200;

    private final List<String> violations = new ArrayList<>();
    private final Set<List<String>> visited = new HashSet<>();
    private int conflicts;
    private int merges;

    @Test
    void holdsForEveryKindOfValueInRandomDesigns() throws UnusableFileException {
        for (int seed = 1; seed <= Integer.getInteger("merge.seeds", 1); seed++) {
            walk(DesignText.print(new RandomDesign(seed).design(), Comments.NONE), seed);
        }
        assertLaw(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"samples/three-nodes-by-hand.yaml", "samples/two-node-qdevice.yaml", "src/test/resources/cases/merge-base.yaml"})
    void holdsInShippedDesigns(String file) throws IOException, UnusableFileException {
        walk(Files.readString(Path.of(file)), 1);
        assertLaw(10);
    }

    private void assertLaw(int leastCases) {
        assertThat(String.join("\n", violations)).isEmpty();
        assertThat(conflicts).as("pairs of edits of one value").isGreaterThan(leastCases);
        assertThat(merges).as("pairs of edits of different values").isGreaterThan(leastCases / 2);
    }

    private void walk(String text, long seed) throws UnusableFileException {
        Random random = new Random(seed);
        Mapping tree = InPlaceLawTest.tree(text);
        List<ValuePlace> places = new ArrayList<>(ValuePlace.allIn(tree));
        Collections.shuffle(places, random);
        for (ValuePlace place : places) {
            if (isValue(place) && visited.add(kind(place))) {
                Mapping small = places.size() < MOST_VALUES ? tree : excerpt(tree, place);
                List<ValuePlace> left = ValuePlace.allIn(small);
                ValuePlace same = left.stream().filter(other -> other.value().place().equals(place.value().place())
                        && other.keys().equals(place.keys())).findFirst().orElseThrow();
                new Trial(small, left, places, random).editsOf(same);
            }
        }
    }

    /// The version of the format is not a value of the design. A range of names adds and removes objects; see [RangeMergeTest].
    private static boolean isValue(ValuePlace place) {
        return place.value() instanceof Scalar scalar && !ElementList.isRange(scalar.text()) && !place.keys().equals(List.of("quorate"));
    }

    /// Whether a value is a part of the identity of the innermost mapping in a list.
    private static boolean identifies(ValuePlace place) {
        List<String> keys = place.keys();
        int item = keys.subList(0, keys.size() - 1).lastIndexOf(ValuePlace.ITEM);
        return item > 0 && new DesignMergeRules().listAt(new MergePath(keys.subList(0, item))).identity().contains(keys.get(item + 1));
    }

    /// Whether edits of two different values may conflict. The values of an accepted finding hold only for its identity.
    private static boolean mayConflict(ValuePlace one, ValuePlace other) {
        boolean isOneAcceptedFinding = one.keys().contains("waivers") && sharedDepth(one, other) > one.keys().indexOf("waivers") + 1;
        return isOneAcceptedFinding ? identifies(one) || identifies(other) : identifies(one) && identifies(other);
    }

    /// Returns the smallest valid excerpt, because each merge parses its texts several times.
    private static Mapping excerpt(Mapping tree, ValuePlace place) {
        for (int keptDepth : new int[] {Integer.MAX_VALUE, place.indexes().size() - 1, 3, 2}) {
            Mapping excerpt = place.excerptOf(tree, Math.max(2, keptDepth));
            if (TextChange.parsed(YamlPrinter.print(excerpt, Comments.NONE)).isPresent()) {
                return excerpt;
            }
        }
        return tree;
    }

    /// Places with the same keys at their end are of one kind. Keys that users choose, such as parameter names, are not among them.
    private static List<String> kind(ValuePlace place) {
        List<String> keys = place.keys().stream().map(key -> key.matches("[a-z][A-Za-z]+|\\[]") ? key : "*").toList();
        return keys.subList(Math.max(0, keys.size() - 3), keys.size());
    }

    /// A valid design that an edit of one value results in.
    private record Edited(Node value, Mapping tree, DesignText.Parsed parsed) {

        Design design() {
            return parsed.design();
        }
    }

    private final class Trial {

        private final Mapping tree;
        private final List<ValuePlace> places;
        private final List<ValuePlace> examples;
        private final Random random;
        private final DesignText.Parsed base;

        Trial(Mapping tree, List<ValuePlace> places, List<ValuePlace> examples, Random random) throws UnusableFileException {
            this.tree = tree;
            this.places = places;
            this.examples = examples;
            this.random = random;
            base = DesignText.parsePart("base.yaml", YamlPrinter.print(tree, Comments.NONE));
        }

        void editsOf(ValuePlace place) throws UnusableFileException {
            List<Edited> changes = changes(place).limit(2).toList();
            if (changes.isEmpty()) {
                return;
            }
            Edited ours = changes.getFirst();
            conflict(place, "changed twice", ours, changes.getLast());
            Optional<Edited> removal = edited(place.value(), place.removedFrom(tree));
            boolean setsDefault = removal.filter(removed -> removed.design().equals(ours.design())).isPresent();
            if (!setsDefault && !hasEqualSibling(place)) {
                removal.ifPresent(removed -> conflict(place, "changed and removed", removed, ours));
            }
            List<ValuePlace> holders = places.stream().filter(other -> place.isWithin(other) && !other.equals(place)).toList();
            if (!setsDefault && !holders.isEmpty()) {
                ValuePlace holder = holders.get(random.nextInt(holders.size()));
                edited(holder.value(), holder.removedFrom(tree)).ifPresent(removed -> conflict(place, "within " + holder, ours, removed));
            }
            mergeWithNeighbour(place, ours);
        }

        /// A text does not show which of two equal items was removed.
        private boolean hasEqualSibling(ValuePlace place) {
            return place.keys().getLast().equals(ValuePlace.ITEM) && places.stream()
                    .anyMatch(other -> other.keys().equals(place.keys()) && sharedDepth(place, other) == place.indexes().size() - 1
                            && other.value() instanceof Scalar scalar && scalar.text().equals(((Scalar) place.value()).text()));
        }

        /// Tries new values, and the values that the design has elsewhere at the same key.
        private Stream<Edited> changes(ValuePlace place) {
            String old = ((Scalar) place.value()).text();
            Stream<String> elsewhere = examples.stream().filter(other -> other.keys().equals(place.keys()))
                    .flatMap(other -> other.value() instanceof Scalar scalar ? Stream.of(scalar.text()) : Stream.empty()).limit(3);
            Stream<String> fresh = old.matches("true|false") ? Stream.of("true", "false")
                    : old.matches("\\d{4}-\\d\\d-\\d\\d") ? Stream.of("2041-01-01", "2042-01-01")
                    : old.matches("-?[\\d.]+") ? Stream.of("71", "72") : Stream.of(old + "1", old + "2");
            return Stream.concat(fresh, elsewhere).distinct().map(Scalar::text)
                    .flatMap(value -> edited(value, place.replacedIn(tree, value)).stream());
        }

        /// Empty if the result is invalid, or means the same as the base.
        private Optional<Edited> edited(Node value, Mapping changed) {
            return TextChange.parsed(YamlPrinter.print(changed, Comments.NONE)).filter(parsed -> !parsed.design().equals(base.design()))
                    .map(parsed -> new Edited(value, changed, parsed));
        }

        private void conflict(ValuePlace place, String how, Edited ours, Edited theirs) {
            if (ours.design().equals(theirs.design())) {
                return;
            }
            conflicts++;
            if (new DesignMerge(base, ours.parsed(), theirs.parsed()).conflicts().isEmpty()) {
                violations.add("No conflict: " + place + ", " + how);
            }
        }

        /// Edits the nearest other value. Two edits of one identity conflict; see [#mayConflict].
        private void mergeWithNeighbour(ValuePlace place, Edited ours) {
            Optional<ValuePlace> neighbour = places.stream()
                    .filter(other -> isValue(other) && !other.equals(place) && !mayConflict(place, other))
                    .max(Comparator.comparingInt(other -> sharedDepth(place, other)));
            Optional<Edited> theirs = neighbour.flatMap(other -> changes(other).skip(1).findFirst());
            Optional<Edited> both =
                    theirs.flatMap(their -> edited(their.value(), neighbour.orElseThrow().replacedIn(ours.tree(), their.value())));
            if (both.isEmpty() || !hasSameObjects(ours) || !hasSameObjects(theirs.orElseThrow())) {
                return;
            }
            merges++;
            DesignMerge merge = new DesignMerge(base, ours.parsed(), theirs.orElseThrow().parsed());
            try {
                if (!merge.conflicts().isEmpty()) {
                    violations.add("Conflict: " + place + " and " + neighbour.orElseThrow() + merge.conflicts());
                } else if (!DesignText.parsePart("merged.yaml", merge.text(Side.OURS)).design().equals(both.orElseThrow().design())) {
                    violations.add("Wrong result: " + place + " and " + neighbour.orElseThrow());
                }
            } catch (UnusableFileException invalid) {
                violations.add("Invalid result: " + place + " and " + neighbour.orElseThrow() + invalid.getMessage());
            }
        }

        /// An edit of an id replaces the object. A rename also changes the references to the object, so it is not an edit of one value.
        private boolean hasSameObjects(Edited edited) {
            return objects(edited.design()).equals(objects(base.design()));
        }
    }

    private static List<String> objects(Design design) {
        return design.topology().elements().stream().map(element -> element.id() + " " + element.name()).toList();
    }

    private static int sharedDepth(ValuePlace one, ValuePlace other) {
        int depth = 0;
        while (depth < Math.min(one.indexes().size(), other.indexes().size())
                && one.indexes().get(depth).equals(other.indexes().get(depth))) {
            depth++;
        }
        return depth;
    }
}
