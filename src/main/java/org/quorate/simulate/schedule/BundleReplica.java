package org.quorate.simulate.schedule;

import java.util.Optional;

/// Identifies one replica of a bundle, for which Pacemaker creates a container, and possibly an address and a connection.
///
/// @param container the instance that runs its container
/// @param service   the instance that runs in the container
public record BundleReplica(String bundle, int number, String container, Optional<String> service) {
}
