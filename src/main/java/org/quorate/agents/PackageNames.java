package org.quorate.agents;

import java.util.List;

/// The packages of a distribution that contain a program or an agent.
///
/// @param names     all are needed; empty unless the component is shipped
/// @param confirmed whether a source covers this release. No error may depend on an unconfirmed answer.
public record PackageNames(List<String> names, Availability availability, boolean confirmed) {

    static final PackageNames UNKNOWN = new PackageNames(List.of(), Availability.UNKNOWN, false);

    public enum Availability {
        SHIPPED,
        NOT_SHIPPED,
        UNKNOWN
    }

    public PackageNames {
        names = List.copyOf(names);
    }
}
