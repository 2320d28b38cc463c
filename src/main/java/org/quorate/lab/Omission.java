package org.quorate.lab;

import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.AclRole;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;

/// A part of a design that the lab cannot run.
public enum Omission {
    BUNDLES("Bundles stay stopped, and so do resources that depend on them."),
    ALERTS("Alerts are not sent."),
    ACLS("ACLs have no effect, because the lab has one user."),
    HEURISTICS("The heuristics of the quorum device are not run."),
    LOCKS("DLM does not run, so cluster storage never waits for quorum or fencing."),
    STORAGE_FENCING("Storage fencing succeeds, but the target's resources keep their disks."),
    CONNECTIVITY("Connectivity tests whose target or network is not known always report success."),
    MANAGED_MEMBERS("A cluster node in a VM runs even while the VM's resource is stopped.");

    private final String text;

    Omission(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    boolean appliesTo(Facts facts) {
        Topology topology = facts.topology();
        Stream<?> affected = switch (this) {
            case BUNDLES -> topology.all(Bundle.class);
            case ALERTS -> topology.all(Alert.class);
            case ACLS -> topology.all(AclRole.class);
            case HEURISTICS -> topology.all(QuorumDevice.class).filter(device -> !device.heuristics().isEmpty());
            case LOCKS -> facts.primitives(AgentTrait.LOCK_MANAGER);
            case STORAGE_FENCING -> facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.FABRIC);
            case CONNECTIVITY -> topology.all(Primitive.class).filter(each -> testsUnknownTarget(facts, each));
            case MANAGED_MEMBERS -> facts.nodes().clusterNodes().stream().flatMap(node -> LabMachine.vmResource(facts, node).stream());
        };
        return affected.findAny().isPresent();
    }

    private static boolean testsUnknownTarget(Facts facts, Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        return (agent.is(AgentTrait.CONNECTIVITY) || agent.value(Verb.PINGS).isPresent())
                && facts.nodes().all().stream().flatMap(node -> Flows.of(facts).of(resource, node).stream())
                        .noneMatch(flow -> flow.purpose() == Flow.Purpose.CONNECTIVITY_TEST);
    }
}
