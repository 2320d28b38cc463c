package org.quorate.export.pcs;

import static org.quorate.export.pcs.CorosyncChange.JOIN;
import static org.quorate.export.pcs.CorosyncChange.LIVE;
import static org.quorate.export.pcs.CorosyncChange.STOPPED;
import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.List;
import java.util.Map;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;

/// Writes the functions `corosync` and `outage` of a change script.
record CorosyncText(CorosyncChange change, ScriptText text, Spelling spelling) {
    static final Map<String, String> PURPOSES = Map.of(LIVE, "changes corosync.conf while the cluster runs",
            STOPPED, "stops the cluster on all nodes, changes corosync.conf, and starts it again",
            JOIN, "configures fencing, then adds and starts the new nodes; a rule keeps resources off them until the push");

    /// For the header, below the list of functions.
    void writeNotices() {
        if (!change.joining().isEmpty()) {
            text.lines("#\n#   " + FormingText.DEFAULT_CLUSTER_NOTICE);
        }
    }

    void write() {
        function(LIVE, change.commandsOf(LIVE).stream().map(Command::words).toList());
        outage(change.commandsOf(STOPPED));
    }

    private void function(String name, List<List<String>> commands) {
        if (!commands.isEmpty()) {
            text.lines("\n" + name + "() {");
            refuseValuesByHand();
            ifStopped("Not finished. The commands before the failed one have taken effect.");
            commands.forEach(words -> text.inside(spelling.command("pcs", Spelling.guarded(words))));
            text.line("}");
        }
    }

    private void ifStopped(String message) {
        text.line(INDENTATION + "if_stopped " + ShellQuoting.word(message));
    }

    private void refuseValuesByHand() {
        change.options().forEach((name, values) -> text.inside(spelling.command("untouched " + name, List.copyOf(values))));
    }

    private void outage(List<Command> commands) {
        if (!commands.isEmpty()) {
            text.lines("\n" + STOPPED + "() {");
            refuseValuesByHand();
            boolean staysInMaintenance = change.staysInMaintenance();
            String endMaintenance = "pcs property set maintenance-mode=";
            String restart = "Not finished. To start the cluster again, run:  " + change.start().allNodes();
            ifStopped(restart + (staysInMaintenance ? "" : "; " + endMaintenance));
            if (!staysInMaintenance) {
                text.line(INDENTATION + "local found=; if is_in_maintenance; then found=yes; fi");
                text.line(INDENTATION + "if [[ $found ]]; then if_stopped " + ShellQuoting.word(restart) + "; fi");
            }
            text.inside(List.of("pcs property set maintenance-mode=true", "pcs cluster stop --all"));
            commands.forEach(command -> text.inside(spelling.command("pcs", Spelling.guarded(command.words()))));
            text.line(INDENTATION + change.start().allNodes());
            if (!staysInMaintenance) {
                text.line(INDENTATION + "if [[ $found ]]; then echo 'The cluster stays in maintenance mode, as before.'; return; fi");
                text.line(INDENTATION + endMaintenance);
            }
            text.line("}");
        }
    }
}
