package org.quorate.rules.domains;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FailureDomain;
import org.quorate.analysis.Node;
import org.quorate.finding.Trait;
import org.quorate.model.Primitive;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;

final class Dom07HostsInSeveralDomains implements OutageRule {

    @Override
    public String id() {
        return "DOM-07";
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.NO_FAILOVER_NODE);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().size() < 2 ? Stream.empty() : facts.capacity().vms().flatMap(vm -> problem(facts, vm));
    }

    private static Stream<Problem> problem(Facts facts, Primitive vm) {
        List<Node> hosts = vm.guestNode().isPresent() ? facts.locations().allowedClusterNodes(vm)
                : facts.locations().allowed(vm).stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        if (hosts.size() == 1) {
            return Stream.of(Problem.of("Virtual machine %s can run only on %s.".formatted(vm.name(), hosts.getFirst().name()), vm.id(),
                    hosts.getFirst().element())
                    .because("If that node fails, the virtual machine has no eligible node and stays stopped."));
        }
        return facts.failureDomains().all().stream()
                .filter(domain -> domain.kind() == FailureDomain.Kind.SITE || domain.kind() == FailureDomain.Kind.RACK)
                .filter(domain -> !hosts.isEmpty() && within(domain, hosts) && !within(domain, facts.nodes().clusterNodes())).limit(1)
                .map(domain -> Problem.of("Virtual machine %s can run only in %s.".formatted(vm.name(), domain), vm.id(), domain.element())
                        .because("If %s fails, the virtual machine has no eligible node and stays stopped.".formatted(domain)));
    }

    private static boolean within(FailureDomain domain, List<Node> nodes) {
        return nodes.stream().allMatch(node -> node.machine().filter(domain.machines()::contains).isPresent());
    }
}
