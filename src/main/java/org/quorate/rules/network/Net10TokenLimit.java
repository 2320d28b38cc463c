package org.quorate.rules.network;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Net10TokenLimit extends BuiltInRule {

    private static final int LIMIT = 300_000;

    Net10TokenLimit() {
        super(declare("NET-10").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int effective = facts.totem().effective();
        return effective <= LIMIT ? Stream.empty()
                : Stream.of(Problem.of("The token timeout is %d s; expected at most %d s.".formatted(effective / 1000, LIMIT / 1000))
                        .at("token")
                        .because("Detecting a failed node takes more than twice that time, and Red Hat does not support it.")
                        .fix("Use the default token timeout",
                                Remedy.removeTotemOption("token").then(Remedy.removeTotemOption("token_coefficient"))));
    }
}
