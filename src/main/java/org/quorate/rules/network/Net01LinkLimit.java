package org.quorate.rules.network;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Net01LinkLimit extends BuiltInRule {

    /// Source: corosync exec/coroparse.c ("interface ring number %d is bigger than allowed maximum %d")
    private static final int LAST = 7;

    Net01LinkLimit() {
        super(declare("NET-01").goalImpact(GoalImpact.ANY).caseImpact(GoalImpact.SIMULATED, "link-count"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        Optional<Corosync.Link> beyond = corosync.links().stream().filter(link -> link.number() > LAST).findFirst();
        if (beyond.isPresent()) {
            return Stream.of(Problem.of("ring%d_addr%s has an invalid link number; expected 0 to %d."
                    .formatted(beyond.get().number(), address(facts, corosync.links().indexOf(beyond.get())), LAST))
                    .withCase("link-number").at("ring%d_addr".formatted(beyond.get().number()))
                    .because("Corosync does not start."));
        }
        int limit = Links.of(facts).most();
        int count = Links.of(facts).count();
        if (count <= limit) {
            return Stream.empty();
        }
        Problem problem = Problem.of("The cluster has %d corosync links, but the %s transport supports at most %d."
                .formatted(count, Links.of(facts).transport(), limit))
                .withCase("link-count").at("transport");
        boolean isCorosync2 = facts.software().isCorosync2();
        if (isCorosync2 && limit == 1 && count == 2) {
            return Stream.of(problem.because("Corosync 2 uses a second ring only if rrp_mode is set.")
                    .fix(Remedy.setTotemOption("rrp_mode", "passive")));
        }
        return Stream.of(problem.because(corosync.totem().containsKey("rrp_mode") && !isCorosync2
                ? "Corosync 3 ignores rrp_mode and does not start." : "Corosync does not start."));
    }

    /// of the first node that has one there
    private static String address(Facts facts, int place) {
        return facts.topology().all(ClusterNode.class).filter(node -> node.addresses().size() > place).map(node -> node.addresses().get(place))
                .filter(address -> !address.isEmpty()).findFirst().map(" (%s)"::formatted).orElse("");
    }
}
