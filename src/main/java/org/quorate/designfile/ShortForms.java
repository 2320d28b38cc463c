package org.quorate.designfile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.form.Member;
import org.quorate.designfile.yaml.InPlace;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Place;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// What a text says once for several elements, and which elements follow from others without being written.
///
/// @param lists     the items of the lists of elements, by the lists' keys
/// @param following elements of which something follows: from their hosts, or from their agents
/// @param fencing   devices and levels that follow from the hosts
/// @param rule      what the text says of them in one line
record ShortForms(Map<String, List<Member>> lists, Set<ElementId> following, Set<ElementId> fencing, Optional<HostFencing> rule) {

    private static final String FENCING = "fencing";
    private static final String COROSYNC = "corosync";
    private static final String LINKS = "links";

    /// what may follow for the elements of a list
    private static final Map<String, Set<String>> LEFT_OUT =
            Map.of("nodes", Set.of("nodeId", "machine", "addresses"), "resources", Set.of("operations"));

    ShortForms {
        lists = Map.copyOf(lists);
        following = Set.copyOf(following);
        fencing = Set.copyOf(fencing);
    }

    /// The items of all lists.
    Stream<Member> members() {
        return lists.values().stream().flatMap(List::stream);
    }

    boolean isFencing() {
        return rule.isPresent();
    }

    boolean isEmpty() {
        return areWrittenOut() && !isFencing();
    }

    /// Whether each item is one element, and says all of it.
    private boolean areWrittenOut() {
        return following.isEmpty() && !hasRanges();
    }

    /// Whether an item speaks for several elements.
    boolean hasRanges() {
        return lists.values().stream().anyMatch(ShortForms::isShort);
    }

    /// Whether the text says something once for several elements.
    boolean isSaidOnce() {
        return isFencing() || hasRanges();
    }

    /// What the items of the text are, by their places: a range is another thing than its first element.
    Map<Place, String> writtenLabels() {
        Map<Place, String> labels = new HashMap<>();
        members().forEach(member -> labels.put(member.written().place(),
                member.elements().isEmpty() ? ElementList.DEFAULTS
                        : member.elements().getFirst().value() + (member.isSingle() ? "" : "..")));
        return labels;
    }

    /// The labels of the items in [#shortened].
    Map<Place, String> labels() {
        Map<Place, String> labels = new HashMap<>();
        lists.forEach((list, members) -> {
            for (int i = 0; i < members.size(); i++) {
                labels.put(members.get(i).written().place(), shortLabel(members.get(i), i));
            }
        });
        return labels;
    }

    private static String shortLabel(Member member, int index) {
        return member.isSingle() ? member.elements().getFirst().value() : "item " + index;
    }

    private static boolean isShort(List<Member> list) {
        return list.stream().anyMatch(member -> !member.isSingle());
    }

    /// What the text goes on saying once, in the order in which it is tried.
    enum Keep {
        /// a range also says what all that it stands for have got alike
        ALIKE,
        /// the same, but the defaults end before what is new or has lost one of them
        ENDED,
        ALL,
        /// what is said in lists in which nothing has changed
        ELSEWHERE,
        LISTS,
        NONE;

        /// Whether ranges are changed and cut, rather than written out.
        boolean changesRanges() {
            return this == ALIKE || this == ENDED || this == LISTS;
        }
    }

    /// The trees of two designs.
    record Pair(Mapping old, Mapping next) {
    }

    /// A tree that says where a short form would be seen and none is meant.
    static Mapping denied(Mapping tree, Topology topology) {
        Set<String> silent = OperationsByAgent.completed(topology, _ -> Set.of()).stream()
                .map(resource -> resource.id().value())
                .collect(Collectors.toSet());
        Set<String> open = Stream.concat(NodesByHost.completed(topology, _ -> Set.of()).nodes().stream(),
                MachinesByName.completed(topology, _ -> Set.of()).stream().map(ClusterElement::id))
                .map(ElementId::value).collect(Collectors.toSet());
        Mapping denied = tree;
        for (String list : lists(tree)) {
            denied = changed(denied, list, items -> items.stream().map(item -> denied((Mapping) item, open, silent)).toList());
        }
        return denied;
    }

