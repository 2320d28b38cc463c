package org.quorate.rules.resources;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

/// Interleaving is a matter of RES-09.
final class Res27LockManagerFirst extends BuiltInRule {

    Res27LockManagerFirst() {
        super(declare("RES-27").goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Prerequisite.unmet(Prerequisite.services(facts), need -> lacking(facts, need).isEmpty()).map(List::getFirst)
                .map(need -> Problem.of("%s requires %s on the same node, but has no %s constraint with it.".formatted(need.user().name(),
                        need.bringer().name(), String.join(" or ", lacking(facts, need).stream()
                                .map(kind -> kind.equals("order") ? "ordering" : kind).toList())),
                        need.user().id(), need.bringer().id())
                        .because("Without its lock manager, the resource fails to start or hangs.")
                        .withCase("no-" + String.join("-no-", lacking(facts, need))));
    }

    private static List<String> lacking(Facts facts, Prerequisite need) {
        return Stream.concat(need.isOrdered(facts) ? Stream.empty() : Stream.of("order"),
                need.isColocatedByAnyScore(facts) ? Stream.empty() : Stream.of("colocation")).toList();
    }
}
