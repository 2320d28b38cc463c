package org.quorate.agents;

import java.util.Locale;
import java.util.Optional;

/// The replicas that must run before an agent promotes one again, after all of them have stopped.
public enum RestartNeed {
    /// No particular replica: the scores decide.
    ANY,
    /// The replicas that were in sync at the end.
    CURRENT,
    /// Every replica after a crash, and otherwise those that ran last.
    ALL_AFTER_CRASH,
    /// Every replica.
    ALL;

    /// Empty if the catalogue does not specify it.
    public static Optional<RestartNeed> of(AgentBehaviour agent) {
        return agent.value(Verb.REPLICATION, "restart-needs").map(word -> valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_')));
    }
}
