package org.quorate.simulate.sizing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.quorate.text.Count;

/// Words the sizing figures for the window, the report and the terminal.
public record SizingText(Sizing sizing, FailoverLoad failover) {

    public static final String UNKNOWN = "Unknown";
    public static final List<String> COLUMNS = List.of("Node", "Votes", "Connections", "After worst failure", "Probes");
    private static final String NOT_APPLICABLE = "–";

    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    public List<String> sentences() {
        List<String> lines = new ArrayList<>();
        lines.add("%d of at most %d corosync members.".formatted(sizing.members(), sizing.memberLimit()));
        sizing.load().ifPresentOrElse(load -> {
            lines.addAll(connections(load.connections()));
            lines.add("%s %s at cluster start. Estimated CIB size: %s kB with its status.".formatted(number(load.probes().total()),
                    Count.form(load.probes().total(), "probe", "probes"), number(Math.ceilDiv(load.cib().total(), 1000))));
            if (load.cib().mayExceedBuffer()) {
                lines.add("Before Pacemaker 3.0.1, the compressed CIB must fit into PCMK_ipc_buffer (default: %d KiB)."
                        .formatted(CibSize.IPC_BUFFER_KIB));
            }
        }, () -> lines.add("Connections, probes and CIB size are unknown without the whole CIB."));
        return lines;
    }

    private List<String> connections(Connections connections) {
        List<String> lines = new ArrayList<>();
        if (connections.most() > 0) {
            lines.add("One member holds up to %s%s.".formatted(Count.of(connections.most(), "connection"), failover.worst()
                    .filter(worst -> worst.most() > 0).map(worst -> ", or %d after %s fails".formatted(worst.most(), worst.member()))
                    .orElse("")));
        }
        if (!connections.notConnected().isEmpty()) {
            lines.add(Count.of(connections.notConnected().size(), "node is", "nodes are") + " not connected.");
        }
        failover.mostLost().ifPresent(failure -> lines.add("If %s fails, %s not recovered.".formatted(failure.member(),
                Count.of(failure.lost(), "connection is", "connections are"))));
        return lines;
    }

    /// Returns the cells of a node for [#COLUMNS].
    public List<String> row(String node, boolean isMember) {
        String probes = known(load -> number(load.probes().on(node)));
        return !isMember ? List.of(node, NOT_APPLICABLE, NOT_APPLICABLE, NOT_APPLICABLE, probes)
                : List.of(node, sizing.votes().map(votes -> votes.nodes().get(node)).map(String::valueOf).orElse(UNKNOWN),
                        known(load -> number(load.connections().heldBy(node).size())),
                        known(_ -> failover.peak(node).map(SizingText::number).orElse(NOT_APPLICABLE)), probes);
    }

    private String known(Function<Sizing.Load, String> cell) {
        return sizing.load().map(cell).orElse(UNKNOWN);
    }
}
