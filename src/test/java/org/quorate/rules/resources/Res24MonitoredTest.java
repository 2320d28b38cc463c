package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.Listings;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.cli.CheckAnswer;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Res24MonitoredTest {

    private final Res24Monitored rule = new Res24Monitored();

    @Test
    void aDeadServiceStaysDead() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web", "ocf:heartbeat:apache").operation("web", "monitor", "0s"))
                .finds(on("web").ofCase("unmonitored")).everyFixRemoves();
    }

    @Test
    void aLostRemoteNodeIsNotNoticed() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").withoutOperations("r1"))
                .finds(on("r1").ofCase("remote-node").as(Severity.ERROR)).everyFixRemoves();
    }

    @Test
    void fenceDevicesOfOneAgentAreOneProblem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach()).finds(on("fence-node1", "fence-node2").ofCase("fence-device"))
                .everyFixRemoves();
    }

    @Test
    void monitoredResources() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").operation("web", "monitor", "10s")).findsNothing();
    }

    @Test
    void theConnectionToAGuestNodeIsMonitoredByItself() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm", "guest1")).findsNothing();
    }

    @Test
    void sbdWatchesItsDisksAndWatchdogs() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("watchdog", "fence_watchdog", "node1").fence("disks", "external/sbd"))
                .findsNothing();
    }

    @Test
    void aPromotedInstanceNeedsItsOwnMonitor() {
        Designs promotable = Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Stateful").clone("db-clone", "db")
                .meta("db-clone", "promotable", "true").operation("db", "monitor", "11s");
        RuleVerdict.of(rule, promotable).finds(on("db").ofCase("promoted"));
        RuleVerdict.of(rule, promotable.operation("db", "monitor", "10s", "role", "Master")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Stateful").clone("db-clone", "db")
                .meta("db-clone", "promotable", "true").operation("db", "monitor", "10s", "role", "Promoted"))
                .finds(on("db").ofCase("unpromoted"));
    }

    @Test
    void aMonitorThatIsOffStaysOff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").operation("web", "monitor", "10s", "enabled", "false"))
                .finds(on("web").ofCase("unmonitored")).offersNothing();
    }

    @Test
    void sapsStartServiceIsLeftToItsInstance() {
        String cluster = "node 1: n1\nprimitive srv ocf:suse:SAPStartSrv params InstanceName=EN2_ASCS00_a";

        assertThat(CheckAnswer.typing(cluster).rules()).contains("FEN-02").doesNotContain("RES-24");
        RuleVerdict.of(rule, Listings.text(cluster + " op monitor interval=60")).finds(on("resource.srv").ofCase("unwanted").at("op"));
    }

    @Test
    void oneRemedyMonitorsBothRoles() {
        for (String agent : List.of("ocf:pacemaker:Stateful", "ocf:heartbeat:pgsql", "ocf:linbit:drbd", "ocf:own:unknown")) {
            assertThat(monitorsAfterTheRemedy(promotable(agent))).as(agent).hasSize(2);
        }
    }

    @Test
    void theMonitorOfTheOtherRoleGetsAnIntervalOfItsOwn() {
        assertThat(monitorsAfterTheRemedy(promotable("ocf:pacemaker:Stateful").operation("db", "monitor", "10")))
                .containsExactly("10", "11s");
        assertThat(monitorsAfterTheRemedy(promotable("ocf:heartbeat:pgsql").operation("db", "monitor", "30s", "role", "Master")))
                .containsExactly("30s", "31s");
    }

    private static Designs promotable(String agent) {
        return Designs.cluster().nodes(2).resource("db", agent).clone("db-clone", "db").meta("db-clone", "promotable", "true");
    }

    private List<String> monitorsAfterTheRemedy(Designs designs) {
        Design fixed = rule.check(designs.facts()).findFirst().orElseThrow().fixes().getFirst().edit().apply(designs.design());
        assertThat(rule.check(Facts.of(fixed.topology()))).isEmpty();
        return fixed.topology().named(Primitive.class, "db").stream().flatMap(Actions::monitors).map(Operation::interval).toList();
    }
}
