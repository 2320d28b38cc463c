package org.quorate.export.pcs;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.event.Event;

/// Predicts what must stop before hardware that is no node, such as a rack or a switch, goes down.
record PlannedOutage(Facts facts, List<ElementId> hardware) {

    private Outage outage() {
        return FailureDomains.of(facts).outage(hardware);
    }

    /// Returns the machines that go down too. The cluster moves the VMs that it manages.
    List<Machine> machines() {
        Outage outage = outage();
        return facts.topology().all(Machine.class).filter(machine -> !outage.works(machine.id()))
                .filter(machine -> machine instanceof Host || new SafeShutdown(facts).resource(machine.id()).isEmpty()).toList();
    }

    /// Whether it is not enough to stop the nodes on those machines.
    boolean needsClusterStop() {
        if (hardware.isEmpty() || facts.nodes().clusterNodes().isEmpty()) {
            return false;
        }
        Outage outage = outage();
        List<Event> events = hardware.stream().<Event>map(id -> new Event.Fail(Part.of(id))).toList();
        SingleFailures failures = SingleFailures.of(facts);
        SweepResult.Failure result = failures.result(events);
        boolean cutsOffNode = failures.plan(events).duties().stream()
                .anyMatch(duty -> duty.target().kind() != Node.Kind.GUEST && outage.works(duty.target()));
        // A service that only waits for fencing moves when its node is stopped, unless it loses its storage or network.
        boolean losesSharedHardware = outage.dead().stream().flatMap(id -> facts.topology().find(id).stream())
                .anyMatch(element -> element instanceof SharedStorage || element instanceof Switch);
        return !result.quorate() || cutsOffNode || !result.unavailable().isEmpty() || (losesSharedHardware && !result.lost().isEmpty());
    }

    /// The simulation counts what the design omits as working, so it needs the place, the power and the cables of all hosts.
    boolean isPredictable() {
        List<Node> nodes = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        return hardware.isEmpty() || (!nodes.isEmpty() && nodes.stream().allMatch(this::hasHost)
                && facts.topology().all(Host.class).allMatch(PlannedOutage::isDescribed));
    }

    private boolean hasHost(Node node) {
        return facts.topology().find(node.machine(), Machine.class)
                .filter(machine -> !(machine instanceof VirtualMachine vm) || vm.host().isPresent()).isPresent();
    }

    private static boolean isDescribed(Host host) {
        return host.place().isPresent() && !host.supplies().isEmpty() && !host.ports().isEmpty()
                && host.ports().stream().allMatch(port -> port.through().isPresent());
    }
}
