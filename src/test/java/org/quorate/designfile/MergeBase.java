package org.quorate.designfile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.MergePath;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The common ancestor of a merge in [MergeConflictLawTest]. Creates the sides by editing single values of its YAML tree.
final class MergeBase {

    private static final int MOST_VALUES = 200;

    private final Mapping tree;
    private final List<ValuePlace> places;
    private final List<ValuePlace> placesOfWholeDesign;
    private final DesignText.Parsed parsed;

    /// A valid design that an edit of one value results in.
    record Edited(Node value, Mapping tree, DesignText.Parsed parsed) {

        Design design() {
            return parsed.design();
        }
    }

    private MergeBase(Mapping tree, List<ValuePlace> placesOfWholeDesign) throws UnusableFileException {
        this.tree = tree;
        this.placesOfWholeDesign = placesOfWholeDesign;
        places = ValuePlace.allIn(tree);
        parsed = DesignText.parsePart("base.yaml", YamlPrinter.print(tree, Comments.NONE));
    }

    /// Cuts a large design down to the surroundings of a value, because each merge parses its texts several times.
    static MergeBase around(Mapping design, ValuePlace place) throws UnusableFileException {
        List<ValuePlace> all = ValuePlace.allIn(design);
        return new MergeBase(all.size() < MOST_VALUES ? design : smallestValidExcerpt(design, place), all);
    }

    private static Mapping smallestValidExcerpt(Mapping design, ValuePlace place) {
        for (int keptDepth : new int[] {Integer.MAX_VALUE, place.indexes().size() - 1, 3, 2}) {
            Mapping excerpt = place.excerptOf(design, Math.max(2, keptDepth));
            if (TextChange.parsed(YamlPrinter.print(excerpt, Comments.NONE)).isPresent()) {
                return excerpt;
            }
        }
        return design;
    }

    /// The version of the format is not a value of the design. A range of names adds and removes objects; see [RangeMergeTest].
    /// `unknown` is a sorted set, in which a change is a removal and an addition.
    static boolean isValue(ValuePlace place) {
        return place.value() instanceof Scalar scalar && !ElementList.isRange(scalar.text()) && !place.keys().equals(List.of("quorate"))
                && !place.keys().equals(List.of("cluster", "unknown", ValuePlace.ITEM));
    }

    /// Returns the place that a value of the whole design has in the excerpt.
    ValuePlace find(ValuePlace original) {
        for (ValuePlace place : places) {
            if (place.keys().equals(original.keys()) && place.value().place().equals(original.value().place())) {
                return place;
            }
        }
        throw new AssertionError("The excerpt lacks " + original);
    }

    DesignMerge merge(Edited ours, Edited theirs) {
        return new DesignMerge(parsed, ours.parsed(), theirs.parsed());
    }

    /// Returns fewer than two if the key does not accept enough other values.
    List<Edited> twoChanges(ValuePlace place) {
        Set<String> candidates = new LinkedHashSet<>(similarTo(text(place)));
        candidates.addAll(valuesAtTheSameKey(place));
        List<Edited> changes = new ArrayList<>();
        for (String candidate : candidates) {
            Node value = Scalar.text(candidate);
            edited(value, place.replacedIn(tree, value)).ifPresent(changes::add);
            if (changes.size() == 2) {
                break;
            }
        }
        return changes;
    }

    private static List<String> similarTo(String old) {
        if (old.matches("true|false")) {
            return List.of("true", "false");
        }
        if (old.matches("\\d{4}-\\d\\d-\\d\\d")) {
            return List.of("2041-01-01", "2042-01-01");
        }
        if (old.matches("-?[\\d.]+")) {
            return List.of("71", "72");
        }
        return List.of(old + "1", old + "2");
    }

    private List<String> valuesAtTheSameKey(ValuePlace place) {
        return placesOfWholeDesign.stream().filter(other -> other.keys().equals(place.keys()) && other.value() instanceof Scalar)
                .map(MergeBase::text).limit(3).toList();
    }

    Optional<Edited> without(ValuePlace place) {
        return edited(place.value(), place.removedFrom(tree));
    }

    /// Empty if the changed tree is invalid, or means the same as the base.
    Optional<Edited> edited(Node value, Mapping changed) {
        Optional<DesignText.Parsed> result = TextChange.parsed(YamlPrinter.print(changed, Comments.NONE));
        if (result.isEmpty() || result.get().design().equals(parsed.design())) {
            return Optional.empty();
        }
        return Optional.of(new Edited(value, changed, result.get()));
    }

    /// An edit of an id replaces the object. A rename also changes the references to the object, so it is not an edit of one value.
    boolean hasSameObjects(Edited edited) {
        return objects(edited.design()).equals(objects(parsed.design()));
    }

    private static List<String> objects(Design design) {
        return design.topology().elements().stream().map(element -> element.id() + " " + element.name()).toList();
    }

    /// Returns the lists and mappings that contain a value.
    List<ValuePlace> holdersOf(ValuePlace place) {
        return places.stream().filter(other -> place.isWithin(other) && !other.equals(place)).toList();
    }

    boolean hasEqualSibling(ValuePlace place) {
        if (!place.keys().getLast().equals(ValuePlace.ITEM)) {
            return false;
        }
        for (ValuePlace other : places) {
            boolean isSibling = other.keys().equals(place.keys()) && sharedDepth(place, other) == place.indexes().size() - 1;
            if (isSibling && other.value() instanceof Scalar && text(other).equals(text(place))) {
                return true;
            }
        }
        return false;
    }

    /// Returns the nearest other value whose edit must not conflict with an edit of this one.
    Optional<ValuePlace> independentNeighbour(ValuePlace place) {
        return places.stream().filter(other -> isValue(other) && !other.equals(place) && !mayConflict(place, other))
                .max(Comparator.comparingInt(other -> sharedDepth(place, other)));
    }

    /// Two edits of one identity conflict. The values of an accepted finding hold only for its identity.
    private static boolean mayConflict(ValuePlace one, ValuePlace other) {
        boolean isOneAcceptedFinding = one.keys().contains("waivers") && sharedDepth(one, other) > one.keys().indexOf("waivers") + 1;
        return isOneAcceptedFinding ? identifies(one) || identifies(other) : identifies(one) && identifies(other);
    }

    /// Whether a value is a part of the identity of the innermost mapping in a list.
    private static boolean identifies(ValuePlace place) {
        List<String> keys = place.keys();
        int item = keys.subList(0, keys.size() - 1).lastIndexOf(ValuePlace.ITEM);
        return item > 0 && new DesignMergeRules().listAt(new MergePath(keys.subList(0, item))).identity().contains(keys.get(item + 1));
    }

    private static int sharedDepth(ValuePlace one, ValuePlace other) {
        int most = Math.min(one.indexes().size(), other.indexes().size());
        int depth = 0;
        while (depth < most && one.indexes().get(depth).equals(other.indexes().get(depth))) {
            depth++;
        }
        return depth;
    }

    private static String text(ValuePlace place) {
        return ((Scalar) place.value()).text();
    }
}
