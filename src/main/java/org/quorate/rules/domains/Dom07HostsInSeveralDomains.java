package org.quorate.rules.domains;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;

final class Dom07HostsInSeveralDomains extends BuiltInRule implements OutageRule {

    Dom07HostsInSeveralDomains() {
        super(declare("DOM-07").traits(Trait.NO_FAILOVER_NODE, Trait.ONE_PLACE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().size() < 2 ? Stream.empty() : Capacity.of(facts).vms().flatMap(vm -> problem(facts, vm));
    }

    private static Stream<Problem> problem(Facts facts, Primitive vm) {
        List<Node> hosts = vm.guestNode().isPresent() ? facts.locations().allowedClusterNodes(vm)
                : facts.locations().allowed(vm).stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        boolean canNest = facts.locations().allowed(vm).stream().anyMatch(node -> node.kind() == Node.Kind.GUEST);
        String limit = canNest ? "Outside guest nodes, virtual machine %s can run only %s." : "Virtual machine %s can run only %s.";
        String impact = canNest ? "If %s fails, only guest nodes remain eligible for the virtual machine."
                : "If %s fails, the virtual machine has no eligible node and stays stopped.";
        if (hosts.size() == 1) {
            return Stream.of(Problem.of(limit.formatted(vm.name(), "on " + hosts.getFirst().name()), vm.id(), hosts.getFirst().element())
                    .because(impact.formatted("that node")));
        }
        return FailureDomains.of(facts).all().stream()
                .filter(domain -> domain.kind() == FailureDomain.Kind.SITE || domain.kind() == FailureDomain.Kind.RACK)
                .filter(domain -> !hosts.isEmpty() && within(domain, hosts) && !within(domain, facts.nodes().clusterNodes())).limit(1)
                .map(domain -> Problem.of(limit.formatted(vm.name(), "in " + domain), vm.id(), domain.element())
                        .because(impact.formatted(domain)));
    }

    private static boolean within(FailureDomain domain, List<Node> nodes) {
        return nodes.stream().allMatch(node -> node.machine().filter(domain.machines()::contains).isPresent());
    }
}
