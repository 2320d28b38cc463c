package org.quorate.simulate.whatif.placement;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.FailedConnect;
import org.quorate.simulate.whatif.state.Situation;

/// A remote node to which Pacemaker tries to connect, although no attempt can succeed.
///
/// @param nodes the cluster nodes that try
public record AbsentRemote(Reconnection reconnection, List<String> nodes) {

    /// A remote node that cannot be fenced is left out, because its connection is not started.
    public static List<AbsentRemote> in(Facts facts, Course course) {
        FencingPlan plan = course.plan();
        Situation situation = plan.situation();
        if (!plan.isQuorate() || situation.banned().isEmpty()) {
            return List.of();
        }
        List<String> available = plan.membership().votes().get(plan.winner().orElseThrow()).nodes().stream()
                .filter(node -> course.isAlive(node) && !situation.gone().contains(node))
                .filter(node -> !situation.standby().contains(node) && !situation.maintenance().contains(node)).toList();
        List<AbsentRemote> absent = new ArrayList<>();
        for (String name : situation.banned().stream().sorted().toList()) {
            Reconnection reconnection = Reconnection.of(facts, name).orElse(null);
            if (reconnection != null && reconnection.isWanted() && !situation.stuck().contains(name)) {
                FailedConnect failure = course.before().paths().failedConnects().get(name);
                List<String> nodes = failure != null && failure.isOfMigration() ? List.of(failure.node()) : reconnection.holders();
                absent.add(new AbsentRemote(reconnection, nodes.stream().filter(available::contains).toList()));
            }
        }
        absent.removeIf(remote -> remote.nodes.isEmpty());
        return absent;
    }

    public String name() {
        return reconnection.name();
    }

    /// Returns how long the attempts of all nodes take, in ms.
    public long round() {
        return reconnection.round(nodes.size());
    }

    /// Whether the next round of attempts begins before the last one has ended.
    public boolean isTriedWithoutPause() {
        return reconnection.returnsByItself() && reconnection.pause(nodes.size()) == 0;
    }
}
