package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Encryption;
import org.quorate.analysis.Facts;
import org.quorate.analysis.SbdFacts;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// The work that a change script leaves to the administrator.
final class ManualSteps {

    /// What the script does itself.
    ///
    /// @param sbd     the SBD setup of the later design
    /// @param joining the names of the cluster nodes that it adds
    /// @param pushes  whether it changes the CIB
    record Script(Optional<PcsPlan.Watchdogs> sbd, List<Command> corosync, Set<String> joining, boolean pushes) {
    }

    private final Design after;
    private final Script script;
    private final List<LeftOut> byHand = new ArrayList<>();
    private final Map<LeftOut, List<ElementId>> origins = new HashMap<>();

    ManualSteps(Design before, Design after, List<ObjectChange> changes, Script script, List<ManualStep> ofRemoteNodes) {
        this.after = after;
        this.script = script;
        changes.stream().filter(change -> change.part() == ObjectChange.Part.MACHINE_ROOM)
                .forEach(change -> addManual(change.key(), new LeftOut(change.element(), told(change))));
        changes.stream().filter(Differences::isOfSbd)
                .forEach(change -> addManual(change.key(), LeftOut.of(told(change) + ". " + sbd(change, before))));
        script.corosync().stream().filter(Command::byHand).forEach(command -> addManual(ObjectKey.Type.COROSYNC.key(),
                LeftOut.of("corosync.conf: %s (now %s)%s".formatted(String.join(" ", command.words()), command.now(),
                        command.live() ? "" : ", on every node, while the whole cluster is stopped"))));
        if (needsKey(after) && !needsKey(before)) {
            byHand.add(LeftOut.of("Corosync now needs a key and does not start without it. First check that every node "
                    + "has the same %s (corosync-keygen creates one)".formatted(
                            after.topology().cluster().corosync().totem().getOrDefault("keyfile", "/etc/corosync/authkey"))));
        }
        after.topology().all(ClusterNode.class).filter(node -> script.joining().contains(node.name()) && node.addresses().isEmpty())
                .forEach(node -> byHand.add(LeftOut.of(node.id(),
                        "The addresses of " + node.name() + " are unknown. In the join function, add an addr= for each link")));
        for (ManualStep step : ofRemoteNodes) {
            byHand.add(new LeftOut(step.element(), step.text()));
        }
    }

    /// Writes the steps into the script's header.
    void write(ScriptText text) {
        text.paragraph(byHand.isEmpty() ? List.of() : List.of("Manual steps:"));
        byHand.stream().distinct().forEach(step -> text.item(step.message(), origins.getOrDefault(step, List.of())));
    }

    List<LeftOut> asLeftOut() {
        return byHand;
    }

    private void addManual(ObjectKey object, LeftOut step) {
        byHand.add(step);
        origins.put(step, List.of(step.element().orElseGet(object::anchor)));
    }

    private static boolean needsKey(Design design) {
        return Encryption.of(design.topology()).needsKey();
    }

    /// Pacemaker stops where it is to wait for watchdogs and finds no SBD, so the order counts.
    private String sbd(ObjectChange change, Design old) {
        List<String> enable = script.sbd().map(PcsPlan.Watchdogs::enable).orElse(List.of("stonith", "sbd", "enable"));
        String restart = "; then stop and start the cluster on all nodes";
        if (change.kind() == ObjectChange.Kind.REMOVED) {
            return (!script.pushes() ? "Run: " : "After the push: ") + "pcs stonith sbd disable" + restart;
        }
        return (!script.pushes() ? "Run: " : "Before the build: ") + newDisks(old) + "pcs " + ShellQuoting.words(enable) + restart
                + restoreWait(old);
    }

    /// `pcs stonith sbd enable` removes the property. A new one is left to the push, which checks the remote nodes first.
    ///
    /// Source: pcs 0.11.5 lib/commands/sbd.py (`enable_sbd`), lib/sbd.py (`validate_stonith_watchdog_timeout`)
    private String restoreWait(Design old) {
        SbdFacts sbd = Facts.of(after.topology()).sbd();
        Optional<String> wait = sbd.wanted().filter(value -> sbd.waits() && !value.isBlank());
        if (wait.isEmpty() || !Facts.of(old.topology()).sbd().waits()) {
            return "";
        }
        boolean needsForce = !sbd.isWithoutDisks() || !wait.get().matches("\\d+");
        return "; then pcs property set %s%s (pcs removes this property, and watchdog fencing is off without it)"
                .formatted(ShellQuoting.word(sbd.option() + "=" + wait.get()), needsForce ? " --force" : "");
    }

    /// sbd takes no disk without a header. Where the earlier disks are not known, any may be in use.
    private String newDisks(Design old) {
        Optional<List<String>> had = Facts.of(old.topology()).sbd().disks().value();
        return script.sbd().stream().flatMap(sbd -> sbd.disks().entrySet().stream())
                .filter(disk -> had.filter(disks -> disks.contains(disk.getKey())).isEmpty())
                .map(disk -> "if the disk has no SBD header, pcs %s, which overwrites that disk; "
                        .formatted(ShellQuoting.words(disk.getValue())))
                .collect(Collectors.joining());
    }

    private static String told(ObjectChange change) {
        String values = change.kind() != ObjectChange.Kind.CHANGED ? "" : change.values().stream()
                .map(value -> "%s: %s -> %s".formatted(value.name(), value.before().orElse("nothing"), value.after().orElse("nothing")))
                .collect(Collectors.joining("; "));
        return switch (change.kind()) {
            case ADDED -> change.title() + " is new";
            case REMOVED -> change.title() + " is removed";
            case CHANGED -> change.title() + ": " + values;
        };
    }
}
