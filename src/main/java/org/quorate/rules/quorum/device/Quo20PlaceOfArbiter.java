package org.quorate.rules.quorum.device;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.Routes;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

final class Quo20PlaceOfArbiter extends BuiltInRule {

    Quo20PlaceOfArbiter() {
        super(declare("QUO-20").missingData(MissingData.QNETD_LOCATION).goalImpact(GoalImpact.SIMULATED).traits(Trait.VOTES_FAIL_TOGETHER));
    }

    @Override
    public Coverage coverage(Facts facts) {
        // a qnetd host that is drawn as the machine of a cluster node fails with that node
        return facts.topology().quorumDevice().flatMap(Endpoints.of(facts)::place).flatMap(facts.nodes()::on).filter(Node::isClusterNode)
                .isPresent() ? Coverage.QUORUM : super.coverage(facts);
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.topology().quorumDevice()
                .filter(device -> Endpoints.of(facts).place(device).isEmpty() && onClusterNode(facts, device).isEmpty())
                .map(device -> "The design does not specify the location of the qnetd host of %s.".formatted(device.name()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().quorumDevice().stream().flatMap(device ->
                Stream.concat(inCluster(facts, device), shared(facts, device)).limit(1));
    }

    private static Stream<Problem> inCluster(Facts facts, QuorumDevice device) {
        Optional<String> member = onClusterNode(facts, device)
                .or(() -> Endpoints.of(facts).places(device).flatMap(id -> facts.nodes().on(id).stream()).map(Node::name).findFirst());
        Optional<String> managed = Endpoints.of(facts).places(device)
                .filter(place -> facts.nodes().role(place).isManaged() || facts.topology().find(place, Primitive.class).isPresent())
                .findFirst().flatMap(facts.topology()::find).map(Element::name);
        return member.or(() -> managed).stream()
                .map(where -> Problem.of("The qnetd host of quorum device %s is %s, which is part of this cluster."
                        .formatted(device.name(), where), device.id()).at("host")
                        .because("If %s fails or is powered off, the cluster also loses the vote of the quorum device.".formatted(where)))
                .map(problem -> addressOfPlace(facts, device).or(() -> placeOfAddress(facts, device)).map(problem::choice).orElse(problem));
    }

    /// If the address of qnetd belongs to a machine outside the cluster, only the place is wrong.
    private static Optional<Edit> placeOfAddress(Facts facts, QuorumDevice device) {
        return facts.topology().find(Endpoints.of(facts).place(device), Machine.class)
                .filter(owner -> facts.nodes().role(owner.id()) == MachineRole.OUTSIDE)
                .filter(owner -> device.place().filter(place -> !place.equals(owner.id())).isPresent())
                .map(owner -> Edit.of("Set the place of %s to %s, which has its address".formatted(device.name(), owner.name()),
                        design -> Changes.element(design, device.id(), QuorumDevice.class, each -> each.withPlace(Optional.of(owner.id())))));
    }

    /// If the design places qnetd on a machine outside the cluster, only the address is wrong.
    private static Optional<Edit> addressOfPlace(Facts facts, QuorumDevice device) {
        Machine place = facts.topology().find(device.place(), Machine.class).orElse(null);
        if (place == null || facts.nodes().role(place.id()) != MachineRole.OUTSIDE) {
            return Optional.empty();
        }
        List<String> addresses = place.ports().stream().flatMap(port -> port.fixedAddress().stream()).map(Addresses::plain).toList();
        Optional<String> direct = addresses.stream().filter(address -> allNodesReach(facts, address, Quo20PlaceOfArbiter::needsNoRouter))
                .findFirst();
        return direct.map(address -> connecting(device, place, address))
                .or(() -> addresses.stream().filter(address -> allNodesReach(facts, address, _ -> true)).findFirst()
                        .map(address -> connecting(device, place, address)
                                .assuming(List.of(new Assumed("route", "from the cluster nodes to " + address, List.of(address))))));
    }

    private static boolean allNodesReach(Facts facts, String address, Predicate<NetworkPath> isWanted) {
        List<Endpoint> qnetd = List.of(Endpoints.of(facts).at(address));
        return facts.nodes().clusterNodes().stream()
                .map(node -> new Flow(Flow.Purpose.QUORUM_DEVICE, address, Endpoints.of(facts).of(node), qnetd, List.of()))
                .map(Routes.of(facts)::of)
                .allMatch(route -> route.isOpen(FaultTree.of(facts).outage(List.of())) && route.paths().stream().anyMatch(isWanted));
    }

    private static boolean needsNoRouter(NetworkPath path) {
        return path.from().network().equals(path.to().network());
    }

    private static Edit connecting(QuorumDevice device, Machine place, String address) {
        return Edit.of("Connect to qnetd at %s, the address of %s".formatted(address, place.name()), design -> Changes.element(design,
                device.id(), QuorumDevice.class, each -> each.withNet(Changes.option(each.net(), "host", Optional.of(address)))));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.fixes().isEmpty() ? super.traits(problem) : Set.of(Trait.VOTES_FAIL_TOGETHER, Trait.ADDRESSES);
    }

    private static Optional<String> onClusterNode(Facts facts, QuorumDevice device) {
        return facts.topology().all(ClusterNode.class).filter(node -> device.host()
                .filter(host -> host.equals(node.name()) || node.addresses().contains(host)).isPresent()).map(ClusterNode::name).findFirst();
    }

    private static Stream<Problem> shared(Facts facts, QuorumDevice device) {
        return FailureDomains.of(facts).around(device.id()).reversed().stream()
                .filter(domain -> domain.kind() != FailureDomain.Kind.SITE)
                .flatMap(domain -> voters(facts, domain)
                        .map(voter -> Problem.of("The qnetd host of quorum device %s shares %s with cluster node %s."
                        .formatted(device.name(), domain, voter), device.id(), domain.element()).as(Severity.WARNING)
                        .because("If %s fails, the cluster loses the node and the quorum device at once.".formatted(domain))).limit(1));
    }

    private static Stream<String> voters(Facts facts, FailureDomain domain) {
        return facts.nodes().clusterNodes().stream()
                .filter(node -> node.machine().filter(domain.machines()::contains).isPresent()).map(Node::name);
    }
}
