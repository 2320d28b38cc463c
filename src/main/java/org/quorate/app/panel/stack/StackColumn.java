package org.quorate.app.panel.stack;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.app.widget.words.RoleWords;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.Placement;

/// A node with what runs on it, from above: resources, then the daemons of its kind, then the machine.
///
/// @param holder  the cluster node that holds the connection to a remote or guest node
/// @param machine what it runs on, in words
record StackColumn(Node node, Optional<String> holder, List<Box> resources, String machine) {

    /// so many boxes have room
    static final int MOST = 3;

    StackColumn {
        resources = List.copyOf(resources);
    }

    /// Resources of one kind.
    record Box(String text, Kind kind, List<ElementId> elements) {

        Box {
            elements = List.copyOf(elements);
        }
    }

    /// What the node is.
    Kind kind() {
        return switch (node.kind()) {
            case CLUSTER -> Kind.CLUSTER_NODE;
            case REMOTE -> Kind.REMOTE_HOST;
            case GUEST -> Kind.GUEST;
        };
    }

    static StackColumn of(Node node, Facts facts, Placement placement) {
        return new StackColumn(node, RoleWords.holder(node, facts, placement), boxes(node, facts, placement),
                machine(node, facts, placement));
    }

    private static List<Box> boxes(Node node, Facts facts, Placement placement) {
        Map<Kind, List<Resource>> byKind = new LinkedHashMap<>();
        placement.nodes().forEach((instance, place) -> {
            if (place.filter(node.name()::equals).isPresent()) {
                facts.resources().find(instance.replaceFirst(":\\d+$", ""))
                        .ifPresent(resource -> byKind.computeIfAbsent(Kinds.of(resource, facts), _ -> new ArrayList<>()).add(resource));
            }
        });
        List<Map.Entry<Kind, List<Resource>>> kinds =
                byKind.entrySet().stream().sorted(Comparator.comparing(entry -> entry.getKey() == Kind.FENCE_DEVICE)).toList();
        int free = MOST - kinds.size();
        List<Box> boxes = new ArrayList<>();
        for (Map.Entry<Kind, List<Resource>> entry : kinds) {
            List<Resource> all = entry.getValue();
            int alone = all.size() - 1 <= free ? all.size() : 0;
            free -= Math.max(0, alone - 1);
            all.subList(0, alone).forEach(one -> boxes.add(box(entry.getKey(), List.of(one))));
            if (alone == 0) {
                boxes.add(box(entry.getKey(), all));
            }
        }
        return boxes.size() <= MOST ? boxes
                : Stream.concat(boxes.stream().limit(MOST - 1), Stream.of(rest(boxes.subList(MOST - 1, boxes.size())))).toList();
    }

    private static Box box(Kind kind, List<Resource> resources) {
        String first = resources.getFirst().name() + (kind == Kind.CONNECTION ? " (connection)" : "");
        return new Box(resources.size() == 1 ? first : first + ", " + (resources.size() - 1) + " more", kind,
                resources.stream().map(Resource::id).toList());
    }

    private static Box rest(List<Box> boxes) {
        List<ElementId> all = boxes.stream().flatMap(box -> box.elements().stream()).toList();
        return new Box(all.size() + " more", boxes.getFirst().kind(), all);
    }

    private static String machine(Node node, Facts facts, Placement placement) {
        boolean isDisabled = facts.topology().find(node.element(), Resource.class).filter(DisabledResources.of(facts)::contains)
                .isPresent();
        String idle = isDisabled ? "disabled VM" : "stopped VM";
        return node.machine().flatMap(facts.topology()::find).map(machine -> switch (machine) {
            case Host host -> "host " + host.name() + (host.watchdog().isPresent() ? ", watchdog" : "");
            case VirtualMachine _ when node.kind() == Node.Kind.GUEST ->
                    RoleWords.holder(node, facts, placement).map(host -> "VM on " + host).orElse(idle);
            case VirtualMachine vm -> "VM " + vm.name();
            default -> machine.name();
        }).orElse(node.kind() == Node.Kind.GUEST
                ? RoleWords.holder(node, facts, placement).map(host -> "VM on " + host).orElse(idle) : "host unknown");
    }
}
