package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Info;

/// Writes the comment at the top of a change script: the warnings, the numbered steps, and then what needs no action.
///
/// @param secrets the variables that the functions need
record ChangeHeader(ScriptText text, CorosyncChange corosync, List<String> secrets) {

    void writeTitle(Info info, String purpose, ExportOptions options, List<String> unknownImpact) {
        List<String> warnings = new ArrayList<>(options.interruptions());
        warnings.addAll(corosync.warnings());
        warnings.addAll(unknownImpact);
        text.title(warnings, info, purpose);
    }

    void writeSteps(List<ChangeStep> steps) {
        if (steps.isEmpty()) {
            text.lines("#\n#   No commands: this change needs no work on the cluster.");
            return;
        }
        text.paragraph(List.of("Do these steps in order:"));
        String variables = secrets.stream().map(name -> name + "=... ").collect(Collectors.joining());
        int number = 0;
        for (ChangeStep step : steps) {
            String sentence = step.manual().map(ManualStep::text)
                    .orElse("Run as root on a cluster node, always in the same folder:  " + variables + "bash THIS-FILE FUNCTION");
            text.block("#   %d. %s".formatted(++number, ShellQuoting.comment(sentence)),
                    step.manual().flatMap(ManualStep::element).map(element -> new Origin(1, 1, List.of(element))).stream().toList());
            step.functions().forEach(function -> text.line("#        %-9s %s".formatted(function, purpose(function))));
        }
    }

    void writeSettings(List<OperatorSetting> ended, List<OperatorSetting> kept) {
        text.list("This change ends these settings of operators:", ended.stream().map(OperatorSetting::description).toList());
        text.list("These settings of operators are kept:", kept.stream().map(OperatorSetting::line).toList());
    }

    private String purpose(String function) {
        String stopping = corosync.keepsResourcesRunning() ? "stops the cluster in maintenance mode"
                : "stops the cluster and its managed resources";
        String starting = corosync.leavesClusterStopped() ? "leaves it stopped" : "starts it again";
        return switch (function) {
            case CorosyncChange.LIVE -> corosync.leavesLast() ? "removes the old nodes, which the push has emptied, and then their fencing"
                    : "changes corosync.conf while the cluster runs";
            case CorosyncChange.STOPPED -> "%s, changes corosync.conf, and %s".formatted(stopping, starting);
            case CorosyncChange.JOIN -> corosync.joinsStopped()
                    ? "configures fencing, %s, adds the new nodes, and %s".formatted(stopping, starting)
                    : "configures fencing, then adds and starts the new nodes; a rule keeps resources off them until the push";
            case ScsiDeviceUpdates.ADD -> "adds disks to the fence devices without a restart; every node must have these disks";
            case ScsiDeviceUpdates.REMOVE -> "removes disks from the fence devices without a restart";
            case ManualSteps.BUILD ->
                    "shows the plan for the running cluster, or for the CIB file that follows; writes new.xml and changes nothing";
            case ManualSteps.PUSH -> "applies new.xml without asking, so read the plan first";
            default -> "waits for a stable cluster; exits with 1 if the change is unfinished or a service is unexpectedly down";
        };
    }
}
