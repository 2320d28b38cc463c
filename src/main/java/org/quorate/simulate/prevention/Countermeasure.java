package org.quorate.simulate.prevention;

import java.util.List;
import org.quorate.simulate.goal.cause.CauseChain;

/// A kind of change that may take harm away. Whether a change does is tried out afterwards; here it only has to make sense.
interface Countermeasure {

    /// What it is called in a list of what was tried: `a quorum device`.
    String kind();

    /// The changes that are worth a try, the most promising first. Quick: nothing is played here.
    List<Candidate> against(Trouble trouble);

    /// Returns the changes against a missed goal, whose cause is known.
    default List<Candidate> against(Trouble trouble, CauseChain cause) {
        return against(trouble);
    }

    /// Whether it can move a weakness to another place, instead of removing it.
    default boolean relocates() {
        return false;
    }

    /// Whether it can be a prerequisite of another countermeasure, although it does not help alone.
    default boolean enablesOthers() {
        return false;
    }

    /// Whether it shortens a recovery without any drawback, so that a fix with little time to spare includes it.
    default boolean savesTimeForFree() {
        return false;
    }

    /// Whether its candidates for several objects count as one change.
    default boolean isRepeatable() {
        return !relocates();
    }
}
