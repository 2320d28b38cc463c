package org.quorate.export.pcs;

import static org.quorate.export.pcs.CorosyncChange.JOIN;
import static org.quorate.export.pcs.CorosyncChange.LIVE;
import static org.quorate.export.pcs.CorosyncChange.STOPPED;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.model.QuorumDevice;

/// Writes the functions `corosync` and `outage` of a change script, and what they share with `join`.
///
/// The pcs commands of each stand in a function of their own, so that the runner can rehearse them before the first change.
record CorosyncText(CorosyncChange change, ScriptText text, Spelling spelling) {
    static final String WHY_FORCED = "pcs needs --force, because it cannot read the CIB of a stopped cluster.";

    /// @param afterRemoval the commands that delete the fencing of nodes that leave after the push
    void write(List<Part> afterRemoval) {
        if (!afterRemoval.isEmpty()) {
            text.function("after_removal", () -> text.parts(afterRemoval, spelling, INDENTATION));
        }
        if (!change.commandsOf(LIVE).isEmpty()) {
            begin(LIVE);
            forLeavingNodes("vacate", LIVE);
            ifStopped("Not finished. The commands before the last one have taken effect, and the last one may have in part. "
                    + "To finish, create the script again from the cluster's files.");
            text.inside(List.of(commandsOf(LIVE)));
            forLeavingNodes("confirm_removal", LIVE);
            text.inside(afterRemoval.isEmpty() ? List.of() : List.of("remove_unused_fencing"));
            text.line("}");
        }
        if (!change.commandsOf(STOPPED).isEmpty()) {
            begin(STOPPED);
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
        if (change.leavesLast() && function.equals(LIVE)) {
            text.inside(List.of("require_pushed"));
        }
        requireUntouched();
        checks(function, change.addsDevice(function), function.equals(STOPPED));
        if (precedesJoin(function)) {
            checkNewHosts();
        }
    }

    private boolean precedesJoin(String function) {
        return function.equals(LIVE) ? !change.leavesLast() : change.stops().getFirst().position() == ClusterStop.Position.BEFORE_JOIN;
    }

    /// A host that is still a cluster node can only be logged in to.
    private void checkNewHosts() {
        change.joining().forEach((name, addresses) -> {
            text.inside(spelling.command("log_in", List.of(name, "addr=" + addresses.getFirst())));
            if (!change.departure().isTakenOverBy(name)) {
                text.inside(spelling.command("require_new_host", JoinText.nodeWords(name, change)));
            }
        });
    }

    void requireUntouched() {
        change.options().forEach((name, values) -> text.inside(spelling.command("untouched " + name, List.copyOf(values))));
    }

    void write(Command command) {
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
        change.device().flatMap(QuorumDevice::host).filter(_ -> needsQnetd)
                .ifPresent(host -> text.inside(spelling.command("require_qnetd", List.of(host, change.qnetdPort()))));
        if (change.leavesLast() && (function.equals(JOIN) || precedesJoin(function))) {
            text.inside(List.of("require_replaceable " + ShellQuoting.words(change.departure().names())));
        }
        text.inside(List.of("rehearse %s %s".formatted(commandsOf(function), isStopped ? "stopped" : "running")));
        if (isStopped && change.keepsResourcesRunning() && !change.staysInMaintenance()) {
            text.line(INDENTATION + "local found=; if is_in_maintenance; then found=yes; fi");
        }
    }

    /// Calls the runner with the nodes that a function removes, if there are any.
    private void forLeavingNodes(String call, String function) {
        List<String> nodes = change.commandsOf(function).stream().flatMap(command -> leaving(command).stream()).toList();
        if (!nodes.isEmpty()) {
            text.inside(List.of(call + " " + ShellQuoting.words(nodes)));
        }
    }

    private static List<String> leaving(Command command) {
        return command.removesNodes() ? command.words().subList(3, command.words().size()) : List.of();
    }

    void ifStopped(String message) {
        text.line(INDENTATION + "if_stopped " + ShellQuoting.word(message));
    }

    /// Runs the commands of a function in a stopped cluster.
    void whileStopped(String function) {
        forLeavingNodes("vacate", function);
        text.inside(List.of("forget_departed_before_outage"));
        String endMaintenance = "pcs property set maintenance-mode=";
        String restart = "Not finished. To start the cluster again, run:  " + change.start().allNodes();
        if (!change.keepsResourcesRunning()) {
            ifStopped(restart);
            text.inside(List.of("pcs cluster stop --all", commandsOf(function), change.leavesClusterStopped()
                    ? "echo 'The cluster is stopped. Continue with the next numbered step.'" : change.start().allNodes()));
            return;
        }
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
