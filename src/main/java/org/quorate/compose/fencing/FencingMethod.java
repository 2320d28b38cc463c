package org.quorate.compose.fencing;

import java.util.List;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceDevices;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.Host;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// The kind of fence device that a fencing level uses.
public enum FencingMethod {
    IPMI("IPMI", FenceDevices.BMC_AGENT),
    PDU("PDUs", FenceDevices.PDU_AGENT),
    HYPERVISOR("Hypervisor", FenceDevices.HYPERVISOR_AGENT),
    SCSI("SCSI reservations", FenceDevices.SCSI_AGENT),
    SBD_DISK("SBD shared disk", FenceDevices.SBD_AGENT),
    WATCHDOG("SBD watchdog", FenceDevices.WATCHDOG_AGENT),
    /// Waits for a crash dump, and powers nothing off.
    KDUMP("kdump", FenceDevices.KDUMP_AGENT),
    /// Existing devices of any other kind, or of several kinds in one level. They can be moved and removed, but not created.
    OTHER("Other devices", "");

    private final String title;
    private final String defaultAgent;

    FencingMethod(String title, String defaultAgent) {
        this.title = title;
        this.defaultAgent = defaultAgent;
    }

    public static FencingMethod of(AgentBehaviour agent) {
        return switch (FenceAgent.of(agent)) {
            case CONTROLLER -> IPMI;
            case OUTLET -> PDU;
            case HYPERVISOR -> Platform.of(agent).isPresent() ? OTHER : HYPERVISOR;
            case FABRIC -> agent.is(AgentTrait.RESERVATION) ? SCSI : OTHER;
            case SBD -> SBD_DISK;
            case WATCHDOG -> WATCHDOG;
            case KDUMP -> KDUMP;
            case CHASSIS, SOFTWARE, PRETENCE, OTHER -> OTHER;
        };
    }

    /// The methods that fence a node, in their order.
    public static List<FencingMethod> usedFor(Node node, Facts facts) {
        return List.copyOf(NodeFencing.of(node, facts).devices().keySet());
    }

    public String title() {
        return title;
    }

    String defaultAgent() {
        return defaultAgent;
    }

    public boolean isSbd() {
        return this == SBD_DISK || this == WATCHDOG;
    }

    /// Whether the agent logs in to a device over the network.
    boolean logsIn() {
        return this == IPMI || this == PDU || this == HYPERVISOR;
    }

    /// The agents of this method whose parameters are known.
    public List<String> agents() {
        return AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name)
                .filter(name -> AgentKind.FENCE.includes(name) && of(AgentDescriptions.bundled().describe(name).byDefault()) == this)
                .filter(this::hasUsualParameters).map(AgentName::type).toList();
    }

    /// Most plugins of cluster-glue need parameters that the dialog does not ask for. Without an address, a BMC is a cable, which
    /// works from only one node.
    private boolean hasUsualParameters(AgentName agent) {
        return DeviceParameters.takesAddress(agent)
                || (this != IPMI && AgentDescriptions.bundled().describe(agent).byDefault().words(Verb.TARGETS).isEmpty());
    }

    boolean suits(Node node, Topology topology) {
        return switch (this) {
            case IPMI, PDU -> topology.find(node.machine(), VirtualMachine.class).isEmpty();
            case HYPERVISOR -> topology.find(node.machine(), Host.class).isEmpty();
            case SCSI -> node.isClusterNode();
            case SBD_DISK, WATCHDOG, KDUMP -> true;
            case OTHER -> false;
        };
    }
}
