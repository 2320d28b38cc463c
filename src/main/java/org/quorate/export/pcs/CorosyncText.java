package org.quorate.export.pcs;

import static org.quorate.export.pcs.CorosyncChange.JOIN;
import static org.quorate.export.pcs.CorosyncChange.LIVE;
import static org.quorate.export.pcs.CorosyncChange.STOPPED;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.model.QuorumDevice;

/// Writes the functions `corosync` and `outage` of a change script, and what they share with `join`.
///
/// The pcs commands of each stand in a function of their own, so that the runner can rehearse them before the first change.
record CorosyncText(CorosyncChange change, ScriptText text, Spelling spelling) {
    static final Map<String, String> PURPOSES = Map.of(LIVE, "changes corosync.conf while the cluster runs",
            STOPPED, "stops the cluster on all nodes, changes corosync.conf, and starts it again",
            JOIN, "configures fencing, then adds and starts the new nodes; a rule keeps resources off them until the push");

    static final String WHY_FORCED = "pcs needs --force, because it cannot read the CIB of a stopped cluster.";
    private static final String QNETD_PORT = "5403";

    /// For the header, before the list of functions.
    void writeNotices() {
        if (change.joinsStopped()) {
            text.paragraph(List.of("join stops the cluster on all nodes, because watchdog-only SBD needs auto_tie_breaker for an even "
                    + "number of nodes."));
        }
        text.list("Prepare the hosts first:", preparation());
        if (change.leavesTieBreakerBehind() && !change.joinsStopped()) {
            text.paragraph(List.of("pcs leaves auto_tie_breaker in corosync.conf, although an odd number of nodes does not need it.",
                    "When the cluster is next stopped, run:  pcs quorum update auto_tie_breaker="));
        }
    }

    private List<String> preparation() {
        List<String> steps = new ArrayList<>();
        List<String> hosts = new ArrayList<>(change.joining().keySet());
        boolean addsDevice = change.addsDevice(LIVE) || change.addsDevice(STOPPED);
        if (!hosts.isEmpty()) {
            String packages = "pacemaker, corosync, pcs" + (change.sbd().isPresent() ? ", sbd" : "")
                    + (change.device().isPresent() ? ", corosync-qdevice" : "");
            steps.add("On %s, install %s and the agents. Start pcsd, and open the cluster's ports."
                    .formatted(String.join(", ", hosts), packages));
            steps.add(FormingText.DEFAULT_CLUSTER_NOTICE);
        }
        if (addsDevice) {
            steps.add("On every cluster node, install corosync-qdevice.");
            steps.add("On %s, install corosync-qnetd and pcs. Start pcsd, and open the TCP ports 2224 and %s."
                    .formatted(qnetdHost().orElseThrow(), qnetdPort()));
            steps.add("Unless qnetd already runs there, run:  pcs qdevice setup model net --enable --start");
        }
        if (addsDevice || !hosts.isEmpty()) {
            qnetdHost().ifPresent(hosts::add);
            steps.add("On %s, set the password of hacluster. The script reads it from HACLUSTER_PASSWORD, or asks for it."
                    .formatted(String.join(", ", hosts)));
            steps.add("The host script checks the hosts:  quorate export DESIGN --format hosts");
        }
        return steps;
    }

    private Optional<String> qnetdHost() {
        return change.device().flatMap(QuorumDevice::host);
    }

    private String qnetdPort() {
        return change.device().map(device -> device.net().get("port")).orElse(QNETD_PORT);
    }

    void write() {
        if (!change.commandsOf(LIVE).isEmpty()) {
            begin(LIVE);
            vacate(LIVE);
            ifStopped("Not finished. The commands before the last one have taken effect, and the last one may have in part. "
                    + "To finish, create the script again from the cluster's files.");
            text.inside(List.of(commandsOf(LIVE)));
            text.line("}");
        }
        if (!change.commandsOf(STOPPED).isEmpty()) {
            begin(STOPPED);
            vacate(STOPPED);
            text.inside(List.of("forget_departed_before_outage"));
            whileStopped(STOPPED);
            text.line("}");
        }
    }

    /// The name of the function that has the pcs commands of another.
    static String commandsOf(String function) {
        return function + "_commands";
    }

    /// Writes the commands of a function, and the function itself up to its first change.
    private void begin(String function) {
        text.function(commandsOf(function), () -> change.commandsOf(function).forEach(this::write));
        text.lines("\n" + function + "() {");
        change.options().forEach((name, values) -> text.inside(spelling.command("untouched " + name, List.copyOf(values))));
        checks(function, change.addsDevice(function), function.equals(STOPPED));
    }

    private void write(Command command) {
        boolean isForced = !command.live() && command.calls("cluster", "link", "add");
        if (isForced) {
            text.line(INDENTATION + "# " + WHY_FORCED);
        }
        List<String> lines = new ArrayList<>(spelling.command("pcs", command.words(), isForced ? List.of("--force") : List.of()));
        if (command.live() && !leaving(command).isEmpty()) {
            lines.add(lines.removeLast() + " || resume_removal " + ShellQuoting.words(leaving(command)));
        }
        text.inside(lines);
    }

    /// @param needsQnetd whether pcs fetches certificates from the qnetd host
    /// @param isStopped  whether the commands meet a stopped cluster
    void checks(String function, boolean needsQnetd, boolean isStopped) {
        text.inside(List.of("require_cluster_nodes"));
        qnetdHost().filter(_ -> needsQnetd).ifPresent(host -> text.inside(spelling.command("require_qnetd", List.of(host, qnetdPort()))));
        text.inside(List.of("rehearse %s %s".formatted(commandsOf(function), isStopped ? "stopped" : "running")));
        if (isStopped && !change.staysInMaintenance()) {
            text.line(INDENTATION + "local found=; if is_in_maintenance; then found=yes; fi");
        }
    }

    /// Moves the resources off the nodes that a function removes. Otherwise they could later run twice.
    private void vacate(String function) {
        List<String> nodes = change.commandsOf(function).stream().flatMap(command -> leaving(command).stream()).toList();
        if (!nodes.isEmpty()) {
            text.inside(List.of("vacate " + ShellQuoting.words(nodes)));
        }
    }

    private static List<String> leaving(Command command) {
        return command.calls("cluster", "node", "remove") ? command.words().subList(3, command.words().size()) : List.of();
    }

    void ifStopped(String message) {
        text.line(INDENTATION + "if_stopped " + ShellQuoting.word(message));
    }

    /// Runs the commands of a function in a stopped cluster. Maintenance mode keeps the resources running.
    void whileStopped(String function) {
        String endMaintenance = "pcs property set maintenance-mode=";
        String restart = "Not finished. To start the cluster again, run:  " + change.start().allNodes();
        ifStopped(restart + (change.staysInMaintenance() ? "" : "; " + endMaintenance));
        if (!change.staysInMaintenance()) {
            text.line(INDENTATION + "if [[ $found ]]; then if_stopped " + ShellQuoting.word(restart) + "; fi");
        }
        text.inside(List.of("pcs property set maintenance-mode=true", "pcs cluster stop --all", commandsOf(function),
                change.start().allNodes()));
        if (!change.staysInMaintenance()) {
            text.line(INDENTATION + "if [[ $found ]]; then echo 'The cluster stays in maintenance mode, as before.'; else "
                    + endMaintenance + "; fi");
        }
    }
}
