package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsPlan.Watchdogs;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;

/// The commands that make fresh hosts a cluster.
record FormingText(Setup setup, Spelling spelling) {
    /// For the usage lines of plain and change scripts. The guarded script replaces the package's default cluster itself.
    static final String DEFAULT_CLUSTER_NOTICE = "On Debian and Ubuntu, first run 'pcs cluster destroy' on each new cluster node.";

    /// @param more arguments for further hosts
    List<String> auth(List<String> more) {
        List<String> hosts = Stream.concat(setup.auth().stream(), more.stream()).toList();
        return Spelling.looksLikeOption(hosts)
                ? spelling.command("pcs -u hacluster --", Stream.concat(Stream.of("host", "auth"), hosts.stream()).toList())
                : spelling.command("pcs host auth -u hacluster", hosts);
    }

    /// The start comes last, so a cluster that runs is formed completely. The quorum device comes before SBD, for which pcs would
    /// otherwise set `auto_tie_breaker` at an even number of nodes, and then refuse the device while the cluster runs.
    List<String> cluster() {
        List<String> lines = new ArrayList<>(spelling.table("pcs", setup.cluster()));
        setup.device().ifPresent(device -> lines.addAll(command(device.command())));
        setup.sbd().ifPresent(sbd -> {
            sbd.disks().forEach((disk, initialise) -> lines
                    .addAll(spelling.command("sbd -d %s dump >/dev/null 2>&1 || pcs %s --".formatted(ShellQuoting.word(disk),
                            spelling.version().confirmation()), initialise)));
            lines.addAll(command(sbd.enable()));
        });
        lines.addAll(List.of("pcs cluster enable --all", new ClusterStart(setup.sbd().map(Watchdogs::startDelay).orElse(0L)).allNodes()));
        return lines;
    }

    /// pcs takes it only where SBD is enabled.
    Optional<String> watchdogTimeout() {
        return setup.sbd().flatMap(Watchdogs::timeout)
                .map(timeout -> "pcs property set " + ShellQuoting.word(timeout));
    }

    private List<String> command(List<String> words) {
        return spelling.command("pcs", Spelling.guarded(words));
    }
}
