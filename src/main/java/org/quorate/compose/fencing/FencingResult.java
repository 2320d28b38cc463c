package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Topology;

/// A design after a fencing setup.
///
/// @param devices the device names of each method, for each node of the setup
public record FencingResult(FencingSetup setup, Design design, Map<Node, Map<FencingMethod, List<String>>> devices) {

    /// More groups of PDU devices than this are merged into one.
    private static final int MOST_RACKS = 3;

    /// Devices of one method, and for PDUs of one rack.
    ///
    /// @param place the rack; empty for the other methods
    /// @param nodes how many nodes the devices fence
    /// @param wanted how many nodes the method applies to
    public record DeviceGroup(FencingMethod method, String place, List<String> devices, int nodes, int wanted) {}

    public record Tally(long created, long changed, long removed) {}

    public boolean changesDesign() {
        return !design.equals(setup.design());
    }

    public Tally deviceTally() {
        return tally(Topology::fenceDevices);
    }

    public Tally levelTally() {
        return tally(topology -> topology.all(FencingLevel.class));
    }

    private Tally tally(Function<Topology, Stream<? extends Element>> kind) {
        Topology before = setup.design().topology();
        Topology after = design.topology();
        return new Tally(
                kind.apply(after).filter(element -> before.find(element.id()).isEmpty()).count(),
                kind.apply(after).filter(element -> before.find(element.id()).filter(old -> !old.equals(element)).isPresent()).count(),
                kind.apply(before).filter(element -> after.find(element.id()).isEmpty()).count());
    }

    /// SBD reads its settings only when the cluster starts.
    public boolean needsRestart() {
        return !design.topology().cluster().sbd().equals(setup.design().topology().cluster().sbd());
    }

    List<String> devices(Node node, FencingMethod method) {
        return devices.getOrDefault(node, Map.of()).getOrDefault(method, List.of());
    }

    public List<DeviceGroup> groups() {
        List<DeviceGroup> groups = new ArrayList<>();
        for (FencingMethod method : setup.levels().stream().map(PlannedLevel::method).toList()) {
            List<Node> nodes = setup.nodes().stream().filter(node -> setup.applies(method, node)).toList();
            Map<String, List<Node>> racks =
                    nodes.stream().collect(Collectors.groupingBy(this::rack, LinkedHashMap::new, Collectors.toList()));
            (method == FencingMethod.PDU && racks.size() <= MOST_RACKS ? racks : Map.of("", nodes)).forEach((place, members) -> groups.add(
                    new DeviceGroup(method, place, members.stream().flatMap(node -> devices(node, method).stream()).distinct().toList(),
                            (int) members.stream().filter(node -> !devices(node, method).isEmpty()).count(), members.size())));
        }
        return groups;
    }

    private String rack(Node node) {
        return design.topology().find(setup.existing().host(node).flatMap(Host::place), Rack.class).map(Rack::name).orElse("");
    }
}
