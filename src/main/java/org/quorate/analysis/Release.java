package org.quorate.analysis;

/// Returns the same as [Facts#version()].
public final class Release {

    private Release() {
    }

    public static PacemakerVersion version(org.quorate.model.Topology topology, org.quorate.model.Info info) {
        return PacemakerVersion.of(topology, info.pacemaker());
    }
}
