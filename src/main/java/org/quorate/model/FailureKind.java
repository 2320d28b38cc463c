package org.quorate.model;

import java.util.List;
import java.util.Locale;

/// A kind of failure that a service can be required to survive.
public enum FailureKind {
    CRASH, HOST, NETWORK, POWER, STORAGE, RACK, SITE,
    /// the loss of up to `intentions.survive` cluster nodes at once
    NODES;

    /// The kinds that a [ServiceGoal] can list.
    public static final List<FailureKind> SINGLE = List.of(CRASH, HOST, NETWORK, POWER, STORAGE, RACK, SITE);

    /// Returns the value in design files and JSON.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String label() {
        return name().charAt(0) + word().substring(1);
    }
}
