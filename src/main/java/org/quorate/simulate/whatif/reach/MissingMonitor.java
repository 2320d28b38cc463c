package org.quorate.simulate.whatif.reach;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// A cut path that nothing monitors, although another node has a path.
///
/// @param level   the check level at which the agent of the resource would detect it; empty: it needs a ping rule
/// @param network the network of the path, if it is known
public record MissingMonitor(Primitive resource, Flow flow, Optional<String> level, Optional<Network> network) {

    public static List<MissingMonitor> of(Facts facts, ClusterCondition after, List<Unavailable> unavailable) {
        Outage outage = after.outage(facts);
        Reach reach = Reach.of(facts);
        Map<String, MissingMonitor> found = new LinkedHashMap<>();
        for (Unavailable each : unavailable) {
            reach.user(each.instance()).filter(user -> !found.containsKey(user.name()) && hasPathElsewhere(facts, user, after, outage))
                    .ifPresent(user -> reach.routes(each.instance(), each.node(), after.placement()).stream()
                            .filter(route -> !route.isOpen(outage)).findFirst()
                            .ifPresent(cut -> found.put(user.name(), at(facts, user.primitive(), cut))));
        }
        return List.copyOf(found.values());
    }

    private static boolean hasPathElsewhere(Facts facts, Reach.User user, ClusterCondition after, Outage outage) {
        return Flows.of(facts).places(user.primitive()).stream().filter(node -> after.running().node(node.name()).online()).anyMatch(
                node -> Reach.of(facts).routes(user.name(), node.name(), after.placement()).stream()
                        .allMatch(route -> route.isOpen(outage)));
    }

    private static MissingMonitor at(Facts facts, Primitive resource, Route cut) {
        Optional<String> level = PathMonitors.storageLevels(facts, resource).stream().findFirst();
        return new MissingMonitor(resource, cut.flow(), level.filter(_ -> cut.flow().purpose() == Flow.Purpose.STORAGE),
                facts.topology().find(cut.paths().getFirst().to().network(), Network.class));
    }

    /// Returns the fix as an imperative without a full stop.
    public String fix() {
        return level.map(known -> "Add a monitor with %s=%s to %s".formatted(PathMonitors.CHECK_LEVEL, known, resource.name()))
                .orElseGet(() -> "Add a location rule that keeps %s on nodes that can ping %s".formatted(resource.name(), target()));
    }

    private String target() {
        return flow.purpose() == Flow.Purpose.STORAGE ? flow.destinations().getFirst().name()
                : "the gateway" + network.map(known -> " of " + known.name()).orElse("");
    }
}
