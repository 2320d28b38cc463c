package org.quorate.export.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.cib.XmlElement;
import org.quorate.export.cib.SettingConflicts;
import org.quorate.export.cib.XPaths;
import org.quorate.export.pcs.ScriptSnippet;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.OptionHistory;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Stops the play before the role harms a cluster that is in use. The role replaces the whole CIB, and unsets the watchdog timeout.
///
/// @param cib  of the design
/// @param rest the steps that the role does not carry out
record ClusterInUse(Topology topology, XmlElement cib, List<Part> rest) {

    Map<String, Object> taskBeforeRole() {
        List<String> script = new ArrayList<>(List.of(ScriptSnippet.read("ansible/cluster-in-use.bash")));
        script.add(call("keep_settings", SettingConflicts.ofReplacedConfiguration(cib)));
        String hasWatchdogTimeout = "crm_config/*/nvpair[%s][not(@value=\"0\" or @value=\"0s\")]"
                .formatted(XPaths.isOneOf("name", OptionHistory.spellings(WatchdogTimeout.PROPERTY)));
        script.add(requireNoServices("the role would disable watchdog fencing", List.of(hasWatchdogTimeout)));
        if (WatchdogTimeout.isEnabled(topology.cluster())) {
            script.add(requireNoServices("the playbook would stop them until watchdog fencing is enabled", List.of("resources/*")));
        }
        List<String> added = XPaths.areAmong("id", addedAfterRole()).stream().map(isAdded -> "*[" + isAdded + "]").toList();
        if (!added.isEmpty()) {
            script.add(requireNoServices("the role would remove resources or constraints until a later task adds them again", added));
        }
        return ShellTask.query("Check that the role would not harm a cluster in use", script, "cluster_in_use", "check_mode", false);
    }

    private List<String> addedAfterRole() {
        return rest.stream().flatMap(part -> part.steps().stream()).filter(step -> !step.addsGuest()).flatMap(step -> step.from().stream())
                .distinct().flatMap(id -> topology.find(id).stream())
                .filter(element -> element instanceof Resource || element instanceof Constraint).map(Element::name).toList();
    }

    private static String requireNoServices(String reason, List<String> paths) {
        return call("require_no_services " + ShellQuoting.word(reason), paths);
    }

    private static String call(String command, List<String> paths) {
        List<String> lines = new ArrayList<>(List.of(command));
        paths.forEach(path -> lines.add(ShellQuoting.word(path)));
        return String.join(" \\\n    ", lines);
    }
}
