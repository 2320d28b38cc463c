package org.quorate.report;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.advice.recovery.ClusterCommands;
import org.quorate.analysis.Facts;
import org.quorate.diff.Comparison;
import org.quorate.diff.ResourceMove;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.CorosyncChange;
import org.quorate.fencing.FenceTargets;
import org.quorate.finding.Finding;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.text.Ranges;

/// How changes get into a cluster, and what that does to it.
///
/// @param sources the names of the cluster's files
/// @param refuted what those files show, and the design says is not so on the machines
record Applying(Comparison comparison, List<String> sources, List<Finding> refuted) {

    private static final Set<String> TARGETS = Set.of(FenceTargets.HOST_MAP, FenceTargets.HOST_LIST, "plug", "port", "ip", "ipaddr");

    /// @param doubts the rules whose findings put the prediction in doubt
    List<Html> section(Optional<String> doubts) {
        List<Html> lines = new ArrayList<>();
        comparison.hazards().forEach(hazard -> lines.add(Html.of("li", hazard.told())));
        lines.add(Html.of("li", moves(),
                doubts.filter(_ -> comparison.status().isEmpty())
                        .map(" Because of its findings (%s), the running cluster may place resources differently."::formatted)
                        .orElse(""),
                " To preview the actions on the running cluster, run the script from ",
                Html.of("code", "quorate export DESIGN --format pcs"), " with ",
                Html.of("code", "--plan"), " on a cluster node."));
        List<String> alone = Placement.estimate(Facts.of(comparison.before().topology())).unmanaged();
        if (!alone.isEmpty()) {
            lines.add(Html.of("li", ("As found, the cluster does not manage %s. The files do not show the state of unmanaged resources, "
                    + "so this report assumes that they are stopped. Check the cluster status before you push the CIB.")
                    .formatted(Ranges.of(alone))));
        }
        Renamed.of(comparison).forEach(renamed -> lines.add(Html.of("li",
                "%s is renamed to %s. The service is down while the old resource stops and the new one starts.".formatted(renamed.from(),
                        renamed.to()))));
        if (CorosyncChange.of(comparison.before(), comparison.after()).restartsQuorumDevice()) {
            lines.add(Html.of("li", "The script changes the quorum device while the cluster is running. pcs allows this, although its help "
                    + "requires a stopped cluster. pcs restarts corosync-qdevice on all nodes, "
                    + "and the device's votes are missing during the restart. "
                    + "First check that all cluster nodes are online. Afterwards, check the votes with pcs quorum status."));
        }
        refuted.forEach(finding -> lines.add(Html.of("li", "Before you run the script, fix this on the host: " + finding.message())));
        comparison.keptSettings().forEach(setting -> lines.add(Html.of("li", "The script keeps this setting: " + setting.line())));
        rewired().ifPresent(text -> lines.add(Html.of("li", text)));
        List<Html> steps = comparison.manualSteps().stream().<Html>map(step -> Html.of("li", step)).toList();
        if (!steps.isEmpty()) {
            lines.add(Html.of("li", "Steps, in this order:", Html.of("ol", steps)));
        }
        String command = "quorate diff %s DESIGN --format pcs%s".formatted(sources.size() == 1 ? word(sources.getFirst()) : "FOLDER",
                comparison.hazards().isEmpty() ? "" : " --allow-unsafe");
        return List.of(Html.of("h2", "Apply the changes"),
                Html.of("p", Html.of("code", command),
                        " creates a pcs script that applies the changes, except for manual steps. DESIGN is this design's file%s."
                                .formatted(sources.size() == 1 ? "" : ", and FOLDER contains the cluster's files"),
                        ClusterCommands.of(Facts.of(comparison.after().topology())).crmsh()
                                ? " The script needs pcs on the node. If you have only crmsh, enter the values from the table above." : "",
                        " Apply the changes before you run the acceptance tests."),
                Html.of("ul", lines));
    }

    /// No configuration says where the services run now.
    private String moves() {
        List<String> deeds = comparison.moves().stream().collect(Collectors.groupingBy(ResourceMove::kind, LinkedHashMap::new,
                Collectors.mapping(ResourceMove::resource, Collectors.toList()))).entrySet().stream()
                .map(each -> each.getKey().word().toLowerCase(Locale.ROOT) + " " + Ranges.of(each.getValue().stream().distinct().toList()))
                .toList();
        String none = comparison.unknownImpact().isEmpty() ? "the script does not stop or move any service"
                : "Pacemaker plans no stop or move, but the impact of some settings is unknown";
        return "If services are placed %s, %s.".formatted(
                comparison.status().isPresent() ? "as in the CIB status" : "as after a fresh start of the unchanged cluster",
                deeds.isEmpty() ? none : "Pacemaker will " + String.join("; ", deeds));
    }

    /// Whether a device reaches the machine that it names is in no file.
    private Optional<String> rewired() {
        List<String> devices = comparison.changes().stream().filter(change -> change.kind() != ObjectChange.Kind.REMOVED)
                .filter(change -> change.values().stream().anyMatch(value -> TARGETS.contains(value.key().option())))
                .flatMap(change -> comparison.after().topology().find(change.element(), Primitive.class).stream())
                .filter(comparison.after().topology()::isFenceDevice).map(Primitive::name).toList();
        return devices.isEmpty() ? Optional.empty()
                : Optional.of("Before you run the script, check that the changed targets of %s refer to the correct hosts."
                        .formatted(Ranges.of(devices)));
    }
}
