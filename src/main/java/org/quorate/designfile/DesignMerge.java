package org.quorate.designfile;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.InPlace;
import org.quorate.designfile.yaml.MergePath;
import org.quorate.designfile.yaml.MergeRules;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.TextMerge;
import org.quorate.designfile.yaml.TextMerge.Labelled;
import org.quorate.designfile.yaml.TreeMerge;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Renaming;

/// Brings together what two people have made of one design: its text, entry by entry as it is written. Only where both have written one
/// entry anew is it asked what they mean, object by object.
///
/// Before that, each side gets the names that the other one has given, also where it speaks of them in what is new; and nodes that both
/// have added without a number get different ones. A range that one side has cut is cut alike in all three texts.
public final class DesignMerge {

    private static final MergeRules RULES = new DesignMergeRules();
    private static final MergePath FENCING_LINE = new MergePath(List.of("cluster", "fencing"));
    private static final Set<String> SECTIONS_WITH_SHORT_FORMS = Set.of("topology", "cluster");

    private final DesignText.Parsed base;
    private final DesignText.Parsed ours;
    private final DesignText.Parsed theirs;
    private final List<Design> sides;
    private final Function<Side, TreeMerge.Merged> objects;
    private final Function<Side, TextMerge.Merged> texts;
    private final boolean areCutAlike;

    /// @param base what both began with
    public DesignMerge(DesignText.Parsed base, DesignText.Parsed ours, DesignText.Parsed theirs) {
        this.base = base;
        this.ours = ours;
        this.theirs = theirs;
        Design our = renamed(ours.design(), base.design(), List.of(theirs.design()));
        Design their = numbered(renamed(theirs.design(), base.design(), List.of(ours.design())), numberless(theirs), our);
        our = numbered(our, numberless(ours), their);
        sides = List.of(our, their);
        Design begun = renamed(base.design(), base.design(), sides);
        Set<String> following = followingDevices();
        Mapping was = ShortForms.without(DesignText.tree(begun), following);
        Mapping ourTree = ShortForms.without(DesignText.tree(our), following);
        Mapping theirTree = ShortForms.without(DesignText.tree(their), following);
        objects = side -> TreeMerge.merge(was, ourTree, theirTree, RULES, side);
        List<DesignText.Parsed> whole = List.of(written(raised(base), begun), written(raised(ours), our), written(raised(theirs), their));
        RangeCuts cuts = RangeCuts.madeIn(whole.get(0).shortForms(), List.of(whole.get(1).shortForms(), whole.get(2).shortForms()));
        Optional<List<DesignText.Parsed>> cut = cutAlike(whole, cuts);
        // New names can cut a range in the base too. The side that gave them keeps its range, unless the texts then conflict.
        if (!begun.equals(base.design()) && !textMerge(cut.orElse(whole)).apply(Side.OURS).conflicts().isEmpty()) {
            cut = cutAlike(whole, RangeCuts.madeIn(base.shortForms(), whole.stream().map(DesignText.Parsed::shortForms).toList()));
        }
        areCutAlike = cut.isPresent();
        texts = textMerge(cut.orElse(whole));
    }

    private static Optional<List<DesignText.Parsed>> cutAlike(List<DesignText.Parsed> whole, RangeCuts cuts) {
        List<DesignText.Parsed> cut = whole.stream().flatMap(text -> cuts.in(text).stream()).toList();
        return cut.size() == whole.size() ? Optional.of(cut) : Optional.empty();
    }

    /// @param versions the base, ours and theirs
    private static Function<Side, TextMerge.Merged> textMerge(List<DesignText.Parsed> versions) {
        List<Labelled> all = versions.stream().map(DesignMerge::labelled).toList();
        return side -> TextMerge.merge(all.get(0), all.get(1), all.get(2), RULES, side);
    }

