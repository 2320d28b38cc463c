package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.paths.WrongPort;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reports switches and site links that lack a network which a port or a flow needs, and direct cables that lead elsewhere.
final class Net22NetworksAreCarried extends BuiltInRule {

    private static final int NAMED = 3;

    Net22NetworksAreCarried() {
        super(declare("NET-22").inputs(RequiredInputs.ANY_FILE).goalImpact(GoalImpact.SIMULATED).traits(Trait.CABLES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!Routes.of(facts).mayBeCutWithoutFailure()) {
            return Stream.empty();
        }
        List<WrongPort> wrong = WrongPort.in(facts.topology());
        Map<ElementId, List<Flow>> cut = cutFlows(facts);
        Stream<Problem> ofPorts = Problem.byCause(wrong, port -> List.of(port.device(), port.network()),
                same -> withImpact(facts, ofPorts(same), cut.getOrDefault(same.getFirst().device().id(), List.of())));
        return Stream.concat(ofPorts,
                cut.entrySet().stream().filter(each -> wrong.stream().noneMatch(port -> port.device().id().equals(each.getKey())))
                        .map(each -> withImpact(facts, ofTransit(facts, each.getKey(), each.getValue()), each.getValue())));
    }

    /// Returns the flows that have no path, by the first switch, site link or network of direct cables that cuts them.
    private static Map<ElementId, List<Flow>> cutFlows(Facts facts) {
        Outage healthy = FaultTree.of(facts).outage(List.of());
        Map<ElementId, List<Flow>> cut = new LinkedHashMap<>();
        Flows.of(facts).all().filter(flow -> flow.purpose() != Flow.Purpose.ADMINISTRATION && flow.purpose() != Flow.Purpose.DLM)
                .map(Routes.of(facts)::of).filter(route -> !route.isOpen(healthy))
                .forEach(route -> route.state(healthy).cutBy().stream().filter(healthy::works).findFirst()
                        .ifPresent(part -> cut.computeIfAbsent(part.element(), _ -> new ArrayList<>()).add(route.flow())));
        return cut;
    }

    private static Problem ofPorts(List<WrongPort> ports) {
        WrongPort first = ports.getFirst();
        return Problem.of("%s %s connected to network %s through %s, which does not carry that network.".formatted(
                Names.listed(ports.stream().map(port -> port.owner().name()).toList(), NAMED), Count.form(ports.size(), "is", "are"),
                first.network().name(), first.device().name()),
                Stream.concat(ports.stream().map(port -> port.owner().id()), Stream.of(first.device().id(), first.network().id())).toList())
                .withCase("port").choice(carrying(first.device(), List.of(first.network())));
    }

    private static Problem ofTransit(Facts facts, ElementId id, List<Flow> flows) {
        Element part = facts.topology().find(id).orElseThrow();
        if (part instanceof Network) {
            return Problem.of("Network %s has direct cables, which carry only the traffic between their two hosts.".formatted(part.name()),
                    id)
                    .withCase("direct");
        }
        List<Network> networks = flows.stream().flatMap(flow -> Routes.of(facts).of(flow).paths().stream())
                .flatMap(path -> path.to().network().filter(network -> !carries(part, network)).or(path.from()::network).stream())
                .distinct().flatMap(network -> facts.topology().find(network, Network.class).stream()).toList();
        Problem problem = Problem.of("%s does not carry %s, and no other path exists.".formatted(part.name(), named(networks)), id)
                .withCase("transit");
        List<Network> missing = networks.stream().filter(network -> !carries(part, network.id())).toList();
        return missing.isEmpty() || !(part instanceof Switch || part instanceof SiteLink) ? problem : problem.choice(carrying(part,
                missing));
    }

    private static String named(List<Network> networks) {
        return Count.form(networks.size(), "network ", "networks ") + Names.listed(networks.stream().map(Network::name).toList(), NAMED);
    }

    /// This is never automatic, because the administrator must also configure the equipment.
    private static Edit carrying(Element part, List<Network> networks) {
        String label = "Add %s to %s".formatted(named(networks), part.name());
        UnaryOperator<List<ElementId>> added = old -> Stream.concat(old.stream(), networks.stream().map(Network::id)).distinct().toList();
        return part instanceof Switch ? Remedy.change(label, part.id(), Switch.class, each -> each.withNetworks(added.apply(each
                .networks())))
                : Remedy.change(label, part.id(), SiteLink.class,
                        link -> new SiteLink(link.id(), link.name(), link.from(), link.to(), link.roundTrip(), added.apply(link
                                .networks())));
    }

    private static boolean carries(Element part, ElementId network) {
        return (part instanceof Switch device && device.carries(network)) || (part instanceof SiteLink link && link.carries(network));
    }

    /// Names one flow of each purpose.
    private static Problem withImpact(Facts facts, Problem problem, List<Flow> cut) {
        Map<Flow.Purpose, Flow> examples = new EnumMap<>(Flow.Purpose.class);
        cut.forEach(flow -> examples.putIfAbsent(flow.purpose(), flow));
        Problem explained = cut.isEmpty() ? problem.because("The port passes no traffic.") : problem;
        for (Flow flow : examples.values()) {
            explained = explained.because("%s (%s): %s cannot reach %s.".formatted(flow.purpose().label(), flow.subject(),
                    flow.source().name(), Names.listed(flow.destinations().stream().map(Endpoint::name).toList())));
        }
        return examples.keySet().stream().anyMatch(purpose -> isError(facts, purpose)) ? explained : explained.as(Severity.WARNING);
    }

    private static boolean isError(Facts facts, Flow.Purpose purpose) {
        return switch (purpose) {
            case MEMBERSHIP, QUORUM_DEVICE, SBD -> true;
            case FENCING -> FencingMatrix.of(facts).byDevice().anyMatch(row -> !row.verdict().isPossible()
                    && row.ways().stream().anyMatch(way -> way.verdict().has(Verdict.Cause.NO_PATH)));
            default -> false;
        };
    }
}
