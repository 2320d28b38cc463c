package org.quorate.compose.copying;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.RackCables;
import org.quorate.compose.cabling.Replugging;
import org.quorate.compose.cabling.SiteCables;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Moves each copy to the least used place of the same kind as its original's: a host to a rack, and a resource that is placed on one
/// node to a node. Objects that share a place in the original share one in the copy.
final class Spreading {

    private final Topology original;
    private final Facts facts;
    private final Map<ElementId, Integer> hostsInRack = new HashMap<>();
    private final Map<String, Integer> resourcesOnNode = new HashMap<>();

    Spreading(Design design) {
        original = design.topology();
        facts = Facts.of(original);
        original.all(Host.class).forEach(host -> host.place().ifPresent(place -> hostsInRack.merge(place, 1, Integer::sum)));
        onOneNode(original.all(LocationConstraint.class)).values().forEach(place -> resourcesOnNode.merge(place.node(), 1, Integer::sum));
    }

    /// Whether a copy of these objects has another place to go to.
    boolean canMove(Design clip) {
        Topology copied = clip.topology();
        boolean hosts = original.all(Rack.class).count() > 1 && copied.all(Host.class)
                .anyMatch(host -> original.find(host.place(), Rack.class).isPresent() && copied.find(host.place(), Rack.class).isEmpty());
        return hosts || onOneNode(copied.all(LocationConstraint.class)).values().stream()
                .flatMap(place -> facts.nodes().find(place.node()).stream())
                .anyMatch(node -> !copied.elements().contains(node.element()) && facts.nodes().of(node.kind()).count() > 1);
    }

    /// Moves the objects of one copy.
    ///
    /// @param copied the design with the copy in it
    Edit of(Design before, Design copied) {
        List<Element> copies =
                copied.topology().elements().stream().filter(each -> !before.topology().elements().contains(each.id())).toList();
        Edit moved = Edit.put("", Stream.concat(hosts(copies).stream(), locations(copies, copied).stream()).toList());
        if (copies.stream().noneMatch(Host.class::isInstance)) {
            return moved;
        }
        Design spread = moved.apply(copied);
        return SiteCables.after(before.topology(), spread.topology()).map(Offer::edit)
                .filter(edit -> networkHardware(edit.apply(spread)) == networkHardware(spread)).map(moved::then).orElse(moved);
    }

    /// Switches and site links are added only if the user accepts them.
    private static long networkHardware(Design design) {
        return design.topology().elements().stream().filter(each -> each instanceof Switch || each instanceof SiteLink).count();
    }

    private List<Element> hosts(List<Element> copies) {
        List<ElementId> racks = original.all(Rack.class).map(Rack::id).toList();
        Map<ElementId, ElementId> targets = new HashMap<>();
        List<Element> moved = new ArrayList<>();
        for (Element copy : copies) {
            if (copy instanceof Host host && host.place().filter(racks::contains).isPresent()) {
                ElementId rack = targets.computeIfAbsent(host.place().orElseThrow(), old -> leastUsed(racks, old, hostsInRack));
                hostsInRack.merge(rack, 1, Integer::sum);
                moved.add(host.place().equals(Optional.of(rack)) ? host : inRack(host, rack));
            }
        }
        return moved;
    }

    /// The outlets stay unknown.
    private Element inRack(Host host, ElementId rack) {
        Host placed = host.withPlace(Optional.of(rack));
        Host plugged = placed.withSupplies(Replugging.plugged(original.all(Pdu.class).toList(), placed));
        return RackCables.followed(plugged, host.place(), original);
    }

    private List<Element> locations(List<Element> copies, Design copied) {
        List<LocationConstraint> locations =
                copies.stream().filter(LocationConstraint.class::isInstance).map(LocationConstraint.class::cast).toList();
        List<String> banned = locations.stream()
                .flatMap(each -> each.place() instanceof OnNode on && on.score().orZero() < 0 ? Stream.of(on.node()) : Stream.empty())
                .toList();
        Fresh fresh = new Fresh(copied, Design.EMPTY);
        Map<String, String> targets = new HashMap<>();
        List<Element> moved = new ArrayList<>();
        onOneNode(locations.stream()).forEach((location, place) -> facts.nodes().find(place.node()).ifPresent(node -> {
            List<String> peers = facts.nodes().of(node.kind()).map(Node::name).filter(name -> !banned.contains(name)).toList();
            String target = targets.computeIfAbsent(node.name(), old -> leastUsed(peers, old, resourcesOnNode));
            resourcesOnNode.merge(target, 1, Integer::sum);
            if (!target.equals(node.name())) {
                OnNode there = new OnNode(target, place.score());
                moved.add(new LocationConstraint(location.id(),
                        fresh.wanted(ConstraintNames.location(location.resources().getFirst(), there)),
                        location.subject(), location.role(), there, location.discovery(), location.foreign()));
            }
        }));
        return moved;
    }

    /// Finds the constraints that are the only preference of their resource for a node.
    private static Map<LocationConstraint, OnNode> onOneNode(Stream<LocationConstraint> locations) {
        Map<LocationConstraint, OnNode> single = new LinkedHashMap<>();
        locations.filter(each -> each.subject() instanceof Named && each.place() instanceof OnNode on && on.score().orZero() > 0)
                .collect(Collectors.groupingBy(LocationConstraint::subject, LinkedHashMap::new, Collectors.toList())).values().stream()
                .filter(ofOne -> ofOne.size() == 1).map(List::getFirst).forEach(each -> single.put(each, (OnNode) each.place()));
        return single;
    }

    /// Of equally used places, the one that follows the old place wins.
    private static <T> T leastUsed(List<T> places, T old, Map<T, Integer> uses) {
        List<T> inTurn = new ArrayList<>(places);
        Collections.rotate(inTurn, -1 - places.indexOf(old));
        return inTurn.stream().min(Comparator.comparingInt(place -> uses.getOrDefault(place, 0))).orElse(old);
    }
}
