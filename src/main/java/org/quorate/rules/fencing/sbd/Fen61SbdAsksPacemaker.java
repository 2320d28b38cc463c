package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Fen61SbdAsksPacemaker extends BuiltInRule {

    Fen61SbdAsksPacemaker() {
        super(declare("FEN-61").coverage(Coverage.WARNINGS).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().cluster().sbd().flatMap(sbd -> Optional.ofNullable(sbd.options().get("SBD_PACEMAKER")))
                .filter(_ -> !facts.sbd().asksPacemaker() && (facts.sbd().hasDisks() || facts.sbd().isByWatchdog())).stream()
                .map(value -> (facts.sbd().hasDisks() ? withDisks(value) : withoutDisks(value)).at("SBD_PACEMAKER"));
    }

    private static Problem withDisks(String value) {
        return Problem.of("SBD_PACEMAKER is %s, so all nodes reset themselves if they lose the SBD disks.".formatted(value))
                .because("sbd does not check whether a node is healthy and has quorum, so a storage failure stops the cluster.");
    }

    private static Problem withoutDisks(String value) {
        return Problem.of("SBD_PACEMAKER is %s, so diskless SBD does not reset a node that loses quorum.".formatted(value))
                .withCase("diskless").as(Severity.ERROR).because("An isolated node is assumed fenced, so its resources can run twice.");
    }
}
