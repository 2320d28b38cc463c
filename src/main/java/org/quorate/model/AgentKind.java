package org.quorate.model;

/// The agents that Pacemaker treats specially. For a primitive, ask its [Topology], because the agent can be in a template.
public enum AgentKind {
    FENCE,
    /// `ocf:pacemaker:remote`
    REMOTE;

    private static final AgentName CONNECTION = AgentName.ocf("pacemaker", "remote");

    public boolean includes(AgentName agent) {
        return switch (this) {
            case FENCE -> agent.standard().equals("stonith");
            case REMOTE -> agent.equals(CONNECTION);
        };
    }
}
