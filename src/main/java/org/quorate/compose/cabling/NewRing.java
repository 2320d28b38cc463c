package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.PortSwitches;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Fresh;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;

/// A network for one more Corosync link, which is named, cabled and addressed as in the cabling dialog.
///
/// @param link the number of that link
public record NewRing(Network network, int link) {

    /// Empty: Corosync or DLM cannot use another link.
    public static Optional<NewRing> of(Design design, Facts facts) {
        return SpareRings.nextLink(facts).stream().mapToObj(link -> {
            Fresh fresh = new Fresh(design, Design.EMPTY);
            String name = fresh.wanted("ring" + link);
            int machines = (int) design.topology().all(Machine.class).count();
            Optional<String> subnet = new SubnetChoice(design.topology()).unused(link, machines).map(Subnet::toString);
            return new NewRing(new Network(fresh.id(Network.class, name), name, Network.Purpose.CLUSTER, subnet, false), link);
        }).findFirst();
    }

    /// Adds the network, and gives the machine of each cluster node a port with a free address on it.
    ///
    /// @param through the switch for all ports; empty: one in each site that no other link depends on, which may be new
    public Design cabled(Design design, Optional<ElementId> through) {
        Facts facts = Facts.of(design.topology());
        CablingDraft draft = new CablingDraft(design.withTopology(PortSwitches.inferredIn(design.topology())));
        SwitchChoice switches = new SwitchChoice(draft, new CabledDevices(draft.original(), facts, List.of()));
        FreeAddresses addresses = new FreeAddresses(draft.original());
        CableRow row = new CableRow(network, OptionalInt.of(link), true, CablePattern.ONE_SWITCH, false);
        draft.put(network);
        through.ifPresent(id -> draft.carry(id, network.id()));
        for (Node node : facts.nodes().clusterNodes()) {
            Optional<ElementId> plugged = Links.of(facts).plugged(node.machine()).map(Machine::id);
            for (Machine machine : Stream.concat(plugged.stream(), node.machine().stream()).distinct()
                    .flatMap(id -> draft.original().find(id, Machine.class).stream()).toList()) {
                Machine present = draft.get(machine.id(), Machine.class);
                if (Ports.on(present, network.id()).isEmpty()) {
                    boolean hasCable = plugged.equals(Optional.of(machine.id()));
                    Optional<ElementId> cable = hasCable ? through.or(() -> Optional.of(switches.get(row, machine, 0))) : Optional.empty();
                    List<String> others = draft.original().find(node.element(), ClusterNode.class).map(ClusterNode::addresses)
                            .orElse(List.of());
                    Optional<String> address =
                            node.machine().equals(Optional.of(machine.id())) ? addresses.take(row, others) : Optional.empty();
                    draft.put(Bonds.withPort(present, new Port(network.id(), cable, address)));
                }
            }
        }
        draft.extendSiteLinks(network.id());
        return draft.result();
    }
}
