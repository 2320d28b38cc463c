package org.quorate.simulate.sizing;

import java.util.Optional;
import org.quorate.model.ElementId;

/// The Pacemaker Remote connection of one node.
///
/// @param node     the name of the remote, guest or bundle node
/// @param element  the connection resource, the VM resource or the bundle
/// @param instance the resource instance that runs on the holder: the connection itself, or the VM of a guest node
/// @param holder   the cluster node that holds the connection; empty if the node is not connected
public record Connection(String node, Kind kind, ElementId element, String instance, Optional<String> holder) {

    public enum Kind {
        REMOTE, GUEST, BUNDLE
    }

    Connection heldBy(Optional<String> member) {
        return new Connection(node, kind, element, instance, member);
    }
}
