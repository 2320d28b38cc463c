package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.nodes.Node;
import org.quorate.export.change.SbdValues;
import org.quorate.export.change.SettingProcedure;
import org.quorate.export.change.SettingProcedure.Method;
import org.quorate.export.change.ValueChange;
import org.quorate.export.pcs.command.PcsPlan.Watchdogs;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Sbd;

/// The commands that enable, change or disable SBD. Each takes effect when the cluster next starts.
///
/// Source: pcs 0.11.5 lib/commands/sbd.py (`enable_sbd`, `disable_sbd`), lib/sbd.py (`validate_stonith_watchdog_timeout`)
///
/// @param setup of the later design; empty if that has no SBD
record SbdChange(Facts before, Facts after, List<ValueChange> values, Optional<Watchdogs> setup) {

    private static final String FILE = "/etc/sysconfig/sbd (Debian: /etc/default/sbd)";

    /// Returns empty if SBD stays as it is.
    static Optional<SbdChange> between(Facts before, Facts after, Optional<Watchdogs> setup) {
        List<ValueChange> values = SbdValues.between(before.topology(), after.topology());
        return values.isEmpty() ? Optional.empty() : Optional.of(new SbdChange(before, after, values, setup));
    }

    Procedure procedure() {
        return new SbdPreparation(before, after).procedure();
    }

    boolean isRemoval() {
        return after.topology().cluster().sbd().isEmpty();
    }

    String reason() {
        return isRemoval() ? "the change disables SBD"
                : before.topology().cluster().sbd().isEmpty() ? "the change enables SBD" : "the SBD settings change";
    }

    /// sbd takes no disk without a header. Where the earlier disks are not known, any may be in use.
    List<ManualStep> newDisks() {
        return diskCommands(false, "If %s has no SBD header, create one. This overwrites the disk: pcs %s").stream()
                .map(step -> step.cautioning("Each new SBD disk is overwritten.")).toList();
    }

    /// New nodes need the disks for their fencing. Watchdog-only SBD follows them, because pcs would restrict their number.
    boolean precedesJoin() {
        return !isRemoval() && !after.sbd().isWithoutDisks();
    }

    boolean needsStoppedCluster() {
        return changesHeader() || TieBreakerState.isSetByEnablingSbd(before, after);
    }

    /// Whether a header is overwritten, which no running sbd may see.
    private boolean changesHeader() {
        return values.stream().anyMatch(value -> value.key().section().equals(SbdValues.HEADER));
    }

    /// @param absent the nodes of the later design that are not yet cluster nodes at that time
    List<ManualStep> commands(List<String> absent) {
        if (isRemoval()) {
            return List.of(ManualStep.before("Disable SBD: pcs stonith sbd disable"));
        }
        List<ManualStep> steps = new ArrayList<>();
        if (changesHeader()) {
            SbdPreparation.add(steps, remotes(before), "On %s, stop pacemaker_remote, so that no sbd uses the disks.");
            steps.addAll(diskCommands(true, "Write the new timeouts into the header of %s: pcs %s"));
        }
        List<String> enable = setup.map(Watchdogs::enable).orElse(List.of("stonith", "sbd", "enable")).stream()
                .filter(word -> absent.stream().noneMatch(node -> word.endsWith("@" + node))).toList();
        String purpose = before.topology().cluster().sbd().isEmpty() ? "Enable SBD" : "Change the SBD settings";
        if (TieBreakerState.isSetByEnablingSbd(before, after)) {
            purpose += ". pcs also turns on auto_tie_breaker, because the number of nodes is even";
        }
        steps.add(ManualStep.before(purpose + ": pcs " + ShellQuoting.words(enable)));
        // pcs writes the whole file, so this includes the options that do not change.
        List<String> edits = new ArrayList<>();
        after.topology().cluster().sbd().map(Sbd::options).orElse(Map.of()).forEach((name, value) -> {
            if (SettingProcedure.of(SettingProcedure.SBD + name).method() == Method.EDIT && !value.equals(SbdDefaults.OPTIONS.get(name))) {
                edits.add(name + "=" + ShellQuoting.word(value));
            }
        });
        if (!edits.isEmpty()) {
            steps.add(ManualStep.before("In %s on every cluster node, set what pcs cannot: %s".formatted(FILE, String.join(" ", edits))));
        }
        return steps;
    }

    /// The work on remote nodes while the cluster is stopped. sbd_remote starts and stops with pacemaker_remote.
    List<ManualStep> onRemoteNodes() {
        List<Node> earlier = remotes(before);
        List<Node> later = remotes(after).stream().filter(node -> before.nodes().find(node.name()).isPresent()).toList();
        List<String> names = later.stream().map(Node::name).toList();
        List<ManualStep> steps = new ArrayList<>();
        SbdPreparation.add(steps, later, "On %s, put the new settings into " + FILE + ", and restart pacemaker_remote.");
        SbdPreparation.add(steps, earlier.stream().filter(node -> !names.contains(node.name())).toList(),
                "On %s, disable sbd_remote, and restart pacemaker_remote.");
        return steps;
    }

    /// `pcs stonith sbd enable` removes the property. A new one is left to the push, which checks the remote nodes first.
    Optional<ManualStep> restoreWait() {
        SbdFacts sbd = after.sbd();
        Optional<String> wait = sbd.wanted().filter(value -> sbd.waits() && !value.isBlank());
        if (isRemoval() || wait.isEmpty() || !before.sbd().waits()) {
            return Optional.empty();
        }
        boolean needsForce = !sbd.isWithoutDisks() || !wait.get().matches("\\d+");
        return Optional.of(ManualStep.before("Restore the property that pcs has removed, because watchdog fencing is off without it: "
                + "pcs property set " + ShellQuoting.word(sbd.option() + "=" + wait.get()) + (needsForce ? " --force" : "")));
    }

    private List<ManualStep> diskCommands(boolean areInUse, String form) {
        List<ManualStep> steps = new ArrayList<>();
        setup.map(Watchdogs::disks).orElse(Map.of()).forEach((disk, words) -> {
            if (SbdPreparation.disks(before).contains(disk) == areInUse) {
                steps.add(ManualStep.before(form.formatted(disk, ShellQuoting.words(words))));
            }
        });
        return steps;
    }

    private static List<Node> remotes(Facts facts) {
        return facts.nodes().of(Node.Kind.REMOTE).filter(node -> SbdPreparation.runsSbd(facts, node)).toList();
    }
}
