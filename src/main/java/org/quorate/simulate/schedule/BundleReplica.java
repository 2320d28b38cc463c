package org.quorate.simulate.schedule;

import java.util.Optional;

/// Identifies one replica of a bundle, for which Pacemaker creates a container, and possibly an address and a connection.
///
/// @param container the instance that runs its container
/// @param service   the instance that runs in the container
public record BundleReplica(String bundle, int number, String container, Optional<String> service) {

    /// Returns its name for people, such as `replica 2 of web (httpd:2)`.
    public String label() {
        return "replica %d of %s%s".formatted(number, bundle, service.map(" (%s)"::formatted).orElse(""));
    }
}
