package org.quorate.rules.remote.connections;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StartProbes;

final class Rem11NothingHangsOnConnections extends BuiltInRule {

    Rem11NothingHangsOnConnections() {
        super(declare("REM-11").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Stream<Problem> onGuests = facts.topology().all(Constraint.class).filter(each -> !(each instanceof LocationConstraint))
                .flatMap(constraint -> nodes(facts, constraint.resources(), Node.Kind.GUEST).limit(1)
                        .map(node -> problem(constraint, node).withCase("guest")
                                .because("The CIB has no resource with that name, so Pacemaker rejects the constraint.")));
        Stream<Problem> colocations = facts.colocations().all().stream().flatMap(each -> colocation(facts, each));
        // the pairs of one resource set are one finding
        Map<ElementId, Problem> byConstraint = new LinkedHashMap<>();
        Stream.of(onGuests, loops(facts), colocations).flatMap(each -> each)
                .forEach(problem -> byConstraint.putIfAbsent(problem.subjects().getFirst(), problem));
        return byConstraint.values().stream();
    }

    private static Stream<Node> nodes(Facts facts, List<String> names, Node.Kind kind) {
        return names.stream().flatMap(name -> facts.nodes().find(name).stream()).filter(node -> node.kind() == kind);
    }

    /// A colocation with a resource that stays on cluster nodes places the connection, which is valid.
    private static Stream<Problem> colocation(Facts facts, ColocationConstraint pair) {
        return nodes(facts, pair.resources(), Node.Kind.REMOTE)
                .filter(_ -> pair.resources().stream().flatMap(name -> facts.resources().find(name).stream())
                        .anyMatch(resource -> !facts.locations().allowed(resource).stream().allMatch(Node::isClusterNode)))
                .map(node -> problem(pair, node).withCase("colocation").as(Severity.WARNING)
                        .because("The constraint applies to the cluster node that runs the connection, not to " + node.name() + "."));
    }

    private static Stream<Problem> loops(Facts facts) {
        Map<String, List<Wait>> waits = facts.startOrder().orders().stream().flatMap(Wait::of)
                .collect(Collectors.groupingBy(wait -> outermost(facts, wait.waiting())));
        List<Problem> problems = new ArrayList<>();
        for (Node node : facts.nodes().of(Node.Kind.REMOTE).toList()) {
            for (Wait wait : waits.getOrDefault(node.name(), List.of())) {
                predecessors(facts, wait, waits).filter(each -> needsConnection(facts, each, node)).findFirst()
                        .ifPresent(blocked -> problems.add(problem(wait.order(), node).withCase("loop")
                                .because("The connection waits for %s, which Pacemaker probes or can start on %s. This is an ordering loop."
                                        .formatted(blocked.name(), node.name()))));
            }
        }
        return problems.stream();
    }

    /// The start of one resource waits for another resource.
    private record Wait(OrderConstraint order, String waiting, String awaited) {

        static Stream<Wait> of(OrderConstraint order) {
            if (!order.waitingAction().equals("stop")) {
                return Stream.of(new Wait(order, order.then(), order.first()));
            }
            boolean startsInReverse = order.firstAction().equals(Optional.of("stop")) && order.symmetrical().filter(CibBoolean::isFalse).isEmpty();
            return startsInReverse ? Stream.of(new Wait(order, order.first(), order.then())) : Stream.empty();
        }
    }

    private static Stream<Primitive> predecessors(Facts facts, Wait last, Map<String, List<Wait>> waits) {
        Set<String> reached = new LinkedHashSet<>();
        Deque<Wait> open = new ArrayDeque<>(List.of(last));
        while (!open.isEmpty()) {
            String awaited = outermost(facts, open.remove().awaited());
            if (reached.add(awaited)) {
                open.addAll(waits.getOrDefault(awaited, List.of()));
            }
        }
        return reached.stream().flatMap(name -> facts.resources().find(name).stream()).flatMap(facts.resources()::primitives);
    }

    private static String outermost(Facts facts, String name) {
        return facts.resources().find(name).map(resource -> facts.resources().outermost(resource).name()).orElse(name);
    }

    private static boolean needsConnection(Facts facts, Primitive resource, Node node) {
        if (facts.locations().allows(resource, node)) {
            return true;
        }
        SchedulingProblem problem = facts.keep(SchedulingProblem.class, () -> SchedulingProblem.of(facts));
        return StartProbes.includes(problem, resource.name(), node.name());
    }

    private static Problem problem(Constraint constraint, Node node) {
        return Problem.of("Constraint %s refers to the connection resource of %s %s.".formatted(constraint.name(), node.kind().term(), node.name()),
                constraint.id(), node.element()).fix(ResourceRemedy.drop(List.of(constraint)));
    }
}
