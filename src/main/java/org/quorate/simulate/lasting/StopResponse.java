package org.quorate.simulate.lasting;

import java.util.Locale;

/// The reaction of the cluster to a failed stop.
public enum StopResponse {
    FENCED("fences it"),
    UNFENCEABLE("leaves it unfenced"),
    BLOCKED("blocks the resource"),
    /// by `on-fail=ignore`, for example
    OTHER("does not fence it");

    private final String text;

    StopResponse(String text) {
        this.text = text;
    }

    /// Returns what the cluster does, where "it" is the node.
    public String text() {
        return text;
    }

    /// Returns the value in JSON.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
