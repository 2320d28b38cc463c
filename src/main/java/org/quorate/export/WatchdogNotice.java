package org.quorate.export;

import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;
import org.quorate.text.Ranges;

/// Writes the lines at the top of an export that relies on the watchdog of a remote node.
public final class WatchdogNotice {

    /// Node attributes can select fencing levels.
    private static final Set<String> FENCING_SECTIONS = Set.of("configuration", "crm_config", "resources", "fencing-topology", "nodes");

    private static final String RISK =
            "Resources can run twice if sbd_remote is not running, or if the node is only unreachable and no device fences it.";

    private WatchdogNotice() {
    }

    /// For an export that cannot check the nodes. A fragment gets a notice only if it affects their fencing.
    public static List<String> unchecked(Topology topology, ExportOptions options) {
        Facts facts = Facts.of(topology);
        if (!options.section().map(FENCING_SECTIONS::contains).orElse(true)) {
            return List.of();
        }
        List<Node> nodes = RemoteWatchdogs.of(facts).stream()
                .filter(node -> options.select().isEmpty() || affects(options.select(), facts, node)).toList();
        if (nodes.isEmpty()) {
            return List.of();
        }
        return List.of(
                "Warning: this export cannot check the watchdog fencing of %s. Check it before you apply the export."
                        .formatted(names(nodes)),
                "Set up a watchdog and sbd there, with %s. Enable sbd_remote before pacemaker_remote starts."
                        .formatted(RemoteWatchdogs.timeoutSetting(facts)),
                RISK);
    }

    /// For a script with the runner. It omits the set-up, which the host script and the runner check.
    ///
    /// @param confirmation the option or variable with which the administrator confirms a watchdog
    public static List<String> checked(Topology topology, String confirmation) {
        List<Node> nodes = RemoteWatchdogs.of(Facts.of(topology));
        if (nodes.isEmpty()) {
            return List.of();
        }
        return List.of("The script verifies new watchdog fencing of %s over ssh, or else needs your confirmation (%s)."
                .formatted(names(nodes), confirmation), RISK);
    }

    private static boolean affects(List<ElementId> selected, Facts facts, Node node) {
        return selected.contains(node.element())
                || facts.fencing().levels(node.name()).stream().anyMatch(level -> selected.contains(level.id()))
                || facts.fencing().device(Fencing.WATCHDOG).filter(device -> selected.contains(device.primitive().id())).isPresent()
                || facts.topology().named(RemoteNodeEntry.class, node.name()).filter(entry -> selected.contains(entry.id())).isPresent();
    }

    private static String names(List<Node> nodes) {
        return Ranges.of(nodes.stream().map(Node::name).toList()).replaceAll("[\\p{C}\\v]", "?");
    }
}
