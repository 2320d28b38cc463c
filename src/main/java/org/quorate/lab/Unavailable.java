package org.quorate.lab;

import java.util.List;

/// The reason why this computer cannot run a lab.
///
/// @param missing the programs that are not installed
/// @param text    whole sentences that end with what to do
public record Unavailable(Cause cause, List<String> missing, String text) {

    public enum Cause {
        NOT_LINUX, ROOT, MISSING_PROGRAMS, NO_USER_NAMESPACES
    }

    Unavailable(Cause cause, String text) {
        this(cause, List.of(), text);
    }
}
