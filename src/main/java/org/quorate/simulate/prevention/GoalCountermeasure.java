package org.quorate.simulate.prevention;

import java.util.List;
import org.quorate.simulate.goal.cause.CauseChain;

/// A countermeasure that needs the cause of a missed goal.
interface GoalCountermeasure extends Countermeasure {

    @Override
    default List<Candidate> against(Trouble trouble) {
        return List.of();
    }

    @Override
    List<Candidate> against(Trouble trouble, CauseChain cause);
}
