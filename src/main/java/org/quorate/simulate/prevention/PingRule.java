package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Attachment;
import org.quorate.analysis.Endpoint;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Node;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Clone;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Network;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.whatif.reach.MissingMonitor;
import org.quorate.text.Identifiers;

/// Keeps a resource on the nodes that can ping an address on the network of a path. It reuses a ping clone that tests only that network.
record PingRule(Facts facts, MissingMonitor missing) {

    private static final AgentName PING = AgentName.parse("ocf:pacemaker:ping");
    private static final int TRIED_ADDRESSES = 254;

    /// Empty: the path has no known network or address.
    Optional<Candidate> candidate() {
        return missing.network().flatMap(network -> existingAttribute(network).map(attribute -> requiring(attribute, design -> design))
                .or(() -> target(network).map(address -> withNewPing(network, address))));
    }

    private Optional<String> existingAttribute(Network network) {
        Node node = facts.nodes().all().getFirst();
        return facts.primitives(AgentTrait.PING).filter(ping -> facts.resources().cloneOf(ping.name()).isPresent())
                .filter(ping -> facts.flows().of(ping, node).stream().map(flow -> networkOf(flow.destinations().getFirst())).distinct()
                        .toList()
                        .equals(List.of(Optional.of(network.id()))))
                .flatMap(ping -> facts.agent(ping).attributes().keySet().stream()).findFirst();
    }

    private static Optional<ElementId> networkOf(Endpoint target) {
        return target.attachments().stream().findFirst().map(Attachment::network);
    }

    /// Returns the addresses of the storage. A design has no gateways, so the first free address represents that of the network.
    private Optional<String> target(Network network) {
        String storage = missing.flow().destinations().stream().flatMap(copy -> copy.attachments().stream()
                .flatMap(port -> copy.address().or(port::address).stream())).distinct().collect(Collectors.joining(" "));
        if (missing.flow().purpose() == Flow.Purpose.STORAGE && !storage.isEmpty()) {
            return Optional.of(storage);
        }
        return network.subnet().flatMap(Subnet::parse).stream()
                .flatMap(subnet -> IntStream.rangeClosed(1, TRIED_ADDRESSES).mapToObj(subnet::host).flatMap(Optional::stream))
                .map(IpAddress::toString).filter(address -> facts.endpoints().addressBook().owners(address).isEmpty()).findFirst();
    }

    private Candidate withNewPing(Network network, String address) {
        String name = freeName(facts.topology(), "ping-" + network.name().replaceAll("[^\\w.-]", "-"));
        return requiring(name,
                design -> design.topology().named(Primitive.class, name).isEmpty() ? withPing(design, name, address) : design)
                .withCaveat("The new resource %s pings %s. Set its host_list to addresses that always answer.".formatted(name, address));
    }

    private static Design withPing(Design design, String name, String address) {
        Elements elements = design.topology().elements();
        Primitive ping = Primitive.of(NaturalId.free(elements, Primitive.class, name), name, PING)
                .withInstanceAttributes(List.of(NvSet.of(Nv.of("host_list", address), Nv.of("name", name))));
        String cloneName = freeName(design.topology(), name + "-clone");
        Clone clone = new Clone(NaturalId.free(elements, Clone.class, cloneName), cloneName, Optional.empty(), name, List.of(),
                List.of(NvSet.of(Nv.of("interleave", "true"))), false, Foreign.NONE);
        return Edit.put("", MonitorPath.withOperation(ping, Actions.advisedMonitor(ping))).then(Edit.put("", clone)).apply(design);
    }

    private Candidate requiring(String attribute, UnaryOperator<Design> preparation) {
        Resource service = facts.resources().outermost(missing.resource());
        CibRule rule = new CibRule(Optional.empty(), Optional.of("-INFINITY"), Optional.empty(), Optional.of("or"), Optional.empty(),
                List.of(new NodeExpression(Optional.empty(), attribute, "not_defined", Optional.empty(), Optional.empty(),
                        Optional.empty()),
                        NodeExpression.of(attribute, "lt", "1")));
        return Candidate.of(missing.fix(), Optional.of(service.id()), Candidate.Effort.CONFIGURATION, design -> {
            String name = freeName(design.topology(), ConstraintNames.location(service.name(), attribute));
            ElementId id = NaturalId.free(design.topology().elements(), LocationConstraint.class, name);
            return Edit.put("", new LocationConstraint(id, name, new LocationConstraint.Named(service.name()), Optional.empty(),
                    new LocationConstraint.ByRules(List.of(rule)), Optional.empty(), Foreign.NONE)).apply(preparation.apply(design));
        });
    }

    private static String freeName(Topology topology, String wanted) {
        return Identifiers.unique(wanted, 2, name -> topology.named(Element.class, name).isEmpty());
    }
}
