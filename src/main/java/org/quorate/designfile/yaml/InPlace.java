package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Piece.Group;
import org.quorate.designfile.yaml.Piece.Leaf;
import org.quorate.designfile.yaml.Piece.Member;
import org.quorate.designfile.yaml.TextMap.Remark;
import org.quorate.designfile.yaml.YamlPrinter.Fragment;

/// Changes a text where its tree has changed, and nowhere else.
///
/// The text may say the same in other ways than the tree: in another order, with defaults, with other quotes. What has not changed keeps
/// its characters. What cannot be changed by itself is written anew together with what it stands in.
public final class InPlace {

    /// the key of an item that stands for one of the text which may only stay as it is, or go
    public static final String STAND_IN = "item";

    private final TextMap map;
    private final String text;
    private final String lineBreak;
    private final Comments comments;
    private final Edits edits = new Edits();
    private final FlowEdits flow;
    private final BlockEdits block;

    private InPlace(String text, String lineBreak, Comments comments) {
        this.text = text;
        this.lineBreak = lineBreak;
        this.comments = comments;
        this.map = new TextMap(text);
        this.flow = new FlowEdits(text, map, lineBreak, edits);
        this.block = new BlockEdits(text, map, lineBreak, edits);
    }

    /// The changed text; empty where there is no way but to write all of it anew.
    ///
    /// @param old what the text says, in the form in which `next` says it; also what follows from the text without being written
    /// @param comments those of the text, by their addresses in `old`, and those of what is new, by their addresses in `next`
    public static Optional<String> change(String text, Mapping old, Mapping next, Comments comments) {
        String lineBreak = lineBreak(text);
        boolean isOpen = !text.endsWith("\n") && !text.endsWith("\r");
        InPlace place = new InPlace(isOpen ? text + lineBreak : text, lineBreak, comments);
        if (!place.change(place.map.root(), old, next, Address.ROOT)) {
            return Optional.empty();
        }
        String changed = place.edits.appliedTo(place.text);
        return Optional.of(isOpen && changed.endsWith(lineBreak) ? changed.substring(0, changed.length() - lineBreak.length()) : changed);
    }

    static String lineBreak(String text) {
        int feed = text.indexOf('\n');
        int carriage = text.indexOf('\r');
        if (carriage < 0 || feed >= 0 && feed < carriage) {
            return "\n";
        }
        return feed == carriage + 1 ? "\r\n" : "\r";
    }

    /// Whether that could be done within the piece; nothing is done where it could not.
    private boolean change(Piece piece, Node old, Node next, Address address) {
        if (old.equals(next)) {
            return true;
        }
        int mark = edits.mark();
        boolean isDone =
                switch (piece) {
                    case Leaf leaf -> old instanceof Scalar && next instanceof Scalar scalar && changeScalar(leaf, scalar);
                    case Group group when !group.isSequence() ->
                            old instanceof Mapping before && next instanceof Mapping after && changeEntries(group, before, after, address);
                    case Group group ->
                            old instanceof Sequence before && next instanceof Sequence after && changeItems(group, before, after, address);
                };
        if (isDone && !(piece.isFlow() && !hasLabelledItems(old) && outgrowsItsLine(piece, edits.growthSince(mark)))) {
            return true;
        }
        edits.backTo(mark);
        return false;
    }

    /// Such items are things of their own: none is written anew for the sake of its neighbour.
    private static boolean hasLabelledItems(Node node) {
        return switch (node) {
            case Scalar _ -> false;
            case Sequence sequence -> sequence.items().stream().anyMatch(Alignment::isLabelled);
            case Mapping mapping -> mapping.entries().stream().map(Entry::value).anyMatch(InPlace::hasLabelledItems);
        };
    }

    private boolean outgrowsItsLine(Piece piece, int growth) {
        int width = map.column(piece.end());
        return map.line(piece.start()) == map.line(piece.end()) && width <= YamlPrinter.WIDTH && width + growth > YamlPrinter.WIDTH;
    }

