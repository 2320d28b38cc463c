package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.SecretParameters;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.command.ShellQuoting;

/// The manual steps before, during and after one stop of the cluster.
record StopSteps(ClusterStop stop, CorosyncChange change) {

    static final String CLEAR_TIE_BREAKER = "pcs quorum update auto_tie_breaker=";

    /// The steps that precede the function that stops the cluster, or that stop it.
    List<ManualStep> stopping() {
        List<ManualStep> steps = new ArrayList<>();
        rename().ifPresent(rename -> steps.addAll(rename.beforeStop()));
        if (changesSbdFirst()) {
            steps.addAll(sbdCommands());
        }
        if (stop.function().isEmpty()) {
            steps.add(ManualStep.before("Stop the cluster on all nodes: pcs cluster stop --all").cautioning("The whole cluster stops."));
        }
        return procedure().including(steps);
    }

    /// The work in the stopped cluster, its start, and what follows from both.
    List<ManualStep> starting() {
        if (!stop.isManual()) {
            return List.of();
        }
        List<ManualStep> steps = new ArrayList<>();
        for (Command edit : stop.edits()) {
            steps.add(ManualStep.before(editing(edit)));
            if (edit.renamesCluster()) {
                change.deviceAfterRename().ifPresent(words -> steps.add(ManualStep
                        .before("Add the quorum device, whose certificates contain the new name: pcs " + ShellQuoting.words(words))));
            }
        }
        NodeNumbering.movingAttributes(stop.edits()).ifPresent(steps::add);
        if (!changesSbdFirst()) {
            steps.addAll(sbdCommands());
        }
        if (stop.sbd().isPresent() && change.leavesTieBreakerBehind()) {
            steps.add(ManualStep.before("Remove the option that only watchdog-only SBD needed: " + CLEAR_TIE_BREAKER));
        }
        stop.sbd().ifPresent(sbd -> steps.addAll(sbd.onRemoteNodes()));
        steps.add(ManualStep.before("Start the cluster: " + change.start().allNodes()));
        stop.sbd().flatMap(SbdChange::restoreWait).ifPresent(steps::add);
        rename().ifPresent(rename -> steps.addAll(rename.afterStart()));
        return procedure().including(steps);
    }

    /// A stop that only SBD needs is a part of that procedure.
    private Procedure procedure() {
        return stop.sbd().filter(_ -> stop.reasons().size() == 1).map(SbdChange::procedure)
                .orElseGet(() -> new Procedure(Procedure.Kind.CLUSTER_STOP, "Change the settings that need a restart"));
    }

    /// Where pcs allows it, it checks the watchdogs and disks while the services still run.
    private boolean changesSbdFirst() {
        return stop.function().isEmpty() && stop.edits().isEmpty() && stop.sbd().filter(sbd -> !sbd.needsStoppedCluster()).isPresent();
    }

    private List<ManualStep> sbdCommands() {
        boolean precedesJoin = stop.position() == ClusterStop.Position.BEFORE_JOIN && !change.joinsStopped();
        List<String> absent = precedesJoin ? List.copyOf(change.joining().keySet()) : List.of();
        return stop.sbd().map(sbd -> sbd.commands(absent)).orElse(List.of());
    }

    private Optional<RenameSteps> rename() {
        return change.rename().filter(_ -> stop.edits().stream().anyMatch(Command::renamesCluster));
    }

    private static String editing(Command command) {
        String[] pair = command.words().getFirst().split("=", 2);
        String edit;
        if (pair[1].isEmpty()) {
            edit = "remove " + pair[0];
        } else if (SecretParameters.isSecret(pair[0], pair[1])) {
            edit = "set %s to the design's value".formatted(pair[0]);
        } else {
            edit = "set %s to %s (now %s)".formatted(pair[0], pair[1], command.now());
        }
        return "In corosync.conf on every node, " + edit + ".";
    }
}
