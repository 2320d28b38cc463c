package org.quorate.analysis.expressions;

import org.jspecify.annotations.Nullable;
import org.quorate.model.AgentName;

/// The subject of a CIB rule. An expression on a part that is null has an unknown result.
///
/// @param node       the attributes of a node
/// @param parameters the parameters of the resource, for `value-source=param`
/// @param meta       its meta attributes, for `value-source=meta`
public record RuleContext(@Nullable Values node, Values parameters, Values meta, @Nullable AgentName agent, @Nullable Action action) {

    public static final RuleContext EMPTY = ofAgent(null, null);

    /// Looks up a value by name; null if it is not set.
    public interface Values {
        @Nullable
        String get(String name);
    }

    /// An operation, with its interval in milliseconds.
    public record Action(String name, long interval) {
    }

    public static RuleContext ofAgent(@Nullable AgentName agent, @Nullable Action action) {
        return new RuleContext(null, _ -> null, _ -> null, agent, action);
    }

    public static RuleContext ofNode(Values node) {
        return ofLocation(node, _ -> null, _ -> null);
    }

    public static RuleContext ofLocation(Values node, Values parameters, Values meta) {
        return new RuleContext(node, parameters, meta, null, null);
    }
}
