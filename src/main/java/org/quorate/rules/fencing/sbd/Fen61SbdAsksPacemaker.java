package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;

final class Fen61SbdAsksPacemaker extends BuiltInRule {

    Fen61SbdAsksPacemaker() {
        super(declare("FEN-61").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().cluster().sbd().flatMap(sbd -> Optional.ofNullable(sbd.options().get("SBD_PACEMAKER")))
                .filter(_ -> !facts.sbd().asksPacemaker() && facts.sbd().hasDisks()).stream()
                .map(value -> Problem.of("SBD_PACEMAKER is %s, so all nodes reset themselves if they lose the SBD disks.".formatted(value))
                        .at("SBD_PACEMAKER")
                        .because("sbd does not check whether a node is healthy and has quorum, so a storage failure stops the cluster."));
    }
}
