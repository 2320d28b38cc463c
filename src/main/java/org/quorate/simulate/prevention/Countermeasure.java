package org.quorate.simulate.prevention;

import java.util.List;

/// A kind of change that may take harm away. Whether a change does is tried out afterwards; here it only has to make sense.
interface Countermeasure {

    /// What it is called in a list of what was tried: `a quorum device`.
    String kind();

    /// The changes that are worth a try, the most promising first. Quick: nothing is played here.
    List<Candidate> against(Trouble trouble);

    /// Whether it can move a weakness to another place, instead of removing it.
    default boolean relocates() {
        return false;
    }

    /// Whether it can be a prerequisite of another countermeasure, although it does not help alone.
    default boolean enablesOthers() {
        return false;
    }
}
