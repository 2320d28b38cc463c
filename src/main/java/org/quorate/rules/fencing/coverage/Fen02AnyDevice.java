package org.quorate.rules.fencing.coverage;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;

final class Fen02AnyDevice extends BuiltInRule {

    Fen02AnyDevice() {
        super(declare("FEN-02").coverage(Coverage.FENCING).traits(Trait.NO_FENCE_DEVICE)
                .suppresses(Trait.UNCOVERED_NODE, Trait.FENCING_METHOD));
    }

    /// If the input does not show the fence devices, predictions assume working ones.
    @Override
    public Coverage coverage(Facts facts) {
        return facts.fencing().isKnown() ? super.coverage(facts) : Coverage.NONE;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean isEmpty = facts.nodes().clusterNodes().isEmpty() && facts.resources().all().findAny().isEmpty();
        return facts.fencing().hasMeans() || !facts.fencing().isEnabled() || isEmpty ? Stream.empty()
                : Stream.of(Problem.of("Fencing is enabled, but no fence device is configured.")
                        .because("Pacemaker starts no resources until a fence device or SBD is configured."));
    }
}
