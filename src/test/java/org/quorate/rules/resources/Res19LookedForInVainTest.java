package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.RuleVerdict;

class Res19LookedForInVainTest {

    private final Res19LookedForInVain rule = new Res19LookedForInVain();

    private static Designs banned(String agent) {
        return Designs.cluster().nodes(2).remote("r1").resource("db", agent).location("db", "r1", "-INFINITY");
    }

    @Test
    void bannedFromARemoteNode() {
        RuleVerdict.of(rule, banned("ocf:heartbeat:pgsql")).finds(on("db", "r1"))
                .everyFixRemoves();
    }

    @Test
    void inAnOptInCluster() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("db", "systemd:mariadb").location("db", "node1", "0")
                .property("symmetric-cluster", "false")).finds(on("db", "r1")).offersNothing();
    }

    @Test
    void notLookedForThere() {
        Designs designs = banned("ocf:heartbeat:pgsql");
        String location = designs.design().topology().all(LocationConstraint.class).findFirst().orElseThrow().id().value();
        RuleVerdict.of(rule, designs.change(LocationConstraint.class, location, each -> each.withDiscovery(Optional.of("never"))))
                .findsNothing();
    }

    @Test
    void whatEveryNodeHas() {
        RuleVerdict.of(rule, banned("ocf:heartbeat:IPaddr2")).findsNothing();
        RuleVerdict.of(rule, banned("ocf:pacemaker:ping")).findsNothing();
    }

    @Test
    void whereANodeOnlyVotes() {
        Designs voter =
                Designs.cluster().nodes(3).resource("db", "ocf:heartbeat:pgsqlms").clone("dbs", "db").location("dbs", "node3", "-INFINITY");
        RuleVerdict.of(rule, voter).finds(on("dbs", "node3")).everyFixRemoves();
        RuleVerdict.of(rule, voter.resource("web", "ocf:heartbeat:apache")).findsNothing();
    }

    @Test
    void withoutRemoteNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql").location("db", "node1", "-INFINITY"))
                .findsNothing();
    }
}
