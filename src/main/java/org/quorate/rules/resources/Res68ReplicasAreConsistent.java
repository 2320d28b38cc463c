package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

final class Res68ReplicasAreConsistent extends BuiltInRule {

    Res68ReplicasAreConsistent() {
        super(declare("RES-68").inputs(RequiredInputs.CIB.andNodes()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Stream<Problem> entries = facts.topology().all(Clone.class).filter(Clone::isPromotable).flatMap(
                clone -> clone.replicas().stream().map(Replica::node).distinct().flatMap(node -> check(facts, clone, node).stream()));
        return Stream.concat(entries,
                ReplicaSet.of(facts).stream().filter(set -> !set.overruled().isEmpty()).map(set -> contradiction(facts, set)));
    }

    private static Problem contradiction(Facts facts, ReplicaSet set) {
        Primitive resource = set.resource();
        Resource clone = facts.resources().outermost(resource);
        boolean isSynchronous = set.usualMode() == Mode.SYNCHRONOUS;
        String message = "%s specifies %s replication to %s, but %s has %s. %s".formatted(clone.name(),
                isSynchronous ? "asynchronous" : "synchronous", Ranges.sorted(set.overruled()), resource.name(),
                Names.withValues(set.modeParameters()),
                isSynchronous ? "Commits wait for a standby." : "A failover can lose committed data.");
        return Problem.of(message, resource.id(), clone.id()).at(set.modeParameters().keySet().iterator().next()).withCase("parameter");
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
