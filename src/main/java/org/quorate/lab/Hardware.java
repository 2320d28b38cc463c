package org.quorate.lab;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Addresses;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.analysis.StorageUse;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;

/// Tracks failures and power switches. The design's fault tree determines what else is down.
final class Hardware {

    private final Facts facts;
    private final List<LabMachine> machines;
    private final Set<Part> failed = new LinkedHashSet<>();
    private final Set<Part> poweredOff = new LinkedHashSet<>();
    /// A cluster node that was fenced or shut down does not start the cluster until it returns.
    private final Set<LabMachine> halted = new HashSet<>();
    private final Set<LabMachine> resets = new HashSet<>();
    private List<Set<String>> split = List.of();
    private Outage outage;

    Hardware(Facts facts) {
        this.facts = facts;
        machines = LabMachine.of(facts);
        outage = facts.faultTree().outage(failed);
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

    private void update() {
        outage = facts.faultTree().outage(Stream.concat(failed.stream(), poweredOff.stream()).toList());
    }

    /// Whether a corosync link works between two cluster nodes.
    boolean areLinked(LabMachine one, LabMachine other, int link) {
        return areJoined(one, other) && outage.works(Part.link(one.element(), link)) && outage.works(Part.link(other.element(), link));
    }

    /// Whether two machines are connected by the network of an address. A machine without a port on that network uses any port.
    boolean areConnected(LabMachine one, LabMachine other, String ip) {
        Optional<ElementId> network = facts.topology().all(Network.class)
                .filter(each -> each.subnet().flatMap(subnet -> Addresses.isIn(ip, subnet)).orElse(false)).map(Network::id).findFirst();
        return one.equals(other) || (areJoined(one, other) && hasPort(one, network) && hasPort(other, network));
    }

    private boolean areJoined(LabMachine one, LabMachine other) {
        List<SiteLink> links = facts.links().between(one.place(), other.place());
        boolean isSplit = one.isClusterNode() && other.isClusterNode()
                && split.stream().anyMatch(group -> group.contains(one.name()) != group.contains(other.name()));
        return !isSplit && (links.isEmpty() || links.stream().anyMatch(link -> outage.works(link.id())));
    }

    private boolean hasPort(LabMachine machine, Optional<ElementId> network) {
        return facts.links().plugged(machine.place()).map(plugged -> {
            Predicate<Port> isOnNetwork = port -> network.equals(Optional.of(port.network()));
            boolean isRouted = plugged.ports().stream().noneMatch(isOnNetwork);
            return IntStream.range(0, plugged.ports().size()).filter(index -> isRouted || isOnNetwork.test(plugged.ports().get(index)))
                    .anyMatch(index -> outage.works(Part.port(plugged.id(), index + 1)));
        }).orElse(true);
    }

    /// Whether a resource has not failed permanently, and its VM and storage work.
    boolean supports(Primitive primitive) {
        return works(primitive) && primitive.machine().map(outage::works).orElse(true)
                && facts.topology().all(SharedStorage.class).filter(storage -> !outage.works(storage.id()))
                        .flatMap(storage -> StorageUse.of(facts).mountedFrom(storage)).noneMatch(primitive::equals);
    }

    private boolean works(Resource resource) {
        return outage.works(resource.id()) && facts.resources().parent(resource.name()).map(this::works).orElse(true);
    }
}
