package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.quorate.agents.SecretParameters;
import org.quorate.analysis.ClusterSoftware;
import org.quorate.analysis.Encryption;
import org.quorate.analysis.Facts;
import org.quorate.analysis.SbdFacts;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.change.Differences;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// The work that a change script leaves to the administrator, in an order that fences nothing.
final class ManualSteps {

    private static final String RESTART = "Stop and start the cluster on all nodes: pcs cluster stop --all; pcs cluster start --all";
    private static final String START_WITH_SBD = "Start the cluster with SBD: pcs cluster start --all";
    private static final String STOP_FOR_TIE_BREAKER =
            "Stop the cluster on all nodes, so that pcs can set auto_tie_breaker in the next step: pcs cluster stop --all";

    private final Facts before;
    private final Facts after;
    private final CorosyncChange corosync;
    private final BooleanSupplier pushes;
    private final List<ManualStep> steps = new ArrayList<>();

    /// @param pushes whether the script changes the CIB
    ManualSteps(Design before, Design after, List<ObjectChange> changes, CorosyncChange corosync, BooleanSupplier pushes,
            List<ManualStep> ofRemoteNodes) {
        this.before = Facts.of(before.topology());
        this.after = Facts.of(after.topology());
        this.corosync = corosync;
        this.pushes = pushes;
        HardwareMatch match = new HardwareMatch(this.before.topology(), this.after.topology());
        AddressSteps addresses = new AddressSteps(this.before, this.after, match);
        HardwareSteps hardware = new HardwareSteps(this.before, this.after, match);
        hardware.report(addresses);
        // Each group needs those before it, so removals take the opposite order.
        List<List<ManualStep>> groups = List.of(hardware.all(), addresses.all(), joiningNodes(), corosyncKey(),
                ofRemoteNodes, sbd(changes), corosyncConf(changes), FenceAddressSteps.between(this.before,
                        this.after, match));
        steps.addAll(at(Moment.BEFORE, groups.stream().flatMap(List::stream).toList()));
        steps.addAll(at(Moment.AFTER, groups.reversed().stream().flatMap(List::stream).toList()));
    }

    private static List<ManualStep> at(Moment moment, List<ManualStep> steps) {
        return steps.stream().filter(step -> step.moment() == moment).distinct().toList();
    }

    /// Writes the steps into the script's header.
    void write(ScriptText text, Moment moment) {
        List<ManualStep> due = at(moment, steps);
        int number = moment == Moment.BEFORE ? 0 : at(Moment.BEFORE, steps).size();
        if (!due.isEmpty()) {
            text.paragraph(List.of(moment == Moment.BEFORE ? "Manual steps before the script:" : "Manual steps after the script:"));
        }
        for (ManualStep step : due) {
            text.block("#   %d. %s".formatted(++number, ShellQuoting.comment(step.text())),
                    step.element().map(element -> new Origin(1, 1, List.of(element))).stream().toList());
        }
    }

    List<ManualStep> all() {
        return List.copyOf(steps);
    }

    /// The same list for the window, the terminal and the report.
    List<LeftOut> asLeftOut() {
        return steps.stream().map(step -> new LeftOut(step.element().filter(this::isElement), step.timedText())).toList();
    }

    private boolean isElement(ElementId id) {
        return before.topology().elements().contains(id) || after.topology().elements().contains(id);
    }

    private List<ManualStep> joiningNodes() {
        return after.topology().all(ClusterNode.class)
                .filter(node -> corosync.joining().containsKey(node.name()) && node.addresses().isEmpty())
                .map(node -> ManualStep.before("In the script's join_commands, add an addr= for each link of %s. Its addresses are unknown."
                        .formatted(node.name())).about(node.id()))
                .toList();
    }

    private List<ManualStep> corosyncKey() {
        if (needsKey(before.topology()) || !needsKey(after.topology())) {
            return List.of();
        }
        String file = after.topology().cluster().corosync().totem().getOrDefault("keyfile", "/etc/corosync/authkey");
        return List.of(ManualStep.before("Check that every node has the same " + file
                + " (corosync-keygen creates one). Corosync now needs a key and does not start without it."));
    }

    /// A design that says nothing about encryption has the default of pcs, which encrypts knet.
    private static boolean needsKey(Topology topology) {
        Encryption encryption = Encryption.of(topology);
        return encryption.isSaid() ? encryption.needsKey() : ClusterSoftware.of(topology).exportedTransport().equals(PcsDefaults.TRANSPORT);
    }

