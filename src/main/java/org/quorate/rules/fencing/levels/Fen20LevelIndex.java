package org.quorate.rules.fencing.levels;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Numbers;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.safety.ChangeGuard;

final class Fen20LevelIndex extends BuiltInRule {

    private static final int LAST = 9;

    Fen20LevelIndex() {
        super(declare("FEN-20").inputs(RequiredInputs.CIB.only()).goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(FencingLevel.class).filter(level -> number(level) < 1 || number(level) > LAST)
                .map(level -> problem(facts, level));
    }

    private static int number(FencingLevel level) {
        return Numbers.integer(level.index()).orElse(0);
    }

    private static Problem problem(Facts facts, FencingLevel level) {
        Problem problem = Problem.of("Fencing level " + level.name() + " has index " + level.index() + "; expected 1 to 9.", level.id())
                .at("index")
                .because("The fencer ignores this level.");
        List<Integer> taken = facts.topology().all(FencingLevel.class).filter(other -> other.target().equals(level.target()))
                .map(Fen20LevelIndex::number).toList();
        boolean high = number(level) > LAST;
        return IntStream.rangeClosed(1, LAST).map(index -> high ? LAST + 1 - index : index).filter(index -> !taken.contains(index)).boxed()
                .findFirst()
                .map(free -> Remedy.change("Set the index of " + level.name() + " to " + free, level.id(), FencingLevel.class,
                        each -> each.withIndex(Integer.toString(free))))
                // A node's first valid level puts its other devices out of use.
                .filter(edit -> ChangeGuard.keepsFencing(facts, Facts.of(edit.apply(Design.of(facts.topology())).topology())))
                .map(problem::fix).orElse(problem);
    }
}
