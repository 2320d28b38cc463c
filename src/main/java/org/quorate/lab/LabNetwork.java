package org.quorate.lab;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.Primitive;

/// Tells which flows pass, given the state of the hardware and the nodes on which resources really run.
///
/// @param placement the node of each running resource
record LabNetwork(Facts facts, Hardware hardware, Map<String, String> placement) {

    /// Whether packets reach an address of another machine. Only cluster nodes open connections, so one of the two is a cluster node.
    boolean reaches(LabMachine from, LabMachine to, LabMachine.Address address) {
        if (from.equals(to)) {
            return true;
        }
        if (from.isClusterNode() && to.isClusterNode()) {
            List<Flow> links = Flows.of(facts).membership(node(from), node(to));
            return !hardware.areSplit(from, to) && isOpen(links.get(Math.min(address.link(), links.size() - 1)));
        }
        return isOpen(from.isClusterNode() ? toServer(node(from), to) : toServer(node(to), from));
    }

    boolean reaches(LabMachine from, LabMachine to) {
        return to.addresses().stream().anyMatch(address -> reaches(from, to, address));
    }

    /// Whether some cluster node reaches both nodes.
    boolean areInContact(String one, String other) {
        List<LabMachine> both = Stream.of(one, other).flatMap(name -> hardware.machine(name).stream()).toList();
        return hardware.machines().stream().filter(LabMachine::isClusterNode)
                .anyMatch(member -> both.stream().allMatch(each -> reaches(member, each)));
    }

    private Flow toServer(Node client, LabMachine server) {
        if (server.role() == LabMachine.Role.QNETD) {
            return Flows.of(facts).quorumDevice(client).orElseThrow();
        }
        Remote remote = facts.remotes().stream().filter(each -> each.node().name().equals(server.name())).findFirst().orElseThrow();
        // During a live migration, a guest is not on the node that holds its connection.
        Node host = server.vm().map(placement::get).flatMap(facts.nodes()::find).orElse(client);
        Flow flow = Flows.of(facts).remoteConnection(host, remote);
        return new Flow(flow.purpose(), flow.subject(), Endpoints.of(facts).of(client), flow.destinations(), flow.ports());
    }

    boolean hasStorage(Primitive resource, String node) {
        return !results(Purpose.STORAGE, resource, node).contains(false);
    }

    /// Whether any node that can run a resource reaches its storage. A storage server that the cluster is moving counts as running.
    boolean hasStorageAnywhere(Primitive resource) {
        return Flows.of(facts).places(resource).stream().filter(node -> hardware.machine(node.name()).filter(hardware::canRun).isPresent())
                .anyMatch(node -> Flows.of(facts).of(resource, node).stream().filter(flow -> flow.purpose() == Purpose.STORAGE)
                        .allMatch(flow -> Routes.of(facts).of(flow).isOpen(hardware.outage())));
    }

    /// Returns whether each flow of a resource with one purpose passes.
    List<Boolean> results(Purpose purpose, Primitive resource, String node) {
        return Flows.of(facts).of(resource, node(node)).stream().filter(flow -> flow.purpose() == purpose).map(this::isOpen).toList();
    }

    boolean canReplicate(Primitive resource, String one, String other) {
        return Stream.concat(Flows.of(facts).replication(resource, node(one), node(other)).stream(),
                Flows.of(facts).replication(resource, node(other), node(one)).stream()).allMatch(this::isOpen);
    }

    boolean canMigrate(Primitive resource, String from, String to) {
        return facts.nodes().find(to).stream().flatMap(target -> Flows.of(facts).liveMigration(resource, node(from), target).stream())
                .allMatch(this::isOpen);
    }

    FenceAvailability fencing() {
        return FenceAvailability.of(facts).withPlacement(placement);
    }

    boolean hasSbdDisks(LabMachine machine) {
        return fencing().keepsUp(node(machine), hardware.outage());
    }

    private boolean isOpen(Flow flow) {
        return Routes.of(facts).of(flow, placement).isOpen(hardware.outage());
    }

    private Node node(LabMachine machine) {
        return node(machine.name());
    }

    private Node node(String name) {
        return facts.nodes().find(name).orElseThrow();
    }
}
