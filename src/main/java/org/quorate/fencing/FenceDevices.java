package org.quorate.fencing;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.model.AgentName;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;

/// Creates fence devices. Each has the parameters that its agent needs to connect, and a monitor.
///
/// The short form `fencing` of design files expands to these devices, so their values and the order of their parameters are released.
public final class FenceDevices {

    public static final String BMC_AGENT = "fence_ipmilan";
    public static final String PDU_AGENT = "fence_apc_snmp";
    public static final String HYPERVISOR_AGENT = "fence_virsh";
    public static final String SCSI_AGENT = "fence_scsi";
    public static final String SBD_AGENT = "fence_sbd";
    public static final String WATCHDOG_AGENT = "fence_watchdog";
    public static final String KDUMP_AGENT = "fence_kdump";
    /// The only name that Pacemaker accepts for the watchdog device.
    public static final String WATCHDOG = "watchdog";

    private static final String MONITOR_INTERVAL = "60s";

    private FenceDevices() {
    }

    public static AgentName agent(String type) {
        return AgentName.stonith(type);
    }

    /// @param subject the node, PDU or method that the device is for
    public static String nameFor(String subject) {
        return "fence-" + subject;
    }

    public static Primitive bmc(ElementId id, String name, String node, Optional<String> address, DeviceLogin login) {
        return bmc(id, name, node, address, login, false);
    }

    /// @param winsRace whether fencing of this node is delayed
    public static Primitive bmc(ElementId id, String name, String node, Optional<String> address, DeviceLogin login, boolean winsRace) {
        Primitive device = login.writtenTo(create(id, name, BMC_AGENT, address, Optional.empty()));
        return DeviceParameters.with(winsRace ? DeviceDelays.fixed(device) : device, FenceTargets.HOST_LIST, node);
    }

    /// @param outlets by node
    public static Primitive pdu(ElementId id, String name, Pdu pdu, DeviceLogin login, Map<String, List<String>> outlets) {
        String map = outlets.entrySet().stream().map(node -> node.getKey() + ":" + String.join(",", node.getValue()))
                .collect(Collectors.joining(";"));
        Primitive device = login.writtenTo(create(id, name, PDU_AGENT, pdu.address(), Optional.of(pdu.id())));
        return DeviceParameters.with(device, FenceTargets.HOST_MAP, map);
    }

    public static Primitive watchdog(ElementId id, Collection<String> nodes) {
        Primitive device = create(id, WATCHDOG, WATCHDOG_AGENT, Optional.empty(), Optional.empty());
        return DeviceParameters.with(device, FenceTargets.HOST_LIST, String.join(",", nodes));
    }

    /// A device that has no login and no targets yet.
    ///
    /// @param controlled the PDU or hypervisor that the agent connects to
    public static Primitive create(ElementId id, String name, String agent, Optional<String> address, Optional<ElementId> controlled) {
        AgentName agentName = AgentName.stonith(agent);
        boolean unfences = AgentDescriptions.bundled().describe(agentName).byDefault().is(AgentTrait.RESERVATION);
        List<NvSet> meta = unfences ? List.of(NvSet.of(List.of(Nv.of("provides", "unfencing")))) : List.of();
        Primitive device = new Primitive(id, name, agentName, Optional.empty(), List.of(), meta, List.of(),
                List.of(Operation.of("monitor", MONITOR_INTERVAL, Map.of())), Optional.empty(),
                controlled.map(each -> new Primitive.Wiring(Optional.of(each), Optional.empty(), Optional.empty())), Foreign.NONE);
        return DeviceParameters.withProtocol(DeviceParameters.withAddress(device, address.orElse("")));
    }

    /// A device for another BMC, with the agent, login and operations of an existing one. Its port and its delay are not copied.
    public static Primitive copy(ElementId id, String name, FenceTargets original, String node, String address) {
        Primitive like = DeviceParameters.withAddress(DeviceDelays.withoutFixed(original.retarget(node)), address);
        List<Operation> operations = like.operations().stream().map(operation -> operation.withId(Optional.empty())).toList();
        return Primitive.of(id, name, like.agent())
                .withInstanceAttributes(withoutIds(DeviceParameters.with(like, "ipport", "").instanceAttributes()))
                .withMetaAttributes(withoutIds(like.metaAttributes())).withOperationSet(Operations.of(operations));
    }

    private static List<NvSet> withoutIds(List<NvSet> sets) {
        return sets.stream().map(set -> set.withId(Optional.empty())
                .withPairs(set.pairs().stream().map(pair -> pair.withId(Optional.empty())).toList())).toList();
    }
}
