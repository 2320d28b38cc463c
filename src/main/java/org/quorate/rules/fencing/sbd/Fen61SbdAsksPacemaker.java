package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Fen61SbdAsksPacemaker implements Rule {

    @Override
    public String id() {
        return "FEN-61";
    }

    @Override
    public Coverage coverage() {
        return Coverage.WARNINGS;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().cluster().sbd().flatMap(sbd -> Optional.ofNullable(sbd.options().get("SBD_PACEMAKER")))
                .filter(_ -> !facts.sbd().asksPacemaker() && facts.sbd().hasDisks()).stream()
                .map(value -> Problem.of("All nodes reset themselves when they lose the SBD disks: SBD_PACEMAKER is %s.".formatted(value))
                        .at("SBD_PACEMAKER")
                        .because("sbd then does not ask whether a node is well and has quorum."));
    }
}
