package org.quorate.export.pcs;

import java.util.ArrayList;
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
    /// @param add       the words of `cluster node add`
    /// @param numbering the lines that change the node's id before it starts
    List<String> newNode(String name, List<String> add, List<String> numbering, Spelling spelling) {
        if (!isDelayed() && numbering.isEmpty()) {
            return spelling.command("pcs", add, Stream.concat(Stream.of("--enable", "--start"), options().stream()).toList());
        }
        List<String> lines = new ArrayList<>(spelling.command("pcs", add, List.of("--enable")));
        if (!numbering.isEmpty()) {
            lines.addAll(numbering);
            lines.add("pcs cluster reload corosync");
        }
        lines.addAll(spelling.command("pcs", List.of("cluster", "start", name), options()));
        return lines;
    }

    private List<String> options() {
        String wait = "--wait=" + WAIT_SECONDS;
        return isDelayed() ? List.of(wait, "--request-timeout=" + (delay + WAIT_SECONDS)) : List.of(wait);
    }

    private boolean isDelayed() {
        return delay > SHORT_DELAY_SECONDS;
    }
}
