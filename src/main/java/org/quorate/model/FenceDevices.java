package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Fence devices as they are usually set up: with a login, and checked every minute.
///
/// Source: fence_ipmilan(8), fence_apc_snmp(8)
public final class FenceDevices {

    private static final String EVERY = "60s";

    private FenceDevices() {
    }

    /// One that reaches the management controller of a node's machine.
    ///
    /// @param login user name and password
    public static Primitive byController(ElementId id, String name, String node, Optional<String> address, List<Nv> login) {
        List<Nv> parameters = new ArrayList<>();
        address.ifPresent(known -> parameters.add(Nv.of("ip", known)));
        parameters.add(Nv.of("lanplus", "1"));
        parameters.addAll(login);
        parameters.add(Nv.of("pcmk_host_list", node));
        return of(id, name, "fence_ipmilan", parameters, Optional.empty());
    }

    /// One that switches outlets of a PDU.
    ///
    /// @param hosts which outlets are whose: `node1:3;node2:4,5`
    public static Primitive byOutlets(ElementId id, String name, Pdu pdu, Nv community, String hosts) {
        List<Nv> parameters = new ArrayList<>();
        pdu.address().ifPresent(address -> parameters.add(Nv.of("ip", address)));
        parameters.add(community);
        if (!hosts.isEmpty()) {
            parameters.add(Nv.of("pcmk_host_map", hosts));
        }
        return of(id, name, "fence_apc_snmp", parameters, Optional.of(pdu.id()));
    }

    /// @param unit the device behind the agent, where it is another than the target's management controller
    public static Primitive of(ElementId id, String name, String agent, List<Nv> parameters, Optional<ElementId> unit) {
        return new Primitive(
                id,
                name,
                AgentName.stonith(agent),
                Optional.empty(),
                List.of(NvSet.of(parameters)),
                List.of(),
                List.of(),
                List.of(Operation.of("monitor", EVERY, Map.of())),
                Optional.empty(),
                unit.map(each -> new Primitive.Wiring(Optional.of(each), Optional.empty(), Optional.empty())),
                Foreign.NONE);
    }
}
