package org.quorate.compose.hosts;

import java.util.Optional;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;

/// The values of the Role column.
public enum Role {
    CLUSTER_NODE("Cluster node"),
    REMOTE_NODE("Remote node"),
    GUEST_NODE("Guest node"),
    OPAQUE_VM("Managed VM"),
    QUORUM_DEVICE("Quorum device"),
    NONE("None");

    private final String title;

    Role(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /// Accepts the beginning of the title, in any letter case. Existing spreadsheets call a managed VM "Opaque VM".
    public boolean matches(String text) {
        return begins(title, text) || (this == OPAQUE_VM && begins("Opaque VM", text));
    }

    private static boolean begins(String name, String text) {
        return !text.isEmpty() && name.regionMatches(true, 0, text, 0, text.length());
    }

    static Optional<Role> find(String text, MachineKind kind) {
        return text.isEmpty() ? Optional.of(NONE) : kind.roles().stream().filter(role -> role.matches(text)).findFirst();
    }

    static Role parse(String text, MachineKind kind) {
        return find(text, kind).orElseThrow(() -> new IllegalArgumentException(
                "Enter one of these roles: " + String.join(", ", kind.roles().stream().map(Role::title).toList()) + "."));
    }

    /// Empty for a quorum device, which is no role of a machine elsewhere.
    Optional<MachineRole> ofMachine() {
        return switch (this) {
            case CLUSTER_NODE -> Optional.of(MachineRole.MEMBER);
            case REMOTE_NODE -> Optional.of(MachineRole.REMOTE);
            case GUEST_NODE -> Optional.of(MachineRole.GUEST);
            case OPAQUE_VM -> Optional.of(MachineRole.OPAQUE);
            case NONE -> Optional.of(MachineRole.OUTSIDE);
            case QUORUM_DEVICE -> Optional.empty();
        };
    }

    static Role of(Topology topology, Optional<Element> member) {
        return switch (member.orElse(null)) {
            case ClusterNode _ -> CLUSTER_NODE;
            case QuorumDevice _ -> QUORUM_DEVICE;
            case Primitive resource -> topology.isRemoteConnection(resource) ? REMOTE_NODE
                    : resource.guestNode().isPresent() ? GUEST_NODE : OPAQUE_VM;
            case null, default -> NONE;
        };
    }

    /// Whether the cluster starts the VM and chooses its host.
    public boolean isManaged() {
        return this == GUEST_NODE || this == OPAQUE_VM;
    }

    /// Whether fence devices fence it.
    boolean isFenced() {
        return this == CLUSTER_NODE || this == REMOTE_NODE;
    }

    /// Whether the cluster configuration holds the address on a link.
    boolean hasAddress(int link) {
        return this == CLUSTER_NODE || link == 0 && this != OPAQUE_VM && this != NONE;
    }
}
