package org.quorate.simulate.schedule;

import org.quorate.agents.AgentDescriptions;
import org.quorate.cib.XmlElement;

/// Reads CIBs for the scheduler, with the bundled agent catalogue.
public final class Cibs {

    private Cibs() {
    }

    /// Ignores the status section.
    public static SchedulingProblem problem(XmlElement cib) {
        return ProblemReading.fresh(cib, AgentDescriptions.bundled());
    }

    static ClusterState state(XmlElement cib) {
        return StatusReading.of(cib, AgentDescriptions.bundled());
    }
}
