package org.quorate.agents;

import org.quorate.model.AgentName;

/// Signals that a pattern in an agent's description has exceeded its budget, so whether it matches is not known.
///
/// The message is for users. It leaves out the matched text, which can be a password.
public final class CostlyPatternException extends RuntimeException {

    private static final long serialVersionUID = 1;

    CostlyPatternException(AgentName agent, String pattern, Throwable cause) {
        super(("The pattern %s needs too many steps for the agent %s. Simplify it under agents in the profile: "
                + "avoid a repetition inside a repetition.").formatted(pattern, agent), cause);
    }
}
