package org.quorate.advice.cure;

import java.util.List;

/// A kind of change that may remove a cause. It only has to make sense; the advisor simulates it afterwards.
public interface Cure {

    /// Returns the changes that are worth a trial, the most promising first. It simulates nothing.
    List<Candidate> against(Trouble trouble);

    /// Whether it can be a prerequisite of another cure, although it does not help alone.
    default boolean enablesOthers() {
        return false;
    }

    /// Whether its candidates for several objects count as one change.
    default boolean isRepeatable() {
        return true;
    }
}
