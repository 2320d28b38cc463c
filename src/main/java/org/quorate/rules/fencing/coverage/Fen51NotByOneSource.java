package org.quorate.rules.fencing.coverage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

/// DOM-02 speaks of nodes that fail together with the power, DOM-10 of nodes with several levels.
final class Fen51NotByOneSource extends BuiltInRule {

    private static final String IMPACT = "If a node fails during that time, its resources cannot be recovered.";

    Fen51NotByOneSource() {
        super(declare("FEN-51").coverage(Coverage.WARNINGS).traits(Trait.FENCING_METHOD));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<FailureDomain, List<Node>> stuck = new LinkedHashMap<>();
        facts.nodes().all().stream().filter(node -> facts.fencing().isEnabled() && node.kind() != Node.Kind.GUEST)
                .filter(node -> facts.fencing().levels(node.name()).size() < 2 && facts.fencing().isCovered(node))
                .forEach(node -> only(facts, node).ifPresent(source -> stuck.computeIfAbsent(source, _ -> new ArrayList<>()).add(node)));
        return Stream.concat(byOneUnit(facts), stuck.entrySet().stream().map(entry -> problem(facts, entry.getKey(), entry.getValue())));
    }

    private static Problem problem(Facts facts, FailureDomain source, List<Node> nodes) {
        String names = Names.listed(nodes.stream().map(Node::name).toList(), 3);
        Problem problem = Problem.of("%s cannot be fenced while %s is down.".formatted(names, source),
                Stream.concat(Stream.of(source.element()), nodes.stream().map(Node::element)).toList()).because(IMPACT);
        boolean usesBmc = nodes.stream().flatMap(node -> facts.fencing().covering(node.name()))
                .anyMatch(device -> device.agent() == FenceAgent.CONTROLLER);
        return problem.withCase(usesBmc ? "bmc" : "other");
    }

    /// A PDU of which a CIB knows the fence device alone. What it does not feed goes on running.
    private static Stream<Problem> byOneUnit(Facts facts) {
        Map<FenceDevice, List<Node>> only = new LinkedHashMap<>();
        facts.nodes().all().stream()
                .filter(node -> facts.fencing().isEnabled() && node.kind() != Node.Kind.GUEST && !facts.fencing().isByWatchdog(node))
                .forEach(node -> {
                    List<FenceDevice> devices = facts.fencing().covering(node.name()).toList();
                    if (areForOnePdu(devices) && facts.fenceWiring().pdu(devices.getFirst()).isEmpty()) {
                        only.computeIfAbsent(devices.getFirst(), _ -> new ArrayList<>()).add(node);
                    }
                });
        return only.entrySet().stream().filter(entry -> entry.getValue().size() > 1)
                .map(entry -> Problem.of("%s cannot be fenced while the PDU of %s is down.".formatted(
                        Names.listed(entry.getValue().stream().map(Node::name).toList(), 3), entry.getKey().name()),
                        Stream.concat(Stream.of(entry.getKey().primitive().id()), entry.getValue().stream().map(Node::element)).toList())
                        .because(IMPACT).withCase("other"));
    }

    private static boolean areForOnePdu(List<FenceDevice> devices) {
        return devices.stream().allMatch(device -> device.agent() == FenceAgent.OUTLET)
                && devices.stream().map(device -> device.endpoint().orElse(device.name())).distinct().count() == 1;
    }

    /// the smallest thing without which a node goes on running and can no longer be fenced
    private static Optional<FailureDomain> only(Facts facts, Node node) {
        return Stream.of(FailureDomain.Kind.FEED, FailureDomain.Kind.PDU).flatMap(FailureDomains.of(facts)::of)
                .filter(source -> FenceAvailability.of(facts).losesFencing(node, FailureDomains.of(facts).outage(source)))
                .reduce((_, later) -> later);
    }
}