    /// Pacemaker stops where it is to wait for watchdogs and finds no SBD, so SBD comes before the push and goes after it.
    private List<ManualStep> sbd(List<ObjectChange> changes) {
        Optional<ObjectChange> found = changes.stream().filter(Differences::isOfSbd).findFirst();
        if (found.isEmpty()) {
            return List.of();
        }
        ObjectChange change = found.get();
        boolean isRemoved = change.kind() == ObjectChange.Kind.REMOVED;
        List<String> texts = new ArrayList<>();
        if (isRemoved) {
            texts.addAll(List.of("Disable SBD: pcs stonith sbd disable", RESTART));
        } else {
            List<String> enable = corosync.sbd().map(PcsPlan.Watchdogs::enable).orElse(List.of("stonith", "sbd", "enable"));
            texts.addAll(newDisks());
            String enabling = enabling(change) + ": pcs " + ShellQuoting.words(enable);
            texts.addAll(TieBreakerState.isSetByEnablingSbd(before, after) ? List.of(STOP_FOR_TIE_BREAKER, enabling, START_WITH_SBD)
                    : List.of(enabling, RESTART));
            restoreWait().ifPresent(texts::add);
        }
        Moment moment = isRemoved ? Moment.AFTER : Moment.BEFORE;
        return texts.stream().map(text -> new ManualStep(moment, text, Optional.of(change.key().anchor()))).toList();
    }

    private static String enabling(ObjectChange change) {
        return change.kind() == ObjectChange.Kind.ADDED ? "Install sbd and test the watchdog on each cluster node. Enable SBD" : change
                .values().stream()
                .map(value -> "%s: %s -> %s".formatted(value.name(), value.before().orElse("nothing"), value.after().orElse("nothing")))
                .collect(Collectors.joining("; ", "Change the SBD settings (", ")"));
    }

    /// sbd takes no disk without a header. Where the earlier disks are not known, any may be in use.
    private List<String> newDisks() {
        List<String> had = before.sbd().disks().value().orElse(List.of());
        List<String> texts = new ArrayList<>();
        for (Map.Entry<String, List<String>> disk : corosync.sbd().map(PcsPlan.Watchdogs::disks).orElse(Map.of()).entrySet()) {
            if (!had.contains(disk.getKey())) {
                texts.add("If %s has no SBD header, create one. This overwrites the disk: pcs %s".formatted(disk.getKey(),
                        ShellQuoting.words(disk.getValue())));
            }
        }
        return texts;
    }

    /// `pcs stonith sbd enable` removes the property. A new one is left to the push, which checks the remote nodes first.
    ///
    /// Source: pcs 0.11.5 lib/commands/sbd.py (`enable_sbd`), lib/sbd.py (`validate_stonith_watchdog_timeout`)
    private Optional<String> restoreWait() {
        SbdFacts sbd = after.sbd();
        Optional<String> wait = sbd.wanted().filter(value -> sbd.waits() && !value.isBlank());
        if (wait.isEmpty() || !before.sbd().waits()) {
            return Optional.empty();
        }
        boolean needsForce = !sbd.isWithoutDisks() || !wait.get().matches("\\d+");
        return Optional.of("Restore the property that pcs has removed, because watchdog fencing is off without it: pcs property set "
                + ShellQuoting.word(sbd.option() + "=" + wait.get()) + (needsForce ? " --force" : ""));
    }

    /// The values for which pcs has no command. They follow the script's own changes of corosync.conf, which can overwrite them.
    private List<ManualStep> corosyncConf(List<ObjectChange> changes) {
        List<Command> byHand = corosync.commands().stream().filter(Command::byHand).toList();
        if (byHand.isEmpty()) {
            return List.of();
        }
        List<String> functions = corosync.commands().stream().filter(command -> !command.byHand())
                .map(command -> command.live() ? "corosync" : "outage").distinct().toList();
        boolean followsScript = pushes.getAsBoolean()
                ? corosync.order(changes).filter(StopOrder::pushFirst).isPresent()
                : !functions.isEmpty() || !corosync.joining().isEmpty();
        List<String> texts = new ArrayList<>();
        if (!followsScript && !functions.isEmpty()) {
            texts.add("Run only this part of the script now, and the rest after these steps: " + String.join(", then ", functions));
        }
        texts.add("Stop the cluster on all nodes: pcs cluster stop --all");
        byHand.forEach(command -> texts.add(editing(command)));
        texts.add("Start the cluster: pcs cluster start --all");
        Moment moment = followsScript ? Moment.AFTER : Moment.BEFORE;
        return texts.stream().map(text -> new ManualStep(moment, text, Optional.of(ObjectKey.Type.COROSYNC.key().anchor()))).toList();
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
