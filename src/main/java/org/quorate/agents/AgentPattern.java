package org.quorate.agents;

import java.util.regex.PatternSyntaxException;
import org.quorate.model.AgentName;
import org.quorate.model.NamePattern;

/// A regular expression in an agent's description. It must match a whole text, within the budget of [NamePattern].
record AgentPattern(String text, NamePattern compiled) {

    /// @throws IllegalArgumentException with a sentence for users
    static AgentPattern of(String text) {
        try {
            return new AgentPattern(text, NamePattern.compile(text));
        } catch (PatternSyntaxException wrong) {
            throw new IllegalArgumentException("%s is not a regular expression: %s.".formatted(text, wrong.getDescription()), wrong);
        }
    }

    /// @throws CostlyPatternException if the budget is exceeded
    boolean matches(String value, AgentName agent) {
        try {
            return compiled.matchesWhole(value);
        } catch (NamePattern.BudgetExceededException exceeded) {
            throw new CostlyPatternException(agent, text, exceeded);
        }
    }
}
