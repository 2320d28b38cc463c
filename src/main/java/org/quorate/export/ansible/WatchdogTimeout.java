package org.quorate.export.ansible;

import static org.quorate.export.ansible.AnsibleText.map;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.values.Durations;
import org.quorate.export.ansible.AnsibleText.Expression;
import org.quorate.export.pcs.ScriptSnippet;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.OptionHistory;

/// Lets no service run without watchdog fencing. The role unsets the timeout early in each run, and never sets it again.
/// So the role's CIB stops all resources, and the task that sets the timeout ends that in the same step.
///
/// Source: tasks/shell_pcs/sbd.yml of linux-system-roles/ha_cluster 1.32.1
final class WatchdogTimeout {
    static final String PROPERTY = "stonith-watchdog-timeout";
    private static final String STOP_ALL = "stop-all-resources";
    private static final String FUNCTIONS = "ansible/watchdog-timeout.bash";

    private WatchdogTimeout() {
    }

    static boolean isSetBy(Step step) {
        return addsProperties(step) && step instanceof Step.Insert insert
                && OptionHistory.spellings(PROPERTY).stream().anyMatch(name -> insert.xml().contains("name=\"" + name + "\""));
    }

    static boolean addsProperties(Step step) {
        return step instanceof Step.Insert insert && insert.section().equals("crm_config");
    }

    static boolean isEnabled(Cluster cluster) {
        return value(cluster).filter(value -> !Durations.timeout(value).equals(Optional.of(0L))).isPresent();
    }

    private static Optional<String> value(Cluster cluster) {
        return OptionHistory.spellings(PROPERTY).stream().flatMap(name -> cluster.property(name).stream()).findFirst();
    }

    /// Returns the properties that the cluster has until the timeout is set.
    static Map<String, String> temporaryProperties(Cluster cluster) {
        boolean isStopped = cluster.property(STOP_ALL).filter(CibBoolean::isTrue).isPresent();
        return isEnabled(cluster) && !isStopped ? Map.of(STOP_ALL, "true") : Map.of();
    }

    /// Returns the commands that give these properties the values of the design, in work.xml.
    static List<String> release(Cluster cluster) {
        return temporaryProperties(cluster).keySet().stream()
                .map(name -> "CIB_file=work.xml crm_attribute --type crm_config --name %s %s".formatted(name,
                        cluster.property(name).map(value -> "--update=" + ShellQuoting.word(value)).orElse("--delete")))
                .toList();
    }

    static Map<String, Object> taskBeforeRole() {
        return ShellTask.query("Note the watchdog timeout, which the role unsets",
                List.of(ScriptSnippet.read(FUNCTIONS), "print_timeouts " + ShellQuoting.words(OptionHistory.spellings(PROPERTY))),
                "earlier_watchdog_timeouts", "check_mode", false);
    }

    /// A cluster that had no timeout gets none, because Pacemaker exits if it has one while sbd is not running.
    static List<Object> tasksAfterFailure(Cluster cluster) {
        long millis = value(cluster).flatMap(Durations::millis).orElse(0L);
        Map<String, Object> restore = ShellTask.of("Restore the watchdog timeout",
                List.of(ScriptSnippet.read(FUNCTIONS), "restore_timeouts " + Math.ceilDiv(millis, 1000)),
                "when", "ha_cluster_sbd_enabled | d(false) | bool", "throttle", 1,
                "environment", map("EARLIER_TIMEOUTS", new Expression("earlier_watchdog_timeouts.stdout")));
        return List.of(restore, map("name", "Stop after the failure of the role", "ansible.builtin.fail",
                map("msg", "The role has failed. Correct the error above, and run the playbook again.")));
    }
}
