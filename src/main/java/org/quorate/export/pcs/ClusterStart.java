package org.quorate.export.pcs;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.Spelling;

/// Writes the commands that start cluster nodes. pcsd answers only after sbd's start delay, and pcs gives up after a minute by default.
///
/// @param delay in seconds
record ClusterStart(long delay) {
    private static final long SHORT_DELAY_SECONDS = 30;
    private static final long WAIT_SECONDS = 180;

    String allNodes() {
        return "pcs cluster start --all " + String.join(" ", options());
    }

    /// `node add --start` ignores `--request-timeout`, so a delayed node gets a command of its own.
    ///
    /// @param add the words of `cluster node add`
    List<String> newNode(String name, List<String> add, Spelling spelling) {
        if (!isDelayed()) {
            return spelling.command("pcs", add, Stream.concat(Stream.of("--enable", "--start"), options().stream()).toList());
        }
        return Stream.concat(spelling.command("pcs", add, List.of("--enable")).stream(),
                spelling.command("pcs", List.of("cluster", "start", name), options()).stream()).toList();
    }

    private List<String> options() {
        String wait = "--wait=" + WAIT_SECONDS;
        return isDelayed() ? List.of(wait, "--request-timeout=" + (delay + WAIT_SECONDS)) : List.of(wait);
    }

    private boolean isDelayed() {
        return delay > SHORT_DELAY_SECONDS;
    }
}
