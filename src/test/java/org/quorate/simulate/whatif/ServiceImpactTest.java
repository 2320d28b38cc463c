package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;

/// Tests the summary of an outcome by services.
class ServiceImpactTest {

    private static Designs web() {
        return Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node1", "100");
    }

    /// Each event happens after the cluster is stable again.
    private static ServiceImpact after(Designs designs, String... events) {
        Play play = Play.on(designs);
        Outcome last = play.then(events[0]);
        for (int i = 1; i < events.length; i++) {
            last = play.then(events[i]);
        }
        return ServiceImpact.of(Play.engine(designs.design()), last);
    }

    @Test
    void aServiceOfAFailedHostIsDownUntilItRunsAgain() {
        ServiceImpact impact = after(web().resource("db").confine("db", "node1").resource("mail").confine("mail", "node2"), "host1");

        assertThat(impact.verdict(List.of())).isEqualTo("If host1 fails, db stays stopped and web is down for about 23 s.");
        assertThat(impact.interrupted()).extracting(Services.Unit::name).as("without fence devices")
                .containsExactly("web");
        assertThat(impact.unaffected()).extracting(Services.Unit::name).containsExactly("mail");
        assertThat(impact.longest().orElseThrow().worstSeconds()).isGreaterThan(100);
    }

    @Test
    void aHealthyServiceIsDownOnlyFromItsStop() {
        assertThat(after(web(), "standby:node1").longest().orElseThrow().typical()).as("stop and start").isEqualTo(4000);
    }

    @Test
    void aPromotedRoleIsDownUntilAnotherInstanceIsPromoted() {
        Designs database = Designs.cluster().hosts(3).fenceEach().resource("db", "ocf:pacemaker:Stateful").clone("dbs", "db")
                .meta("dbs", "promotable", "true").location("dbs", "node1", "100");

        assertThat(after(database, "host1").result()).isEqualTo("dbs is down for about 23 s");
    }

    @Test
    void aServiceThatAnEarlierEventStoppedStillCounts() {
        ServiceImpact impact = after(web().resource("db").confine("db", "node2"), "standby:node2", "standby:node3");

        assertThat(impact.down()).extracting(Services.Unit::name).containsExactly("db");
        assertThat(impact.isRecovered()).isFalse();
    }

    @Test
    void aHarmlessFailureNamesTheRedundancyThatItCosts() {
        Designs designs = Designs.cluster().hosts(4).links(2).fenceEach().resource("web").confine("web", "node1");
        for (String side : List.of("a", "b")) {
            designs = designs.feed(side).pdu("pdu-" + side, side).fenceAt("outlets-" + side, "fence_apc")
                    .param("outlets-" + side, "pcmk_host_map", "node1:1;node2:2;node3:3;node4:4").unit("outlets-" + side, "pdu-" + side);
        }
        for (int i = 1; i <= 4; i++) {
            designs = designs.supplies("host" + i, "pdu-a", "pdu-b").level("node" + i, 1, "fence-node" + i)
                    .level("node" + i, 2, "outlets-a", "outlets-b");
        }

        assertThat(after(designs, "a").isHarmless()).isTrue();
        assertThat(after(designs, "a").lostRedundancy()).containsExactly("4 hosts are on one power supply and have lost fencing level 2.");
        assertThat(after(designs, "node2/link1").lostRedundancy()).containsExactly("host2 has lost Corosync link 1.");
        assertThat(after(designs, "host4").lostRedundancy()).containsExactly("Quorum has no spare vote.");
        assertThat(after(designs, "host4", "return:host4").lostRedundancy()).isEmpty();
    }

    @Test
    void aGroupIsOneServiceThatNeedsAllMembers() {
        Designs shop = web().resource("a").resource("b").resource("c").group("shop", "web", "a", "b", "c");
        assertThat(after(shop, "host1").result()).isEqualTo("shop is down for about 29 s");
        assertThat(after(shop, "c").down()).extracting(Services.Unit::name).containsExactly("shop");
    }

    @Test
    void aCloneServesWhileOneInstanceRuns() {
        Designs workers = Designs.cluster().hosts(3).fenceEach().resource("worker").clone("workers", "worker");
        assertThat(after(workers.meta("workers", "clone-max", "2"), "host1").isHarmless()).isTrue();
        assertThat(after(workers.meta("workers", "clone-max", "1"), "host1").longest()).isPresent();
    }

    @Test
    void pingLocksAndGuestVmsAreNoServices() {
        Designs designs = web().resource("ping", "ocf:pacemaker:ping").resource("dlm", "ocf:pacemaker:controld").guest("vm", "guest1")
                .location("ping", "node2", "100").location("dlm", "node2", "100").location("vm", "node2", "100");
        assertThat(after(designs, "host2").isHarmless()).isTrue();
        assertThat(after(designs, "vm").down()).noneMatch(Services.Unit::isService);
        assertThat(after(designs, "vm").down()).extracting(Services.Unit::name).containsExactly("vm");
    }

    @Test
    void aMemberThatNeverRunsIsNamed() {
        Designs shop = web().resource("app").group("shop", "web", "app");
        assertThat(after(shop, "host1").neverRunning()).isEmpty();
        assertThat(after(shop.meta("app", "target-role", "Stopped"), "host1").disabled().orElseThrow()).endsWith("app.");
        assertThat(after(shop, "host1").neverRunning()).isEmpty();
        assertThat(after(shop.resource("last").order("app", "last"), "host1").neverRunning().orElseThrow())
                .endsWith("last (needs disabled app).");
    }
}