    private static Node denied(Mapping item, Set<String> open, Set<String> silent) {
        List<Entry> entries = new ArrayList<>(item.entries());
        boolean isRange = !entries.isEmpty() && entries.getFirst().value() instanceof Node.Scalar name && ElementList.isRange(name.text());
        if (isRange && item.value("id").isEmpty()) {
            entries.add(1, Entry.of("id", Node.Scalar.text(label(item))));
        }
        if (open.contains(label(item))) {
            entries.add(Entry.of(NodesByHost.AS_WRITTEN, Node.Scalar.bare(true)));
        }
        if (silent.contains(label(item))) {
            entries.add(Entry.of("operations", Sequence.of(List.of(), Style.FLOW)));
        }
        return entries.equals(item.entries()) ? item : item.withEntries(entries);
    }

    /// The keys of the lists of elements.
    private static List<String> lists(Mapping tree) {
        return Stream.of("topology", "cluster").flatMap(part -> tree.value(part).stream())
                .flatMap(part -> ((Mapping) part).entries().stream())
                .filter(entry -> entry.value() instanceof Sequence sequence
                        && sequence.items().stream().allMatch(item -> !label(item).isEmpty()))
                .map(Entry::name).toList();
    }

    /// Both trees as the text would have them: an item for each of its items. What has changed is written out.
    ///
    /// @param old       what the text says
    /// @param followers devices that are not to be written
    Pair inShapeOfText(Mapping old, Mapping next, Keep keep, Set<String> followers) {
        Set<String> same = unchanged(old, next);
        Pair trees = isFencing() ? withoutFencing(old, next, keep, followers) : new Pair(old, next);
        Mapping before = trees.old();
        Mapping after = trees.next();
        for (Map.Entry<String, List<Member>> list : lists.entrySet().stream().filter(each -> isShort(each.getValue())).toList()) {
            ListShape shape = new ListShape(list.getValue(), same);
            boolean isKept = keep != Keep.NONE && (keep != Keep.ELSEWHERE || shape.isUnchanged());
            boolean isJoined = keep.changesRanges();
            List<Node> present = items(before, list.getKey());
            List<Node> wanted = items(after, list.getKey());
            Map<Integer, Mapping> was = isJoined ? shape.ranges(present, wanted, true) : Map.of();
            Map<Integer, Mapping> is = isJoined ? shape.ranges(wanted, present, false) : Map.of();
            before = changed(before, list.getKey(), items -> !isKept ? List.of()
                    : shape.of(keep == Keep.ENDED ? shape.beforeEnded(items, wanted) : items, present, true, common(was, is)));
            after = changed(after, list.getKey(), items -> !isKept ? items
                    : keep == Keep.ENDED ? shape.ended(items, present, common(is, was)) : shape.of(items, present, false, common(is, was)));
        }
        return new Pair(before, after);
    }

    /// The cuts around those elements of ranges that change in a way of their own.
    RangeCuts cutsFor(Mapping old, Mapping next) {
        Set<String> same = unchanged(old, next);
        Set<ElementId> alone = lists.entrySet().stream()
                .flatMap(list -> new ListShape(list.getValue(), same).apart(items(old, list.getKey()), items(next, list.getKey())))
                .collect(Collectors.toSet());
        Set<String> left = new HashSet<>();
        eachItem(next, item -> left.add(label(item)));
        return new RangeCuts(alone, Set.of(), alone.stream().filter(id -> !left.contains(id.value())).collect(Collectors.toSet()));
    }