    /// Fence devices and levels that nobody has written: they are not merged, but follow from the merged hosts. There are none where both
    /// have changed the line from which they follow.
    private Set<String> followingDevices() {
        List<DesignText.Parsed> all = List.of(base, ours, theirs);
        if (!all.stream().allMatch(text -> text.shortForms().isFencing())
                || all.stream().map(text -> text.shortForms().rule()).distinct().count() == all.size()) {
            return Set.of();
        }
        return all.stream().flatMap(text -> text.shortForms().fencing().stream())
                .filter(id -> all.stream()
                        .allMatch(text -> text.shortForms().fencing().contains(id) || !text.design().topology().elements().contains(id)))
                .map(ElementId::value).collect(Collectors.toSet());
    }

    /// A side whose text says the same in the current version, in which some of its words may mean something else.
    private static DesignText.Parsed raised(DesignText.Parsed side) {
        if (side.version() == FormatVersion.CURRENT) {
            return side;
        }
        Mapping old = DesignText.tree(side.design(), side.version());
        Optional<String> inPlace = side.version() < FormatVersion.FIRST ? Optional.empty()
                : InPlace.change(side.comments().text(), old, DesignText.tree(side.design()), side.comments());
        return inPlace.flatMap(TextChange::parsed).or(() -> TextChange.parsed(DesignText.print(side.design(), side.comments())))
                .orElse(side);
    }

