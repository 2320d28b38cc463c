package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Trait;
import org.quorate.model.FencingLevel;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

final class Dom10FallbackIsIndependent extends BuiltInRule {

    Dom10FallbackIsIndependent() {
        super(declare("DOM-10").traits(Trait.FENCING_METHOD));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Lazy<List<FailureDomain>> shared = new Lazy<>(() -> infrastructure(facts));
        List<Dependency> all = facts.nodes().all().stream()
                .filter(node -> facts.fencing().isEnabled() && node.kind() != Node.Kind.GUEST && hasFallback(facts, node))
                .flatMap(node -> dependency(facts, node, shared.get()).stream()).toList();
        return Problem.byCause(all, Dependency::domain, same -> problem(facts, same.stream().map(Dependency::node).toList(),
                same.getFirst().domain()));
    }

    /// A kdump level is no fallback, because it powers nothing off.
    private static boolean hasFallback(Facts facts, Node node) {
        return facts.fencing().levels(node.name()).stream().filter(level -> !isKdump(facts, level)).count() > 1;
    }

    private static boolean isKdump(Facts facts, FencingLevel level) {
        return level.devices().stream()
                .allMatch(name -> facts.fencing().device(name).filter(device -> device.agent() == FenceAgent.KDUMP).isPresent());
    }

    private record Dependency(Node node, FailureDomain domain) {
    }

    private static Problem problem(Facts facts, List<Node> nodes, FailureDomain domain) {
        return Problem.of("All fencing levels of %s depend on %s.".formatted(Names.listed(nodes.stream().map(Node::name).toList(), 4), domain),
                Stream.of(nodes.stream().map(Node::element), Stream.of(domain.element()),
                        nodes.stream().flatMap(node -> facts.fencing().levels(node.name()).stream()).map(FencingLevel::id))
                        .flatMap(ids -> ids).distinct().toList())
                .because("If %s fails, every level fails and fencing is impossible.".formatted(domain));
    }

    private static List<FailureDomain> infrastructure(Facts facts) {
        return FailureDomains.of(facts).withSiteLinks().reversed().stream().filter(domain -> switch (domain.kind()) {
            case NETWORK, SWITCH, FEED, PDU, SITE_LINK -> true;
            case SITE, RACK, STORAGE, HOST -> false;
        }).toList();
    }

    private static Optional<Dependency> dependency(Facts facts, Node node, List<FailureDomain> domains) {
        return domains.stream().filter(domain -> FenceAvailability.of(facts).losesFencing(node, FailureDomains.of(facts).outage(domain)))
                .findFirst().map(domain -> new Dependency(node, domain));
    }
}