    private boolean changeScalar(Leaf leaf, Scalar next) {
        char first = leaf.start() == leaf.end() ? '|' : text.charAt(leaf.start());
        if (first == '|' || first == '>' || ScalarText.canBeLiteral(next.text())) {
            return false;
        }
        boolean isBare = next.plain() && first != '"' && first != '\'';
        edits.replace(text, leaf, isBare ? next.text() : ScalarText.like(first, next.text()));
        return true;
    }

    private boolean changeEntries(Group group, Mapping old, Mapping next, Address address) {
        Set<String> before = old.names();
        Set<String> after = next.names();
        Set<Integer> gone = new HashSet<>();
        for (Entry entry : old.entries()) {
            int index = group.indexOf(entry.name());
            if (!after.contains(entry.name())) {
                if (index < 0) {
                    return false;
                }
                gone.add(index);
            }
        }
        Optional<Entry> renamed = gone.size() == 1 ? renamed(group.members().get(gone.iterator().next()), old, next) : Optional.empty();
        if (renamed.isPresent()) {
            Member member = group.members().get(gone.iterator().next());
            String name = renamed.get().name();
            edits.replace(member.start(), member.start() + member.key().length(), ScalarText.key(name));
            List<Entry> entries =
                    old.entries().stream().map(entry -> entry.name().equals(member.key()) ? Entry.of(name, entry.value()) : entry).toList();
            return changeEntries(group.renamed(member, name), old.withEntries(entries), next, address);
        }
        int mark = edits.mark();
        boolean isExtended = next.entries().stream().anyMatch(entry -> group.indexOf(entry.name()) < 0);
        if (!order(old, after).equals(order(next, before)) || !remove(group, gone, isExtended ? gone : Set.of())) {
            return false;
        }
        int last = -1;
        for (Entry entry : next.entries()) {
            int index = group.indexOf(entry.name());
            Optional<Node> was = old.value(entry.name());
            Address there = address.then(entry.name());
            if (index < 0) {
                boolean follows = was.equals(Optional.of(entry.value()));
                if (!follows && !insert(group, last, gone, was.map(follower -> withoutWhatFollows(entry, follower)).orElse(entry), there)) {
                    return false;
                }
                continue;
            }
            last = index;
            Member member = group.members().get(index);
            boolean isDone = was.isPresent() && change(member.value(), was.get(), entry.value(), there)
                    || (group.isFlow() ? flow.replace(member, entry.value()) : block.replace(member, entryAt(member, entry, there)));
            if (!isDone) {
                return false;
            }
        }
        String inserted = edits.insertedSince(mark);
        gone.stream().map(group.members()::get)
                .filter(member -> !group.isFlow() && old.value(member.key()).filter(InPlace::isStandIn).isPresent())
                .forEach(member -> keepRemarks(member, inserted));
        return true;
    }

    /// What the text does not have in words goes on following, but for what is changed.
    private static Entry withoutWhatFollows(Entry entry, Node was) {
        return entry.value() instanceof Mapping next && was instanceof Mapping before && next.names().containsAll(before.names())
                ? new Entry(entry.key(), next.withEntries(
                        next.entries().stream().filter(each -> !before.value(each.name()).equals(Optional.of(each.value()))).toList()))
                : entry;
    }

    /// The same for an item that is written anew.
    private static Node withoutWhatFollows(Piece written, Node old, Node next) {
        return written instanceof Group group && old instanceof Mapping before && next instanceof Mapping after
                ? after.withEntries(after.entries().stream()
                        .filter(entry -> group.indexOf(entry.name()) >= 0 || !before.entries().contains(entry)).toList())
                : next;
    }

    /// The new entry that has the value of the one that goes: its key was misspelt.
    private Optional<Entry> renamed(Member member, Mapping old, Mapping next) {
        List<Entry> fresh = next.entries().stream().filter(entry -> old.value(entry.name()).isEmpty()).toList();
        return fresh.size() == 1
                && text.startsWith(member.key(), member.start())
                && old.value(member.key()).equals(Optional.of(fresh.getFirst().value()))
                        ? Optional.of(fresh.getFirst())
                        : Optional.empty();
    }

