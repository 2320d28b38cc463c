package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.nodes.Node;
import org.quorate.export.DeploymentStages;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.pcs.ClusterStop.Position;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.OutsideTask;
import org.quorate.model.TaskGroup;

/// Orders the work that a change leaves to the administrator, and the functions of its script, so that no node is fenced.
final class ManualSteps {

    static final String BUILD = "build";
    static final String PUSH = "push";
    static final String VERIFY = "verify";

    private final Facts before;
    private final Facts after;
    private final CorosyncChange corosync;
    private final List<ChangeStep> steps = new ArrayList<>();

    /// @param pushes whether the script changes the CIB
    ManualSteps(Design before, Design after, Optional<Observed> status, CorosyncChange corosync, BooleanSupplier pushes, List<
            ManualStep> ofRemoteNodes) {
        this.before = Facts.of(before.topology());
        this.after = Facts.of(after.topology());
        this.corosync = corosync;
        HardwareMatch match = new HardwareMatch(this.before.topology(), this.after.topology());
        AddressSteps addresses = new AddressSteps(this.before, this.after, match);
        HardwareSteps hardware = new HardwareSteps(this.before, this.after, match);
        hardware.report(addresses);
        List<ManualStep> ofFenceAddresses = FenceAddressSteps.between(this.before, this.after, match);
        // Each group needs those before it, so removals take the opposite order.
        List<List<ManualStep>> groups = List.of(hardware.all(), hardware.outdatedOutlets(), addresses.all(),
                new HostPreparation(before.topology(), after.topology(), corosync).steps(), sbdPreparation(),
                new ManagingSteps(before, after, status).all(), ofRemoteNodes);
        ScsiDeviceUpdates disks = ScsiDeviceUpdates.between(before.topology(), after.topology(), status);

        add(at(Moment.BEFORE, groups));
        Optional<String> whyNodesLeaveFirst = corosync.whyNodesLeaveFirst();
        corosync.downtime(Facts.of(before.topology(), status))
                .map(downtime -> "Plan for downtime: %s %s".formatted(downtime, whyNodesLeaveFirst.orElse("")).strip())
                .or(() -> whyNodesLeaveFirst.map("Plan for less redundancy: "::concat))
                .ifPresent(step -> add(List.of(ManualStep.before(step))));
        run(ScsiDeviceUpdates.ADD, disks.needs(ScsiDeviceUpdates.ADD));
        run(CorosyncChange.LIVE, !corosync.leavesLast() && !corosync.commandsOf(CorosyncChange.LIVE).isEmpty());
        add(corosync.takeovers().stream().map(Departure.Takeover::step).toList());
        stopAt(Position.BEFORE_JOIN);
        run(CorosyncChange.JOIN, !corosync.joining().isEmpty() && !corosync.joinsStopped());
        stopAt(Position.BEFORE_PUSH);
        add(at(Moment.BEFORE, List.of(ofFenceAddresses)));
        if (pushes.getAsBoolean()) {
            run(BUILD, true);
            run(PUSH, true);
        }
        run(ScsiDeviceUpdates.REMOVE, disks.needs(ScsiDeviceUpdates.REMOVE));
        add(at(Moment.AFTER, List.of(ofFenceAddresses)));
        run(CorosyncChange.LIVE, corosync.leavesLast());
        stopAt(Position.AFTER_PUSH);
        add(at(Moment.AFTER, groups.reversed()));
        addTasks(before, after);
        run(VERIFY, !functions().isEmpty());
        if (corosync.contradictsTieBreakerOfPcs()) {
            add(List.of(ManualStep.after("In the design, set the quorum option auto_tie_breaker to 1, as pcs has done in the cluster.")));
        }
        if (corosync.leavesTieBreakerBehind() && corosync.sbd().isEmpty() && (!corosync.joinsStopped() || corosync.leavesLast())) {
            add(List.of(ManualStep.after("When the cluster is next stopped, remove the option that an odd number of nodes does not need: "
                    + StopSteps.CLEAR_TIE_BREAKER)));
        }
    }

    List<ChangeStep> all() {
        return steps;
    }

