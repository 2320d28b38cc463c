package org.quorate.report;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Addresses;
import org.quorate.analysis.Preparation;
import org.quorate.analysis.RemoteWatchdogs;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Term;
import org.quorate.text.Ranges;

/// What has to be on the machines, to be ticked off.
final class Checklist {

    /// parameters of fence devices that name a file on the node that runs them
    private static final List<String> FILES = List.of("password_script", "passwd_script", "identity_file", "snmp_priv_passwd_script");

    private final Review review;
    private final Table table = new Table().column("Done", 7).column("Item", 15).column("Requirement", 78);

    private Checklist(Review review) {
        this.review = review;
    }

    static List<Html> of(Review review) {
        List<Preparation> all = Preparation.of(review.facts());
        return all.isEmpty() ? List.of() : List.of(Html.of("h2", "Preparation checklist"),
                Html.of("p", "Your services may need additional ports and files."),
                new Checklist(review).filled(all));
    }

    static List<Html> outside(Review review) {
        List<String> tasks = review.design().info().outside();
        Table table = new Table().column("Done", 7).column("Task", 93);
        tasks.forEach(task -> table.row(Html.of("td", Table.box()).styled("tick"), task));
        return tasks.isEmpty() ? List.of() : List.of(Html.of("h2", "To do outside the cluster"), table.html("prepare"));
    }

    private Html filled(List<Preparation> all) {
        Optional<QuorumDevice> device = review.design().topology().quorumDevice();
        for (Preparation machines : all) {
            Term kind = machines.needs().kind();
            table.group("%s, %s".formatted(Ranges.of(machines.machines()), machines.machines().size() == 1 ? kind.one() : kind.many()));
            machines.items().forEach(item -> row(item.title(), item.text()));
            if (kind == Term.REMOTE_NODE && machines.needs().watchdog().isPresent()) {
                row("SBD", RemoteWatchdogs.timeoutSetting(review.facts()) + "; enable sbd_remote before pacemaker_remote starts");
            }
            if (kind == Term.CLUSTER_NODE && !files().isEmpty()) {
                row("Files", "for the fence devices: " + Ranges.of(files()));
            }
            if (kind == Term.QUORUM_DEVICE && device.filter(each -> !"off".equals(each.net().get("tls"))).isPresent()) {
                row("Certificates", "one for the qnetd host and one for the cluster nodes; %s creates both when you add the quorum device"
                        .formatted(ClusterCommands.of(review.facts()).tool()));
            }
        }
        table.group("All of the above");
        row("Names", "must resolve " + new Inventory(review).names() + device.flatMap(QuorumDevice::host)
                .filter(host -> !Addresses.isNumeric(host)).map("; cluster nodes must also resolve "::concat).orElse(""));
        if (all.stream().anyMatch(Preparation::usesPcsd)) {
            row("For pcs", "hacluster has the same password" + (all.stream().noneMatch(Preparation::joinsByPcs) ? ""
                    : "; on remote and guest nodes, run " + Preparation.STOP_REMOTE
                            + ", unless you copy the key yourself (--keys-in-place)"));
        }
        row("Time", "clocks are synchronised");
        return table.html("prepare");
    }

    private List<String> files() {
        return review.design().topology().fenceDevices()
                .flatMap(device -> FILES.stream().map(device::parameter).flatMap(Optional::stream))
                .map(command -> command.strip().split("\\s", 2)[0]).filter(file -> file.startsWith("/")).distinct().toList();
    }

    private void row(String title, String text) {
        table.row(Html.of("td", Table.box()).styled("tick"), title, text);
    }
}