    private Fragment entryAt(Member member, Entry entry, Address address) {
        return YamlPrinter.entry(entry, map.column(member.start()), address, comments);
    }

    private static List<String> order(Mapping mapping, Set<String> of) {
        return mapping.entries().stream().map(Entry::name).filter(of::contains).toList();
    }

    private boolean changeItems(Group group, Sequence old, Sequence next, Address address) {
        if (group.members().size() != old.items().size()) {
            return false;
        }
        Alignment alignment = new Alignment(old.items(), next.items());
        Set<Integer> gone = new HashSet<>();
        for (int i = 0; i < old.items().size(); i++) {
            gone.add(i);
        }
        for (int i = 0; i < next.items().size(); i++) {
            if (alignment.stays(i)) {
                gone.remove(alignment.from(i));
            }
        }
        int mark = edits.mark();
        if (!remove(group, gone, filled(next, alignment, gone))) {
            return false;
        }
        Optional<Style> style = group.isFlow() ? Optional.empty() : styleOfNeighbours(group, old);
        List<String> kept = remarksOfStandIns(group, old, gone);
        gone.stream().filter(_ -> !group.isFlow()).map(group.members()::get).forEach(member -> kept.addAll(map.headings(member)));
        int last = -1;
        for (int i = 0; i < next.items().size(); i++) {
            Node item = next.items().get(i);
            int from = alignment.from(i);
            if (!alignment.stays(i)) {
                boolean isMoved = alignment.isOld(i);
                if (!(isMoved
                        ? move(group, last, gone, from, old.items().get(from), item, address)
                        : insert(group, last, gone, style.map(like -> styled(item, like)).orElse(item), address.then(item, i), kept))) {
                    return false;
                }
                continue;
            }
            last = from;
            Member member = group.members().get(from);
            Address there = address.then(old.items().get(from), from);
            if (change(member.value(), old.items().get(from), item, there)) {
                continue;
            }
            Node anew = withoutWhatFollows(member.value(), old.items().get(from), item);
            if (!(group.isFlow() ? flow.replace(member, anew)
                    : block.replace(member, YamlPrinter.item(anew, map.column(member.start()), there, comments)))) {
                return false;
            }
        }
        String inserted = edits.insertedSince(mark);
        gone.stream().filter(index -> !group.isFlow() && isStandIn(old.items().get(index))).sorted()
                .forEach(index -> keepRemarks(group.members().get(index), inserted));
        return true;
    }

    /// Items that go and in whose place others come.
    private static Set<Integer> filled(Sequence next, Alignment alignment, Set<Integer> gone) {
        Set<Integer> filled = new HashSet<>();
        int last = -1;
        for (int i = 0; i < next.items().size(); i++) {
            if (alignment.stays(i)) {
                last = alignment.from(i);
            } else if (gone.contains(last + 1)) {
                filled.add(last + 1);
            }
        }
        return filled;
    }

