package org.quorate.report;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Nodes;
import org.quorate.diff.Comparison;
import org.quorate.diff.Hazard;
import org.quorate.diff.ResourceMove;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.finding.Finding;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.text.Ranges;

/// How changes get into a cluster, and what that does to it.
///
/// @param sources the names of the cluster's files
/// @param refuted what those files show, and the design says is not so on the machines
record Applying(Comparison comparison, List<String> sources, List<Finding> refuted) {

    private static final Set<String> TARGETS = Set.of("pcmk_host_map", "pcmk_host_list", "plug", "port", "ip", "ipaddr");

    /// @param doubts the rules whose findings put the prediction in doubt
    List<Html> section(Optional<String> doubts) {
        List<Html> lines = new ArrayList<>();
        comparison.hazards().forEach(hazard -> lines.add(Html.of("li", hazard.told())));
        if (comparison.hazards().stream().anyMatch(Hazard::isStop)) {
            lines.add(Html.of("li", "That stop ends with starting the cluster again. "
                    + "Meanwhile the services are stopped or, in maintenance mode, not watched."));
        }
        lines.add(Html.of("li", moves(),
                doubts.filter(_ -> comparison.status().isEmpty())
                        .map(" With its faults (%s), the cluster as found may well stand otherwise."::formatted)
                        .orElse(""), " On a node, the script of ", Html.of("code", "quorate export DESIGN --format pcs"), " with ",
                Html.of("code", "--plan"), " tells what the running cluster would do."));
        List<String> alone = Placement.estimate(Facts.of(comparison.before().topology()), comparison.before().info()).unmanaged();
        if (!alone.isEmpty()) {
            lines.add(Html.of("li", ("As found, the cluster leaves %s alone, so the files do not say whether and where that runs. "
                    + "Here it counts as stopped: look before the push.").formatted(Ranges.of(alone))));
        }
        Renamed.of(comparison).forEach(renamed -> lines.add(Html.of("li",
                "%s and %s are one thing: it is down between that stop and that start.".formatted(renamed.from(), renamed.to()))));
        if (ChangeScript.restartsQuorumDevice(comparison.before(), comparison.after())) {
            lines.add(Html.of("li", "The quorum device is changed while the cluster runs: pcs does not refuse that, although its help "
                    + "asks for a stopped cluster. It restarts corosync-qdevice on all nodes, "
                    + "and the device's votes are missing meanwhile. "
                    + "See that all cluster nodes are up, and afterwards that pcs quorum status shows the votes."));
        }
        refuted.forEach(finding -> lines.add(Html.of("li", "By hand, before: put this right on the machine. " + finding.message())));
        rewired().ifPresent(text -> lines.add(Html.of("li", text)));
        newAddresses().forEach(text -> lines.add(Html.of("li", text)));
        comparison.script(Optional.empty()).leftOut().forEach(work -> lines.add(Html.of("li", "By hand: " + work.message())));
        String command = "quorate diff %s DESIGN --format pcs%s".formatted(sources.size() == 1 ? word(sources.getFirst()) : "FOLDER",
                comparison.hazards().isEmpty() ? "" : " --allow-unsafe");
        return List.of(Html.of("h2", "Apply the changes"),
                Html.of("p", Html.of("code", command),
                        " writes a script that applies them with pcs, except for work by hand; DESIGN is the file of this design%s."
                                .formatted(sources.size() == 1 ? "" : ", FOLDER has the cluster's files"),
                        ClusterCommands.of(Facts.of(comparison.after().topology())).crmsh()
                                ? " It needs pcs on the node; with crmsh alone, enter the values of the table above." : "",
                        " The changes come before the acceptance tests."),
                Html.of("ul", lines));
    }

    /// No configuration says where the services run now.
    private String moves() {
        List<String> deeds = comparison.moves().stream().collect(Collectors.groupingBy(ResourceMove::kind, LinkedHashMap::new,
                Collectors.mapping(ResourceMove::resource, Collectors.toList()))).entrySet().stream()
                .map(each -> each.getKey().word().toLowerCase(Locale.ROOT) + " " + Ranges.of(each.getValue().stream().distinct().toList()))
                .toList();
        return "If the services stand where %s, %s.".formatted(
                comparison.status().isPresent() ? "the status in the CIB has them" : "a fresh start of the cluster as found puts them",
                deeds.isEmpty() ? "the script stops and moves none of them" : "Pacemaker will " + String.join("; ", deeds));
    }

    /// No script gives a machine its address.
    private Stream<String> newAddresses() {
        Nodes old = Facts.of(comparison.before().topology()).nodes();
        return Facts.of(comparison.after().topology()).nodes().all().stream().flatMap(node -> old.find(node.name()).stream()
                .flatMap(earlier -> Inventory.addresses(comparison.after().topology(), node).stream()
                        .filter(address -> !Inventory.addresses(comparison.before().topology(), earlier).contains(address)))
                .map(address -> "By hand, before: see that %s answers at %s.".formatted(node.name(), address)));
    }

    /// Whether a device reaches the machine that it names is in no file.
    private Optional<String> rewired() {
        List<String> devices = comparison.changes().stream().filter(change -> change.kind() != ObjectChange.Kind.REMOVED)
                .filter(change -> change.values().stream().anyMatch(value -> TARGETS.contains(value.name())))
                .flatMap(change -> comparison.after().topology().find(change.element(), Primitive.class).stream())
                .filter(Primitive::isFenceDevice).map(Primitive::name).toList();
        return devices.isEmpty() ? Optional.empty()
                : Optional.of("By hand, before: see that the changed targets of %s lead to the right machines."
                        .formatted(Ranges.of(devices)));
    }
}
