package org.quorate.diff;

import java.util.List;

/// A risk during the change from one design to another. A change script is created only if the user accepts it.
///
/// @param what    a sentence
/// @param instead what to do first, a sentence; empty: there is no alternative
/// @param nodes   the affected nodes
/// @param isStop  whether the whole cluster must be stopped
public record Hazard(String what, String instead, List<String> nodes, boolean isStop) {

    public Hazard {
        nodes = List.copyOf(nodes);
    }

    /// Both sentences.
    public String told() {
        return (what + " " + instead).strip();
    }
}
