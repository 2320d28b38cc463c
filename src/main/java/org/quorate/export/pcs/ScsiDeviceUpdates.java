package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.export.change.Differences;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.simulate.Status;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.ReportedStatus;

/// Finds the fence devices whose disks the script changes with `pcs stonith update-scsi-devices`, because a push would restart services.
/// New disks are added before the push and old ones are removed after it, so that every disk in use is fenced.
///
/// Source: pcs 0.11.5, lib/commands/stonith.py and lib/cib/resource/stonith.py
public final class ScsiDeviceUpdates {

    public static final ScsiDeviceUpdates NONE = new ScsiDeviceUpdates(List.of(), Optional.empty());

    static final String ADD = "add_disks";
    static final String REMOVE = "drop_disks";
    private static final String PARAMETER = "devices";

    private record Update(String device, List<String> before, List<String> after) {

        List<String> duringPush() {
            Set<String> all = new TreeSet<>(before);
            all.addAll(after);
            return List.copyOf(all);
        }

        /// Returns the list that a function sets; empty if it has nothing to do for this device.
        Optional<List<String>> setBy(String function) {
            return function.equals(ADD) ? Optional.of(duringPush()).filter(_ -> !before.containsAll(after))
                    : Optional.of(after).filter(_ -> !after.containsAll(before));
        }
    }

    private final List<Update> updates;
    private final Optional<ScsiUpdateSupport> support;

    private ScsiDeviceUpdates(List<Update> updates, Optional<ScsiUpdateSupport> support) {
        this.updates = updates;
        this.support = support;
    }

    /// @param status of the cluster that has the earlier design
    public static ScsiDeviceUpdates between(Topology before, Topology after, Optional<Observed> status) {
        String installed = ClusterSoftware.of(before).pcs();
        String designed = ClusterSoftware.of(after).pcs();
        // A cluster's files show only the series of pcs.
        String pcs = designed.startsWith(installed + ".") ? designed : installed;
        Optional<ScsiUpdateSupport> support = ScsiUpdateSupport.of(ClusterSoftware.of(before), pcs);
        if (support.isEmpty()) {
            return NONE;
        }
        Facts facts = Facts.of(before);
        List<Update> updates = new ArrayList<>();
        for (Primitive old : before.fenceDevices().toList()) {
            after.named(Primitive.class, old.name()).flatMap(now -> update(old, now, after))
                    .filter(_ -> canUpdate(old, facts) && runs(old, facts, status)).ifPresent(updates::add);
        }
        return new ScsiDeviceUpdates(updates, support);
    }

    /// Returns empty if anything but the set of disks changes. pcs sorts the list, so another order would remain as a difference.
    private static Optional<Update> update(Primitive old, Primitive now, Topology after) {
        Update update = new Update(old.name(), disks(old), disks(now));
        boolean isSorted = update.after().equals(update.after().stream().distinct().sorted().toList());
        boolean hasOtherDisks = !Set.copyOf(update.before()).equals(Set.copyOf(update.after()));
        if (update.before().isEmpty() || update.after().isEmpty() || !isSorted || !hasOtherDisks) {
            return Optional.empty();
        }
        Design wanted = Design.of(after);
        Design otherwiseOld = wanted.withTopology(after.withElements(after.elements().without(List.of(now.id()))
                .with(List.of(Components.with(withDisks(old, update.after()), "id", now.id())))));
        return Optional.of(update).filter(_ -> Differences.between(otherwiseOld, wanted).isEmpty());
    }

    /// pcs reads the device's own first set, rewrites one history, and unfences only cluster nodes.
    private static boolean canUpdate(Primitive device, Facts facts) {
        boolean isPlain = device.instanceAttributes().size() == 1 && device.instanceAttributes().getFirst().rule().isEmpty()
                && device.instanceAttributes().getFirst().reference().isEmpty() && facts.topology().templateOf(device).isEmpty()
                && facts.resources().cloneOf(device.name()).isEmpty();
        Set<String> targets = facts.fencing().device(device.name()).map(FenceDevice::targets).orElse(Set.of());
        return isPlain && facts.agent(device).is(AgentTrait.RESERVATION) && device.meta("provides").equals(Optional.of("unfencing"))
                && facts.remotes().stream().noneMatch(remote -> targets.contains(remote.node().name()));
    }

    private static boolean runs(Primitive device, Facts facts, Optional<Observed> status) {
        Assignment places = status.orElse(null) instanceof Status reported ? ReportedStatus.of(facts, reported.cib()).present()
                : FreshStart.unblocked(facts).startup().assignment();
        return Optional.ofNullable(places.place(device.name())).filter(Placed::runs).isPresent();
    }

    private static List<String> disks(Primitive device) {
        return device.parameter(PARAMETER).filter(text -> text.matches("/[^,\\s]*(,/[^,\\s]*)*")).map(text -> List.of(text.split(",")))
                .orElse(List.of());
    }

    private static Primitive withDisks(Primitive device, List<String> disks) {
        return device.withInstanceAttributes(
                NvSet.with(device.instanceAttributes(), PARAMETER, Optional.of(Value.of(String.join(",", disks)))));
    }

    public boolean isEmpty() {
        return updates.isEmpty();
    }

    /// Gives either design the disks that its devices have while the CIB is pushed.
    public Topology duringPush(Topology side) {
        List<Primitive> devices = new ArrayList<>();
        for (Update update : updates) {
            side.named(Primitive.class, update.device()).map(device -> withDisks(device, update.duringPush())).ifPresent(devices::add);
        }
        return devices.isEmpty() ? side : side.withElements(side.elements().with(devices));
    }

    Design duringPush(Design side) {
        return isEmpty() ? side : side.withTopology(duringPush(side.topology()));
    }

    boolean needs(String function) {
        return updates.stream().anyMatch(update -> update.setBy(function).isPresent());
    }

    /// Writes the functions of the script. With other versions, pcs would restart services without a warning.
    void write(ScriptText text, Spelling spelling) {
        for (String function : Stream.of(ADD, REMOVE).filter(this::needs).toList()) {
            ScsiUpdateSupport versions = support.orElseThrow();
            text.function(function, () -> {
                text.inside(List.of("require_versions %s %s".formatted(versions.pacemaker(), versions.oldestPcs()),
                        "if_stopped 'Not finished. Fix the cause, and run %s again.'".formatted(function)));
                for (Update update : updates) {
                    update.setBy(function).ifPresent(disks -> text.inside(spelling.command("pcs",
                            Stream.concat(Stream.of("stonith", "update-scsi-devices", update.device(), "set"), disks.stream()).toList())));
                }
            });
        }
    }
}
