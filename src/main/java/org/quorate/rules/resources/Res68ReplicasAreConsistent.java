package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Clone;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Res68ReplicasAreConsistent implements Rule {

    @Override
    public String id() {
        return "RES-68";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.andNodes();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Clone.class).filter(Clone::isPromotable).flatMap(clone -> clone.replicas().stream().map(Replica::node)
                .distinct().flatMap(node -> check(facts, clone, node).stream()));
    }

    private static Optional<Problem> check(Facts facts, Clone clone, String node) {
        List<Replica> entries = clone.replicas().stream().filter(each -> each.node().equals(node)).toList();
        if (facts.nodes().find(node).isEmpty()) {
            return problem(clone, node, "unknown-node", "which does not exist");
        }
        if (entries.size() > 1) {
            return problem(clone, node, "duplicate", "which is listed more than once");
        }
        Replica replica = entries.getFirst();
        if (replica.primary() && replica.mode().equals(Optional.of(Mode.WITNESS))) {
            return problem(clone, node, "primary-witness", "which is both the primary and a witness");
        }
        return problem(clone, node, "extra-primary", "which is one primary more than promoted-max allows").filter(_ -> clone.replicas()
                .stream().filter(Replica::primary).skip(Math.max(0, clone.promotedMax())).anyMatch(replica::equals));
    }

    private static Optional<Problem> problem(Clone clone, String node, String kind, String clause) {
        return Optional.of(Problem.of("%s specifies a replica on node %s, %s.".formatted(clone.name(), node, clause), clone.id())
                .atValue(node).withCase(kind));
    }
}
