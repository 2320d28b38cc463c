package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.export.pcs.PcsPlan.Setup;
import org.quorate.export.pcs.PcsPlan.Watchdogs;

/// The commands that make fresh hosts a cluster.
record FormingText(Setup setup, Spelling spelling) {
    /// @param more arguments for further hosts
    List<String> auth(List<String> more) {
        return auth(spelling, Stream.concat(setup.auth().stream(), more.stream()).toList());
    }

    static List<String> auth(Spelling spelling, List<String> hosts) {
        return Spelling.looksLikeOption(hosts)
                ? spelling.command("pcs -u hacluster --", Stream.concat(Stream.of("host", "auth"), hosts.stream()).toList())
                : spelling.command("pcs host auth -u hacluster", hosts);
    }

    List<String> cluster() {
        List<String> lines = new ArrayList<>(spelling.table("pcs", setup.cluster()));
        setup.sbd().ifPresent(sbd -> {
            sbd.disks().forEach((disk, initialise) -> lines
                    .addAll(spelling.command("sbd -d " + ShellQuoting.word(disk) + " dump >/dev/null 2>&1 || pcs --force --", initialise)));
            lines.addAll(command(sbd.enable()));
        });
        lines.addAll(List.of("pcs cluster start --all --wait=180", "pcs cluster enable --all"));
        setup.device().ifPresent(device -> lines.addAll(command(device.command())));
        return lines;
    }

    /// pcs takes it only where SBD is enabled.
    Optional<String> watchdogTimeout() {
        return setup.sbd().flatMap(Watchdogs::timeout)
                .map(timeout -> "pcs property set " + ShellQuoting.word(PropertySteps.WATCHDOG_TIMEOUT + "=" + timeout));
    }

    private List<String> command(List<String> words) {
        return spelling.command("pcs", Spelling.guarded(words));
    }
}
