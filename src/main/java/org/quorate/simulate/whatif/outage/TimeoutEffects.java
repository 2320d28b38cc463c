package org.quorate.simulate.whatif.outage;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Applies the `on-fail` of operations that have timed out. The placement stage keeps failed starts and promotions from their nodes.
///
/// Source: Pacemaker Explained, "Failure Response"; lib/pengine/unpack.c (`unpack_rsc_op_failure`)
final class TimeoutEffects {

    private TimeoutEffects() {
    }

    static Failures added(Failures failures, List<TimedOut> timeouts, Upkeep upkeep) {
        ClusterCondition before = failures.condition();
        ClusterState running = before.running();
        Set<String> standby = new LinkedHashSet<>(before.standby());
        Set<String> crashed = new HashSet<>(failures.crashed());
        Map<String, String> unstoppable = new LinkedHashMap<>(failures.unstoppable());
        for (TimedOut each : timeouts) {
            if (each.response() == FailureResponse.FENCED) {
                unstoppable.put(each.node(), each.resource());
                running.problem().container(each.node()).ifPresent(crashed::add);
            } else if (each.response() == FailureResponse.STANDBY) {
                standby.add(each.node());
            }
            if (each.blocks() && each.node().equals(before.placement().get(each.instance()))) {
                running = running.blocking(running.numbered(each.instance(), each.node()));
            } else if (each.forcesStop()) {
                crashed.add(each.instance());
            }
        }
        crashed.addAll(upkeep.machinesOf(unstoppable.keySet()));
        return new Failures(before.with(running, standby), failures.outage(), failures.left(), crashed, failures.unstarted(), unstoppable,
                timeouts);
    }
}
