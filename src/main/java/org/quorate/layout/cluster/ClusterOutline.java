package org.quorate.layout.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.VirtualMachine;

/// The structure of the Cluster view before positions are computed.
///
/// @param rows the members; two rows share the links of one band
public record ClusterOutline(List<List<Column>> rows, List<NodeBox> notConnected) {

    static final int MOST_PER_ROW = 8;

    /// A rack or site.
    ///
    /// @param id empty for the members whose place is unknown
    public record Place(String name, Optional<ElementId> id) {}

    /// A member with the nodes whose connections it holds.
    public record Column(NodeBox member, Optional<Place> place, List<NodeBox> guests, List<NodeBox> remotes) {}

    public static ClusterOutline of(Facts facts, List<ShownNode> nodes, ClusterChoices choices) {
        Map<Optional<String>, List<ShownNode>> held =
                nodes.stream().collect(Collectors.groupingBy(ShownNode::holder, HashMap::new, Collectors.toList()));
        List<ShownNode> free = held.getOrDefault(Optional.<String>empty(), List.of());
        List<ShownNode> members = ofKind(free, Node.Kind.CLUSTER);
        Map<ElementId, Place> places = places(facts, choices.groupBy());
        Optional<Place> unknown = Optional.of(new Place("Unknown", Optional.empty()))
                .filter(_ -> members.stream().anyMatch(member -> places.containsKey(member.machine())));
        Map<Optional<Place>, List<Column>> groups = new LinkedHashMap<>();
        for (ShownNode member : members) {
            List<ShownNode> own = Objects.requireNonNullElse(held.remove(Optional.of(member.name())), List.of());
            Set<ElementId> only = choices.only();
            if (!only.isEmpty() && !member.isAmong(only) && own.stream().noneMatch(node -> node.isAmong(only))) {
                continue;
            }
            Optional<Place> place = Optional.ofNullable(places.get(member.machine())).or(() -> unknown);
            groups.computeIfAbsent(place, _ -> new ArrayList<>()).add(new Column(NodeBox.of(member, Optional.empty()), place,
                    NodeFolding.boxes(ofKind(own, Node.Kind.GUEST), NodeFolding.MOST_GUESTS, choices),
                    NodeFolding.boxes(ofKind(own, Node.Kind.REMOTE), NodeFolding.MOST_REMOTES, choices)));
        }
        return new ClusterOutline(split(groups.values().stream().flatMap(List::stream).toList()),
                Stream.of(Node.Kind.REMOTE, Node.Kind.GUEST)
                        .flatMap(kind -> NodeFolding.boxes(ofKind(free, kind), MOST_PER_ROW, choices).stream()).toList());
    }

    private static List<ShownNode> ofKind(List<ShownNode> nodes, Node.Kind kind) {
        return nodes.stream().filter(each -> each.node().kind() == kind).toList();
    }

    /// Returns the rack or site of each member's machine. The zone of a cloud VM counts as both.
    private static Map<ElementId, Place> places(Facts facts, ClusterChoices.GroupBy groupBy) {
        Map<ElementId, Place> places = new HashMap<>();
        facts.nodes().clusterNodes().stream().flatMap(node -> node.machine().stream()).forEach(machine -> around(facts, machine)
                .filter(element -> switch (groupBy) {
                    case NONE -> false;
                    case RACK -> element instanceof Rack
                            || facts.topology().find(machine, VirtualMachine.class).filter(VirtualMachine::isInZone).isPresent();
                    case SITE -> element instanceof Site;
                }).forEach(element -> places.put(machine, new Place(element.name(), Optional.of(element.id())))));
        return places;
    }

    private static Stream<Element> around(Facts facts, ElementId machine) {
        List<Element> places = facts.topology().find(machine).map(PlaceTree.of(facts.topology())::around).orElse(List.of());
        return places.stream().filter(place -> place instanceof Rack || place instanceof Site);
    }

    /// Uses as few rows as possible. A row ends between two places if it can, and else where the rows become equally long.
    private static List<List<Column>> split(List<Column> columns) {
        List<List<Column>> rows = new ArrayList<>();
        int start = 0;
        for (int left = Math.ceilDiv(columns.size(), MOST_PER_ROW); left > 0; left--) {
            int even = start + Math.ceilDiv(columns.size() - start, left);
            int end = IntStream.rangeClosed(columns.size() - (left - 1) * MOST_PER_ROW, start + MOST_PER_ROW)
                    .filter(at -> at < columns.size() && !columns.get(at).place().equals(columns.get(at - 1).place())).boxed()
                    .min(Comparator.comparingInt(at -> Math.abs(at - even))).orElse(even);
            rows.add(columns.subList(start, end));
            start = end;
        }
        return rows;
    }
}
