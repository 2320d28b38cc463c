package org.quorate.lab;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.event.Event;

/// Tracks failures and power switches. The design's fault tree determines what else is down.
final class Hardware {

    private final Facts facts;
    private final List<LabMachine> machines;
    private final Set<Part> failed = new LinkedHashSet<>();
    private final Set<Part> poweredOff = new LinkedHashSet<>();
    /// A cluster node that was fenced or shut down does not start the cluster until it returns.
    private final Set<LabMachine> halted = new HashSet<>();
    private final Set<LabMachine> resets = new HashSet<>();
    private final Set<Unreachable> unreachable = new HashSet<>();
    private List<Set<String>> split = List.of();
    private Outage outage;

    Hardware(Facts facts) {
        this.facts = facts;
        machines = LabMachine.of(facts);
        outage = FaultTree.of(facts).outage(failed);
    }

    List<LabMachine> machines() {
        return machines;
    }

    Optional<LabMachine> machine(String name) {
        return machines.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    Outage outage() {
        return outage;
    }

    boolean canRun(LabMachine machine) {
        return machine.works(outage) && !halted.contains(machine);
    }

    void fail(Part part) {
        failed.add(part);
        update();
    }

    void restore(Part part) {
        failed.remove(part);
        for (LabMachine machine : machines) {
            if (machine.is(part) && machine.role() != LabMachine.Role.QNETD) {
                halted.remove(machine);
                failed.remove(Part.of(machine.element()));
                poweredOff.removeIf(each -> machine.is(Part.of(each.element())));
            }
        }
        update();
    }

    void powerOff(List<Part> parts) {
        List<LabMachine> running = machines.stream().filter(this::canRun).toList();
        poweredOff.addAll(parts);
        update();
        running.stream().filter(each -> !canRun(each)).forEach(this::reset);
    }

    void powerOn(List<Part> parts) {
        parts.forEach(poweredOff::remove);
        update();
    }

    void reset(LabMachine machine) {
        resets.add(machine);
        if (machine.isClusterNode()) {
            halt(machine);
        }
    }

    void halt(LabMachine machine) {
        halted.add(machine);
    }

    /// Returns the machines that were reset since the last call.
    Set<LabMachine> takeResets() {
        Set<LabMachine> taken = Set.copyOf(resets);
        resets.clear();
        return taken;
    }

    void split(List<Set<String>> groups) {
        split = groups;
    }

    void updateUnreachable(Event event) {
        Event.Reachability.apply(event, facts.topology(), unreachable);
        update();
    }

    private void update() {
        outage = FaultTree.of(facts).outage(Stream.concat(failed.stream(), poweredOff.stream()).toList(), Set.copyOf(unreachable));
    }

    boolean areSplit(LabMachine one, LabMachine other) {
        return split.stream().anyMatch(group -> group.contains(one.name()) != group.contains(other.name()));
    }

    /// Whether a resource has not failed permanently, and its VM works.
    boolean supports(Primitive primitive) {
        return works(primitive) && primitive.machine().map(outage::works).orElse(true);
    }

    private boolean works(Resource resource) {
        return outage.works(resource.id()) && facts.resources().parent(resource.name()).map(this::works).orElse(true);
    }
}
