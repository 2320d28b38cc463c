package org.quorate.compose.hosts;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.address.PaddedAddress;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.compose.RemotePlatforms;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;

/// Gives a machine its first role, or exchanges a role for the quorum device. [RowRoles] converts nodes.
final class RoleWriter {

    private static final Pattern CIB_ID = Pattern.compile("[A-Za-z_][A-Za-z0-9._-]*");
    private static final List<Class<? extends Element>> NAME_HOLDERS =
            List.of(ClusterNode.class, Primitive.class, Group.class, Clone.class, Bundle.class);

    private final Inventory inventory;
    private final NetworkWriter network;

    RoleWriter(Inventory inventory, NetworkWriter network) {
        this.inventory = inventory;
        this.network = network;
    }

    /// @return the same row, by its machine
    MachineRow write(MachineRow given, Role role) {
        if (given.role() == role) {
            return given;
        }
        String name = given.fencedNode().orElse(given.name());
        check(given, role, name);
        MachineRow row = new MachineRow(inventory, given.kind(), given.provideMachine().id());
        boolean joinsLinks = role == Role.CLUSTER_NODE && row.isVmWithoutNode();
        List<Optional<String>> addresses = IntStream.range(0, MachineColumn.MOST)
                .mapToObj(link -> joinsLinks ? network.joinLink(row, link) : row.address(link)).toList();
        if (role.isManaged()) {
            manage(row, role);
        } else {
            replace(row, role, name);
        }
        for (int link = 0; link < addresses.size(); link++) {
            if (addresses.get(link).isPresent() && (role.hasAddress(link) || !role.hasAddress(0))) {
                network.address(row, link, addresses.get(link));
            }
        }
        return row;
    }

    private void check(MachineRow row, Role role, String name) {
        if (role == Role.QUORUM_DEVICE) {
            requireNoQuorumDevice();
        } else if (role != Role.NONE && role != Role.OPAQUE_VM) {
            CellValues.require(!PaddedAddress.occursIn(name), PaddedAddress.REFUSAL);
            CellValues.require(Addresses.isHost(name) && (role == Role.CLUSTER_NODE || CIB_ID.matcher(name).matches()),
                    "A node name must start with a letter and contain only letters, digits, '.', '_' and '-'. Rename " + name + " first.");
            CellValues.require(NAME_HOLDERS.stream().<Element>flatMap(type -> inventory.named(type, name).stream())
                    .allMatch(holder -> row.member().equals(Optional.of(holder))), "A node or resource is already named " + name + ".");
        }
    }

    private void requireNoQuorumDevice() {
        inventory.all(QuorumDevice.class).findFirst().ifPresent(present -> {
            throw new IllegalArgumentException("The cluster already has a quorum device: " + present.name() + ".");
        });
    }

    private QuorumDevice quorumDevice(String name, Optional<ElementId> place) {
        return inventory.fresh().quorumDevice(name, place, inventory.all(ClusterNode.class).count());
    }

    private void replace(MachineRow row, Role role, String name) {
        row.member().ifPresent(inventory::remove);
        switch (role) {
            case CLUSTER_NODE -> {
                Optional<RemoteNodeEntry> entry = inventory.named(RemoteNodeEntry.class, name);
                ClusterNode node = RemotePlatforms.carriedTo(inventory.fresh().clusterNode(name, row.id()), entry);
                entry.ifPresent(inventory::remove);
                inventory.putMember(row.id(),
                        entry.map(each -> node.withAttributes(each.attributes()).withUtilization(each.utilization())).orElse(node));
            }
            case REMOTE_NODE ->
                    inventory.putMember(row.id(), inventory.fresh().connection(name, row.id(), inventory.all(ClusterNode.class).count()));
            case QUORUM_DEVICE -> inventory.putMember(row.id(), quorumDevice(name, Optional.of(row.id())));
            case GUEST_NODE, OPAQUE_VM, NONE -> {
            }
        }
    }

    private void manage(MachineRow row, Role role) {
        row.member().ifPresent(inventory::remove);
        List<Element> created = inventory.fresh().management((VirtualMachine) row.subject());
        created.forEach(inventory::put);
        inventory.putMember(row.id(), created.getFirst());
        Primitive resource = (Primitive) row.member().orElseThrow();
        List<NvSet> meta = NvSet.with(resource.metaAttributes(), "remote-addr", Optional.empty());
        inventory.put(resource.withMetaAttributes(
                NvSet.with(meta, "remote-node", Optional.of(row.name()).filter(_ -> role == Role.GUEST_NODE).map(Value::of))));
    }
}
