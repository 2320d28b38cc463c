package org.quorate.layout;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// Adds the fence devices to the band below the diagram, by the rack of their targets. Those that must succeed together are in one frame.
/// A device with a stored position is in its site.
///
/// @param common the site of what belongs to no site
record FenceBoxes(Facts facts, Diagram diagram, ContainmentBuilder builder, BoxId common) {

    private static final Set<Kind> PLACES = EnumSet.of(Kind.RACK);

    void add() {
        List<List<String>> teams = teams();
        Map<String, Integer> shields = shields();
        for (FenceDevice device : facts.fencing().devices()) {
            ElementId id = device.primitive().id();
            BoxId site = siteOf(device);
            int rows = shields.getOrDefault(device.name(), 0);
            if (diagram.spot(id).flatMap(Spot::at).isPresent()) {
                builder.add(id, Kind.FENCE_DEVICE, site, rows);
                continue;
            }
            builder.family().add(FenceBand.ID, Kind.FENCE_STRIP, BoxId.ROOT);
            Optional<List<String>> team = teams.stream().filter(names -> names.contains(device.name())).findFirst();
            BoxId home = rack(team.orElse(List.of(device.name()))).filter(rack -> site(rack).equals(site)).orElse(site)
                    .part("fence devices here");
            builder.family().add(home, Kind.FENCE_STRIP, FenceBand.ID);
            team.ifPresent(names -> builder.family().add(home.part("together " + String.join(" ", names)), Kind.FENCE_STRIP, home));
            builder.add(id, Kind.FENCE_DEVICE, team.map(names -> home.part("together " + String.join(" ", names))).orElse(home), rows);
        }
    }

    /// Counts for each device the nodes whose shield stands for it.
    private Map<String, Integer> shields() {
        Map<String, Integer> shields = new HashMap<>();
        for (Node node : facts.nodes().all()) {
            if (node.kind() == Node.Kind.GUEST) {
                continue;
            }
            Set<String> devices = new HashSet<>();
            facts.fencing().steps(node.name()).forEach(step -> devices.addAll(step.devices()));
            if (facts.fencing().isByWatchdog(node)) {
                devices.add(Fencing.WATCHDOG);
            }
            devices.forEach(device -> shields.merge(device, 1, Integer::sum));
        }
        return shields;
    }

    /// Devices of one level, which must all succeed. A device is in one frame only.
    private List<List<String>> teams() {
        List<List<String>> teams = new ArrayList<>();
        facts.nodes().all().stream().flatMap(node -> facts.fencing().steps(node.name()).stream()).map(Fencing.Step::devices).distinct()
                .filter(names -> names.size() > 1 && names.stream().allMatch(this::isFree))
                .filter(names -> teams.stream().flatMap(List::stream).noneMatch(names::contains)).forEach(teams::add);
        return teams;
    }

    private boolean isFree(String device) {
        return facts.fencing().device(device).filter(found -> diagram.spot(found.primitive().id()).flatMap(Spot::at).isEmpty()).isPresent();
    }

    /// The one rack in which all that devices fence stands.
    private Optional<BoxId> rack(List<String> devices) {
        Set<Optional<BoxId>> racks = devices.stream().flatMap(this::targets).flatMap(node -> builder.nodeBox(node).stream())
                .map(box -> builder.family().nearest(box, PLACES)).collect(Collectors.toSet());
        return racks.size() == 1 ? racks.iterator().next() : Optional.empty();
    }

    private Stream<String> targets(String device) {
        Set<String> named = facts.fencing().device(device).map(FenceDevice::targets).orElse(Set.of());
        return !named.isEmpty() ? named.stream() : facts.nodes().all().stream().map(Node::name)
                .filter(node -> facts.fencing().steps(node).stream().anyMatch(step -> step.devices().contains(device)));
    }

    /// The site of the unit behind a fence device, else of its targets, where that is one site.
    private BoxId siteOf(FenceDevice device) {
        Optional<ElementId> unit = facts.fenceWiring().of(device).flatMap(Primitive.Wiring::unit);
        Set<BoxId> sites = unit.map(BoxId::of).filter(builder.family()::contains).stream().map(this::site).collect(Collectors.toSet());
        if (sites.isEmpty()) {
            device.targets().forEach(target -> builder.nodeBox(target).ifPresent(box -> sites.add(site(box))));
        }
        return sites.size() == 1 ? sites.iterator().next() : common;
    }

    private BoxId site(BoxId box) {
        return builder.family().nearest(box, EnumSet.of(Kind.SITE)).orElse(BoxId.ROOT);
    }
}