    /// Comments that are those of the next item in a tree that has no stand-ins.
    private List<String> remarksOfStandIns(Group group, Sequence old, Set<Integer> gone) {
        return IntStream.range(0, old.items().size())
                .filter(i -> !group.isFlow() && !gone.contains(i) && isStandIn(old.items().get(i)))
                .mapToObj(group.members()::get)
                .flatMap(member -> map.remarks(map.startOf(map.firstLine(member)), map.endOf(map.lastLine(member))).stream())
                .map(Remark::text)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean isStandIn(Node item) {
        return item instanceof Mapping mapping && mapping.value(STAND_IN).isPresent();
    }

    /// What takes the place of an item has those of its comments that it has room for; the others stand above it.
    private void keepRemarks(Member member, String inserted) {
        int first = map.startOf(map.firstLine(member));
        String lost = map.remarks(first, map.endOf(map.lastLine(member))).stream()
                .map(remark -> "#" + remark.text())
                .filter(remark -> !inserted.contains(remark))
                .map(remark -> " ".repeat(map.column(member.start())) + remark + lineBreak)
                .collect(Collectors.joining());
        if (!lost.isEmpty()) {
            edits.insert(first, lost);
        }
    }

    /// How new items are to look: as all others that are mappings, or with a line for each entry where others have that by choice.
    private Optional<Style> styleOfNeighbours(Group group, Sequence old) {
        boolean isInLinesByChoice = false;
        Set<Boolean> flows = new HashSet<>();
        for (int i = 0; i < old.items().size(); i++) {
            Member member = group.members().get(i);
            if (member.value() instanceof Group item && !item.isSequence()) {
                isInLinesByChoice |= !item.isFlow() && !isStandIn(old.items().get(i))
                        && YamlPrinter.isInLine(old.items().get(i), map.column(member.start()));
                if (item.isFlow() || item.members().size() > 1) {
                    flows.add(item.isFlow());
                }
            }
        }
        return isInLinesByChoice ? Optional.of(Style.BLOCK) : flows.equals(Set.of(true)) ? Optional.of(Style.FLOW) : Optional.empty();
    }

    private static Node styled(Node item, Style style) {
        return item instanceof Mapping mapping ? new Mapping(mapping.place(), mapping.entries(), style, mapping.label()) : item;
    }

    /// @param filled those in whose place others come
    private boolean remove(Group group, Set<Integer> gone, Set<Integer> filled) {
        if (gone.isEmpty()) {
            return true;
        }
        if (gone.size() == group.members().size()) {
            return false;
        }
        if (group.isFlow()) {
            return flow.remove(group, gone);
        }
        if (gone.stream().anyMatch(index -> !map.beginsLine(group.members().get(index).start()))) {
            return false;
        }
        gone.stream().sorted().forEach(index -> block.remove(group.members().get(index), filled.contains(index)));
        return true;
    }

    private boolean insert(Group group, int after, Set<Integer> gone, Entry entry, Address address) {
        if (group.members().isEmpty()) {
            return false;
        }
        if (group.isFlow()) {
            return flow.insert(group, after, gone, YamlPrinter.flow(entry), false);
        }
        int indent = map.column(group.members().getFirst().start());
        String lines = YamlPrinter.newEntry(entry, indent, address, comments);
        boolean isPart = group == map.root() && entry.value() instanceof Mapping && block.hasGaps(group);
        return block.insert(group, after, gone, block.broken(isPart ? "\n" + lines : lines));
    }

    /// @param kept comments that stay where they are; those of the item are taken out
    private boolean insert(Group group, int after, Set<Integer> gone, Node item, Address address, List<String> kept) {
        if (group.members().isEmpty()) {
            return false;
        }
        if (group.isFlow()) {
            return flow.insert(group, after, gone, YamlPrinter.flow(item), Alignment.isLabelled(item));
        }
        int indent = map.column(group.members().getFirst().start());
        return block.insert(group, after, gone, block.broken(YamlPrinter.newItem(item, indent, address, comments.without(address, kept))));
    }

    /// Puts an item that was there before in another place, with its comments.
    private boolean move(Group group, int after, Set<Integer> gone, int from, Node old, Node next, Address address) {
        Member member = group.members().get(from);
        if (group.isFlow()) {
            boolean isCopied = old.equals(next);
            String moved = isCopied ? text.substring(member.start(), member.end()) : YamlPrinter.flow(next);
            return !flow.losesRemarks(group, member, isCopied) && flow.insert(group, after, gone, moved, false);
        }
        int start = map.startOf(map.firstLine(member));
        int end = map.endOf(map.lastLine(member));
        if (old.equals(next)) {
            return block.insert(group, after, gone, text.substring(start, end));
        }
        String indent = " ".repeat(map.column(member.start()));
        Fragment fragment = YamlPrinter.item(next, indent.length(), address.then(old, from), comments);
        return block.insert(group, after, gone, block.remarksLost(start, end, fragment, indent) + indent + block.broken(fragment.text()));
    }
}
