package org.quorate.rules.fencing.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.rules.RuleVerdict;

class Fen52SbdRunsTest {

    private final Fen52SbdRuns rule = new Fen52SbdRuns();

    private static Designs found(String watchdog) {
        return Designs.cluster().nodes(3).fence("s", "fence_sbd", "node1", "node2", "node3").property("have-watchdog", watchdog);
    }

    @Test
    void nobodyReadsTheMessages() {
        RuleVerdict.of(rule, found("false")).finds(on("s").ofCase("not-running")).about("s");
        assertThat(FencingMatrix.of(found("false").facts()).byDevice()).noneMatch(row -> row.verdict().isPossible());
    }

    @Test
    void sbdRuns() {
        RuleVerdict.of(rule, found("true")).findsNothing();
        RuleVerdict.of(rule, found("false").sbd("/dev/sdb")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().property("have-watchdog", "false")).findsNothing();
    }

    @Test
    void aDesignThatForgetsSbd() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("stonith-watchdog-timeout", "10s"))
                .finds(on().ofCase("not-configured").at("stonith-watchdog-timeout")).everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "10s")).findsNothing();
    }
}