    /// A tree whose new nodes and resources leave out what their neighbours in the text do: it may follow for them, too.
    Mapping likeNeighbours(Mapping next, Mapping old) {
        Mapping like = next;
        for (Map.Entry<String, Set<String>> list : LEFT_OUT.entrySet()) {
            List<Member> neighbours = lists.getOrDefault(list.getKey(), List.of());
            Set<String> unsaid = list.getValue().stream()
                    .filter(key -> !neighbours.isEmpty() && neighbours.stream().noneMatch(each -> each.written().value(key).isPresent()))
                    .collect(Collectors.toSet());
            Set<String> present = items(old, list.getKey()).stream().map(ShortForms::label).collect(Collectors.toSet());
            like = changed(like, list.getKey(), items -> items.stream()
                    .map(item -> present.contains(label(item)) ? item : without((Mapping) item, entry -> unsaid.contains(entry.name())))
                    .toList());
        }
        return like;
    }

    private static Mapping without(Mapping item, Predicate<Entry> what) {
        return item.withEntries(item.entries().stream().filter(what.negate()).toList());
    }

    private static List<Node> items(Mapping tree, String list) {
        return Stream.of("topology", "cluster")
                .flatMap(part -> tree.value(part).stream())
                .flatMap(part -> ((Mapping) part).value(list).stream())
                .flatMap(items -> items instanceof Sequence sequence ? sequence.items().stream() : Stream.empty())
                .toList();
    }

    private static Map<Integer, Mapping> common(Map<Integer, Mapping> items, Map<Integer, Mapping> with) {
        Map<Integer, Mapping> common = new HashMap<>(items);
        common.keySet().retainAll(with.keySet());
        return common;
    }

    /// Devices that follow from the hosts are in neither tree; where all are written out, the text loses the key.
    private Pair withoutFencing(Mapping old, Mapping next, Keep keep, Set<String> followers) {
        Mapping before = without(old, devices());
        return keep.compareTo(Keep.ELSEWHERE) <= 0
                ? new Pair(before, without(next, followers))
                : new Pair(
                        before.value("cluster").orElse(null) instanceof Mapping cluster
                                ? before.with("cluster", cluster.withEntries(with(cluster.entries(), opaque(FENCING))))
                                : before,
                        next);
    }

    /// The labels of devices and levels that follow from the hosts.
    Set<String> devices() {
        return fencing.stream().map(ElementId::value).collect(Collectors.toSet());
    }

    /// Those of another design, but for what the present one has itself.
    Set<String> devicesOf(Design next, Design present) {
        return rule.stream().flatMap(each -> each.all(next.topology()).stream()).map(ClusterElement::id)
                .filter(id -> !present.topology().elements().contains(id)).map(ElementId::value).collect(Collectors.toSet());
    }

    /// Those among them that are the same in another tree.
    Set<String> devicesAlike(Mapping tree, Mapping other) {
        Set<String> same = unchanged(tree, other);
        same.retainAll(devices());
        return same;
    }

    private static List<Entry> with(List<Entry> entries, Entry last) {
        List<Entry> more = new ArrayList<>(entries);
        more.add(last);
        return more;
    }

    private static Entry opaque(String key) {
        return Entry.of(key, Mapping.of(List.of(Entry.of(InPlace.STAND_IN, Node.Scalar.text(key))), Style.FLOW));
    }

    /// A tree without some fence devices and levels.
    static Mapping without(Mapping tree, Set<String> labels) {
        Mapping changed = tree;
        for (String list : List.of("resources", "fencingLevels")) {
            changed = changed(changed, list, items -> items.stream().filter(item -> !labels.contains(label(item))).toList());
        }
        return changed;
    }

    /// A tree in which these devices and levels stand first: among themselves they have no order.
    static Mapping devicesFirst(Mapping tree, Set<String> devices) {
        Comparator<Node> order = Comparator.comparing(item -> devices.contains(label(item)) ? label(item) : "~");
        return changed(changed(tree, "resources", items -> items.stream().sorted(order).toList()), "fencingLevels",
                items -> items.stream().sorted(order).toList());
    }

    static String label(Node item) {
        return item instanceof Mapping mapping ? mapping.label().orElse("") : "";
    }

    /// The labels of items that are the same in both.
    private static Set<String> unchanged(Mapping old, Mapping next) {
        Map<String, Node> before = itemsByLabel(old);
        Set<String> same = new HashSet<>();
        eachItem(next, item -> {
            if (item.equals(before.get(label(item)))) {
                same.add(label(item));
            }
        });
        return same;
    }

