package org.quorate.analysis;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;

/// The node attributes that agents set where they run, for the location constraints that ask for them. All is well wherever an agent looks:
/// each pinged host answers, health is green, links have a gigabit, replicas follow.
///
/// These methods know the built-in agents only. [Facts#agent] also knows those of the user's profile.
public final class AgentAttributes {

    private AgentAttributes() {
    }

    /// Whether a resource tells how well its node is connected, and 0 when it is not.
    public static boolean isOfNetwork(Primitive primitive) {
        return AgentDescriptions.bundled().of(primitive).is(AgentTrait.CONNECTIVITY);
    }

    /// Those of a resource. Units of systemd and the like can have the names of agents, and set none.
    public static Map<String, String> of(Primitive primitive) {
        return AgentDescriptions.bundled().of(primitive).attributes();
    }

    /// @param agent      the type, without standard and provider
    /// @param instance   the resource's name, without an instance's number
    /// @param parameters what the resource's parameters are set to
    /// @return name to value; empty for agents that set none, or some whose values nobody can tell
    public static Map<String, String> of(String agent, String instance, Function<String, Optional<String>> parameters) {
        return AgentDescriptions.bundled().describe(AgentName.ocf("heartbeat", agent)).of(instance, parameters).attributes();
    }
}