    /// The text of a side, with what the other one calls otherwise.
    private static DesignText.Parsed written(DesignText.Parsed side, Design design) {
        if (design.equals(side.design())) {
            return side;
        }
        try {
            String text = TextChange.withFollowingDevices(side.comments().text(), design)
                    .orElseGet(() -> DesignText.print(design, side.comments()));
            return DesignText.parsePart("the design", text);
        } catch (UnusableFileException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Labelled labelled(DesignText.Parsed side) {
        Map<Place, String> labels = side.shortForms().writtenLabels();
        return new Labelled(side.comments().text(), place -> labels.getOrDefault(place, ""));
    }

    /// A design with the names that others agree on, where it still has those of the base.
    private static Design renamed(Design side, Design base, List<Design> others) {
        Design renamed = side;
        for (Element old : base.topology().elements()) {
            Optional<String> name = newName(old, side, others, each -> Optional.of(each.name()));
            if (name.isPresent()) {
                renamed = Edit.rename(old.id(), name.get()).apply(renamed);
            }
            Optional<String> guest = newName(old, side, others, each -> each instanceof Primitive vm ? vm.guestNode() : Optional.empty());
            if (guest.isPresent()) {
                renamed = Renaming.guestNode(old.id(), guest.get()).apply(renamed);
            }
        }
        return renamed;
    }

    private static Optional<String> newName(Element old, Design side, List<Design> others, Function<Element, Optional<String>> name) {
        Function<Design, Optional<String>> in = design -> design.topology().find(old.id()).flatMap(name);
        List<Optional<String>> given = others.stream().map(in).distinct().toList();
        Optional<String> was = name.apply(old);
        return given.size() == 1 && in.apply(side).equals(was) && !given.contains(was) ? given.getFirst() : Optional.empty();
    }

    /// The nodes whose number is not written, so that it was nobody's choice.
    private static Set<ElementId> numberless(DesignText.Parsed side) {
        return side.shortForms().lists().getOrDefault("nodes", List.of()).stream()
                .filter(item -> item.written().value("nodeId").isEmpty())
                .flatMap(item -> item.elements().stream())
                .collect(Collectors.toSet());
    }

    /// A side whose new nodes have other numbers than those of the other side.
    private static Design numbered(Design side, Set<ElementId> numberless, Design other) {
        Set<String> taken = other.topology().all(ClusterNode.class).flatMap(node -> node.nodeId().stream()).collect(Collectors.toSet());
        Set<String> used = new HashSet<>(taken);
        side.topology().all(ClusterNode.class).flatMap(node -> node.nodeId().stream()).forEach(used::add);
        List<ClusterNode> changed = side.topology().all(ClusterNode.class)
                .filter(node -> numberless.contains(node.id()) && !other.topology().elements().contains(node.id()))
                .filter(node -> node.nodeId().filter(taken::contains).isPresent())
                .map(node -> node.withNodeId(
                        IntStream.iterate(1, id -> id + 1).mapToObj(Integer::toString).filter(used::add).findFirst()))
                .toList();
        return Edit.put("", changed).apply(side);
    }

    /// Ours and theirs, as they are brought together.
    public List<Design> sides() {
        return sides;
    }

    /// Where both have changed the same, in the words of the file.
    public List<String> conflicts() {
        TextMerge.Merged written = texts.apply(Side.OURS);
        List<MergePath> meant = objects.apply(Side.OURS).conflicts();
        return Stream.concat(realConflicts(written, meant).stream(), unwrittenConflicts(written.conflicts(), meant).stream())
                .map(MergePath::toString).distinct().toList();
    }

    /// A conflict between the texts is none if the objects merge. The objects do not show the values of short forms, though, or that one
    /// side removed the operations to get those of the agent. Nor do they show that a pair was renamed.
    private static List<MergePath> realConflicts(TextMerge.Merged written, List<MergePath> meant) {
        if (!meant.isEmpty()) {
            return written.conflicts();
        }
        return written.conflicts().stream()
                .filter(path -> isInShortForm(path) || isPair(path)
                        || written.removals().contains(path) && path.steps().getLast().equals("operations"))
                .toList();
    }

    /// Whether a conflict concerns a whole name/value pair, such as one that the sides renamed differently. In the objects, the name is
    /// a key, so that each new name would add a pair.
    private static boolean isPair(MergePath path) {
        List<String> steps = path.steps();
        return steps.size() > 1 && steps.get(steps.size() - 2).equals("values");
    }

    private static boolean isInShortForm(MergePath path) {
        List<String> steps = path.steps();
        return steps.size() > 2 && path.overlaps(FENCING_LINE) || steps.size() > 3 && steps.get(2).equals(ElementList.DEFAULTS);
    }

    /// Returns the conflicts between objects whose texts merge. In sections with short forms, such edits are edits of different values:
    /// for example, one side changed a default, and the other side an object.
    private static List<MergePath> unwrittenConflicts(List<MergePath> written, List<MergePath> meant) {
        return meant.stream().filter(path -> !SECTIONS_WITH_SHORT_FORMS.contains(path.steps().getFirst()))
                .filter(path -> written.stream().noneMatch(path::overlaps)).toList();
    }

    /// Whether both versions pass `format --check`, so that the result must too.
    public boolean areSidesFormatted() {
        return Stream.of(ours, theirs).allMatch(side -> DesignText.format(side).equals(side.comments().text()));
    }

    /// Our text with what they have changed, and the comments of both.
    ///
    /// @param side whose word counts in a conflict
    /// @return a text that can refer to an object which one side has removed
    /// @throws UnusableFileException if the result is invalid in another way
    public String text(Side side) throws UnusableFileException {
        TextMerge.Merged written = texts.apply(side);
        TreeMerge.Merged meant = objects.apply(side);
        boolean isTextRight = !meant.conflicts().isEmpty() || !realConflicts(written, meant.conflicts()).isEmpty()
                || written.conflicts().isEmpty() && isSaidOnce();
        if (isTextRight && unwrittenConflicts(written.conflicts(), meant.conflicts()).isEmpty()) {
            return written.text();
        }
        Design design = DesignText.parsePart("the merged design", YamlPrinter.print(meant.tree(), Comments.NONE)).design();
        DesignText.Parsed text = DesignText.parsePart("the merged text", written.text());
        List<ClusterElement> devices = text.shortForms().rule().filter(_ -> !followingDevices().isEmpty())
                .map(rule -> rule.elements(design.topology())).orElse(List.of());
        return DesignText.write(Edit.put("", devices).apply(design), text.comments());
    }

    /// Whether a text says once for several elements what the other one may have changed for all, or for more of them. What both mean
    /// then stands in the lines and not in the elements.
    private boolean isSaidOnce() {
        return areCutAlike && (ours.shortForms().isSaidOnce() || theirs.shortForms().isSaidOnce());
    }
}
