package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Something that runs an operating system: a [Host] or a [VirtualMachine]. What it *is* in the cluster (cluster node,
/// remote node, guest node, opaque or not managed) follows from the cluster's configuration and is not stored here.
public sealed interface Machine extends PhysicalElement permits Host, VirtualMachine {

    List<Port> ports();

    Machine withPorts(List<Port> newPorts);

    Optional<Integer> cores();

    /// in MiB
    Optional<Integer> memory();

    /// The network interfaces of its operating system by name, each with its addresses: `192.0.2.11/24 fd00::b/64`. Empty: not known.
    Map<String, String> interfaces();

    /// The addresses to which it resolves host names. Other names may resolve too.
    Map<String, String> resolves();

    /// Returns the same machine with other [#interfaces] and [#resolves].
    Machine withNetworkNames(Map<String, String> newInterfaces, Map<String, String> newResolves);
}
