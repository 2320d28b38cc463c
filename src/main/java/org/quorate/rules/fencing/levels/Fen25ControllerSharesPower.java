package org.quorate.rules.fencing.levels;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;

final class Fen25ControllerSharesPower extends BuiltInRule implements OutageRule {

    Fen25ControllerSharesPower() {
        // The finding names the node, which can lose its BMC with any power source.
        super(declare("FEN-25").missingData(MissingData.POWER_SUPPLIES).coverage(Coverage.FENCING).failureKind(FailureKind.POWER)
                .traits(Trait.FENCING_METHOD));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        boolean known = facts.topology().all(Host.class).anyMatch(host -> !host.supplies().isEmpty());
        boolean asked = facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.CONTROLLER);
        return known || !asked ? Optional.empty() : Optional.of("The design does not specify the power connections of the hosts.");
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return FencingMatrix.of(facts).byDevice().filter(row -> row.dependsOn(Cause.CONTROLLER_POWER)).map(row -> {
            Problem problem = Problem.of(row.node().name() + " cannot be fenced after a power failure, because its BMC loses power too.",
                    row.node().element())
                    .because("The cluster does not recover the resources of the node until an operator confirms that it is off.");
            return row.possible().stream().flatMap(way -> way.verdict().reasons().stream())
                    .filter(reason -> reason.cause() == Cause.CONTROLLER_POWER)
                    .map(Verdict.Reason::text).distinct().map(text -> "Fencing works only if " + text + ".")
                    .reduce(problem, Problem::because, (first, _) -> first);
        });
    }
}
