package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.Optional;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;

/// Creates clusters whose services run on remote nodes.
public final class Fleets {

    private Fleets() {
    }

    /// No two nodes and no two services have the same size. The services run only on the remote nodes, each at first on its own.
    static Designs unlike(int count, int smallestNode) {
        Designs designs =
                Designs.cluster().hosts(3).resourceDefault("resource-stickiness", "200").property("placement-strategy", "balanced");
        for (int number = 1; number <= count; number++) {
            String node = "worker" + number;
            String service = "app" + number;
            designs.remote(node).entry(node, "cpu", String.valueOf(smallestNode + number)).resource(service, "systemd:" + service)
                    .demand(service, "cpu", String.valueOf(number)).location(service, node, "100");
        }
        return designs.fenceEach();
    }

    /// Each service has a timeout of its own, so that no two moves are alike. The default search reaches its limit shortly before its end.
    public static Design beyondTheLimit() {
        int count = 14;
        Designs designs = unlike(count, 2 * count);
        List.of("node1", "node2", "node3").forEach(node -> designs.capacity(node, "cpu", "0"));
        for (int number = 1; number <= count; number++) {
            designs.operation("app" + number, "start", "0s", "timeout", (60 + number) + "s").operation("app" + number, "monitor", "30s")
                    .operation("worker" + number, "monitor", "30s").param("worker" + number, "reconnect_interval", "300s");
        }
        return surviving(designs, FailureKind.HOST);
    }

    static Design surviving(Designs designs, FailureKind kind) {
        return designs.design().withGoals(List.of(new ServiceGoal(List.of(), List.of(kind), Optional.empty())));
    }
}
