package org.quorate.rules.quorum;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Quo27WatchdogEndsFreeze extends BuiltInRule {

    Quo27WatchdogEndsFreeze() {
        super(declare("QUO-27").inputs(RequiredInputs.CIB.andNodeList()).missingData(MissingData.SBD_DEVICE));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return policy(facts).isPresent() && facts.sbd().disks().isUnknown() ? Optional.of("The SBD disks are unknown (SBD_DEVICE).")
                : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.sbd().isWithoutDisks() ? policy(facts).stream()
                .map(policy -> Problem.of("no-quorum-policy is %s, but diskless SBD resets a node that loses quorum.".formatted(policy))
                        .at("no-quorum-policy")
                        .because("The resources that the policy should keep running stop when the watchdog expires."))
                : Stream.empty();
    }

    private static Optional<String> policy(Facts facts) {
        return facts.topology().cluster().property("no-quorum-policy").filter(policy -> policy.equalsIgnoreCase("freeze") || policy.equalsIgnoreCase("demote"));
    }
}