    /// The functions of the script, in their order.
    List<String> functions() {
        return steps.stream().flatMap(step -> step.functions().stream()).toList();
    }

    /// Returns the manual steps alone. The moment of each is its place among the functions that change the cluster, if there are any.
    List<ManualStep> manual() {
        List<String> all = functions().stream().filter(function -> !function.equals(VERIFY)).toList();
        List<String> pending = new ArrayList<>(all);
        List<ManualStep> manual = new ArrayList<>();
        for (ChangeStep step : steps) {
            pending.removeAll(step.functions());
            Moment moment = pending.equals(all) ? Moment.BEFORE : pending.isEmpty() ? Moment.AFTER : Moment.BETWEEN;
            step.manual().ifPresent(work -> manual.add(all.isEmpty() ? work : work.at(moment)));
        }
        return manual;
    }

    List<LeftOut> asLeftOut(List<ManualStep> manual) {
        return manual.stream().map(step -> new LeftOut(step.element().filter(this::isElement), step.timedText())).toList();
    }

    private boolean isElement(ElementId id) {
        return before.topology().elements().contains(id) || after.topology().elements().contains(id);
    }

    private static List<ManualStep> at(Moment moment, List<List<ManualStep>> groups) {
        return groups.stream().flatMap(List::stream).filter(step -> step.moment() == moment).distinct().toList();
    }

    private void add(List<ManualStep> manual) {
        manual.forEach(step -> steps.add(ChangeStep.of(step)));
    }

    /// Functions that follow each other are one step.
    private void run(String function, boolean isNeeded) {
        if (isNeeded) {
            List<String> earlier = steps.isEmpty() || steps.getLast().manual().isPresent() ? List.of() : steps.removeLast().functions();
            steps.add(new ChangeStep(Optional.empty(), Stream.concat(earlier.stream(), Stream.of(function)).toList()));
        }
    }

    private void stopAt(Position position) {
        for (ClusterStop stop : corosync.stops()) {
            if (stop.position() == position) {
                StopSteps around = new StopSteps(stop, corosync);
                add(around.stopping().stream().map(ManualStep::inStop).toList());
                stop.function().ifPresent(function -> run(function, true));
                add(around.starting().stream().map(ManualStep::inStop).toList());
            }
        }
    }

    private List<ManualStep> sbdPreparation() {
        SbdPreparation preparation = new SbdPreparation(before, after);
        List<ManualStep> work = new ArrayList<>(preparation.steps());
        corosync.sbd().ifPresent(sbd -> work.addAll(sbd.newDisks()));
        // A change of SBD itself restarts these daemons while the cluster is stopped.
        List<Node> restarted = corosync.sbd().isEmpty() ? preparation.convertedRemotes() : List.of();
        for (Node node : restarted) {
            work.add(ManualStep.before(("Restart pacemaker_remote on %s, which starts sbd. Run pcs resource disable %s --wait first, "
                    + "and pcs resource enable %2$s afterwards.").formatted(node.name(), ShellQuoting.word(node.name())))
                    .about(node.element()).cautioning("This interrupts the services on %s.".formatted(SbdPreparation.names(restarted))));
        }
        return work.isEmpty() ? work : preparation.procedure().including(work);
    }

    /// Adds the tasks outside the cluster that only the later design has.
    private void addTasks(Design before, Design after) {
        List<ManualStep> tasks = new ArrayList<>();
        for (TaskGroup group : TaskGroup.added(before.info(), after.info())) {
            if (group.when() == OutsideTask.When.BETWEEN) {
                DeploymentStages.instruction(after.info()).ifPresent(instruction -> tasks.add(ManualStep.before(instruction)));
            }
            for (String text : group.texts()) {
                tasks.add(switch (group.when()) {
                    case BEFORE -> ManualStep.before(text);
                    case BETWEEN -> ManualStep.after(group.title() + ": " + text);
                    case AFTER -> ManualStep.after(text);
                });
            }
        }
        steps.addAll(0, at(Moment.BEFORE, List.of(tasks)).stream().map(ChangeStep::of).toList());
        add(at(Moment.AFTER, List.of(tasks)));
    }
}
