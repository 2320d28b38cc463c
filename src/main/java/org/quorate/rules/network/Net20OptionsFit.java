package org.quorate.rules.network;

import java.util.stream.Stream;
import org.quorate.analysis.CorosyncRefusals;
import org.quorate.analysis.Facts;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Net20OptionsFit implements Rule {

    @Override
    public String id() {
        return "NET-20";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return CorosyncRefusals.of(facts)
                .map(refusal -> Problem.of("Corosync does not start: %s.".formatted(refusal.text())).at(refusal.option()));
    }
}