    static Map<String, Node> itemsByLabel(Mapping tree) {
        Map<String, Node> items = new HashMap<>();
        eachItem(tree, item -> items.put(label(item), item));
        return items;
    }

    private static void eachItem(Mapping tree, java.util.function.Consumer<Node> action) {
        for (String part : List.of("topology", "cluster")) {
            if (tree.value(part).orElse(null) instanceof Mapping mapping) {
                mapping.entries().stream()
                        .map(Entry::value)
                        .filter(Sequence.class::isInstance)
                        .forEach(list -> ((Sequence) list).items().forEach(action));
            }
        }
    }

    private static Mapping changed(Mapping tree, String list, UnaryOperator<List<Node>> change) {
        Mapping changed = tree;
        for (String part : List.of("topology", "cluster")) {
            if (tree.value(part).orElse(null) instanceof Mapping mapping
                    && mapping.value(list).orElse(null) instanceof Sequence sequence) {
                List<Node> items = change.apply(sequence.items());
                Mapping next = items.isEmpty()
                        ? mapping.withEntries(mapping.entries().stream().filter(entry -> !entry.name().equals(list)).toList())
                        : mapping.with(list, Sequence.of(items, sequence.style()));
                changed = next.entries().isEmpty()
                        ? changed.withEntries(changed.entries().stream().filter(entry -> !entry.name().equals(part)).toList())
                        : changed.with(part, next);
            }
        }
        return changed;
    }

    /// The design's own tree with what the text says once, and without what follows.
    ///
    /// @param written the text's own tree
    Mapping shortened(Mapping full, Mapping written) {
        Mapping tree = without(full, devices());
        for (Map.Entry<String, List<Member>> list : lists.entrySet()) {
            tree = changed(tree, list.getKey(), items -> areWrittenOut() ? items : shortened(items, list.getValue()));
        }
        if (!(tree.value("cluster").orElse(null) instanceof Mapping cluster)
                || !(written.value("cluster").orElse(null) instanceof Mapping own)) {
            return tree;
        }
        List<Entry> entries = new ArrayList<>(withoutLinks(cluster, own).entries());
        own.entry(FENCING).ifPresent(entries::add);
        return tree.with("cluster", cluster.withEntries(entries));
    }

    /// Corosync's links follow where the nodes' addresses do.
    private Mapping withoutLinks(Mapping cluster, Mapping written) {
        boolean hasLinks = written.value(COROSYNC).filter(own -> ((Mapping) own).value(LINKS).isPresent()).isPresent();
        if (hasLinks || following.isEmpty() || !(cluster.value(COROSYNC).orElse(null) instanceof Mapping corosync)) {
            return cluster;
        }
        List<Entry> rest = corosync.entries().stream().filter(entry -> !entry.name().equals(LINKS)).toList();
        return rest.isEmpty()
                ? cluster.withEntries(cluster.entries().stream().filter(entry -> !entry.name().equals(COROSYNC)).toList())
                : cluster.with(COROSYNC, corosync.withEntries(rest));
    }

    private static List<Node> shortened(List<Node> items, List<Member> members) {
        Map<String, Node> byLabel = items.stream().collect(Collectors.toMap(ShortForms::label, item -> item));
        return IntStream.range(0, members.size())
                .mapToObj(
                        i -> members.get(i).isSingle() && byLabel.get(members.get(i).elements().getFirst().value()) instanceof Mapping full
                                ? asWritten(full, members.get(i).written())
                                : members.get(i).written().labelled(shortLabel(members.get(i), i)))
                .toList();
    }

    /// The entries that the text has.
    private static Node asWritten(Mapping full, Mapping written) {
        return full.withEntries(full.entries().stream()
                .filter(entry -> written.value(entry.name()).isPresent())
                .map(entry -> entry.value() instanceof Mapping value && written.value(entry.name()).orElse(value) instanceof Mapping own
                        ? new Entry(entry.key(), asWritten(value, own))
                        : entry)
                .toList());
    }
}
