package org.quorate.rules.fencing.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Fen40DiskTimeoutsTest {

    private final Fen40DiskTimeouts rule = new Fen40DiskTimeouts();

    private static Designs with(int watchdog, int msgwait) {
        return Designs.cluster().nodes(3).sbd("/dev/sdb").cluster(cluster -> cluster.withSbd(cluster.sbd()
                .map(sbd -> sbd.withHeader(Map.of("watchdog", watchdog, "msgwait", msgwait)))));
    }

    @Test
    void messagesAreNotWaitedFor() {
        RuleVerdict.of(rule, with(15, 20)).finds(on().at("msgwait").stating("20", "15")).everyFixRemoves();
    }

    @Test
    void requestsAreNotWaitedFor() {
        RuleVerdict.of(rule, with(60, 120)).finds(on().at("stonith-timeout").stating("60s", "1.2", "120")).everyFixRemoves();
    }

    @Test
    void theAgentMayBeAnOldOne() {
        assertThat(rule.check(with(60, 120).fence("s", "fence_sbd").facts())).first().extracting(Problem::because).asString().contains("power_timeout");
        assertThat(rule.check(with(60, 120).facts())).first().extracting(Problem::because).asString().doesNotContain("power_timeout");
    }

    @Test
    void byTheFormula() {
        RuleVerdict.of(rule, with(15, 30).property("stonith-timeout", "71")).findsNothing();
    }

    @Test
    void aDeviceWithATimeoutOfItsOwn() {
        RuleVerdict.of(rule, with(30, 60).property("stonith-timeout", "120").fence("s", "fence_sbd").param("s", "pcmk_reboot_timeout", "40"))
                .finds(on("s").at("pcmk_reboot_timeout").stating("40s", "1.2", "60")).about("s").everyFixRemoves();
        RuleVerdict.of(rule, with(30, 60).fence("s", "fence_sbd").param("s", "pcmk_reboot_timeout", "90")).findsNothing();
    }

    @Test
    void anAgentThatGivesUpByItself() {
        RuleVerdict.of(rule, agent("2.0.3-5.el8")).finds(on("s").at("power_timeout").stating("20s", "60")).about("s")
                .everyFixRemoves();
        RuleVerdict.of(rule, agent("2.0.3-5.el8").param("s", "power_timeout", "62")).findsNothing();
        RuleVerdict.of(rule, agent("2.1.5")).findsNothing();
        RuleVerdict.of(rule, agent("2.1.5").param("s", "disable_timeout", "false"))
                .finds(on("s").at("power_timeout").stating("20s", "60"));
    }

    private static Designs agent(String pacemaker) {
        return with(30, 60).property("stonith-timeout", "120").property("dc-version", pacemaker).fence("s", "fence_sbd");
    }

    @Test
    void nobodyTellsTheHeader() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd("/dev/sdb"))
                .lacks(MissingData.SBD_MSGWAIT);
    }
}
