package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Res12RepeatedOperation extends BuiltInRule {

    private static final String ROLE = "role";

    Res12RepeatedOperation() {
        super(declare("RES-12").inputs(RequiredInputs.CIB.only()).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast).flatMap(primitive -> {
            Set<String> seen = new HashSet<>();
            return primitive.operations().stream().filter(operation -> !seen.add(key(operation))).toList().stream()
                    .map(operation -> problem(primitive, operation));
        });
    }

    /// Monitors for two roles are both needed: one of them recurs a little later.
    private static Edit apart(Primitive primitive, Operation operation, long millis) {
        Set<String> taken = primitive.operations().stream().map(Res12RepeatedOperation::key).collect(Collectors.toSet());
        String free = Stream.iterate(millis + 1000, next -> next + 1000).filter(next -> !taken.contains(operation.name() + " " + next)).findFirst()
                .map(Durations::seconds).orElseThrow();
        return Remedy.change("Change the interval of the second operation to " + free, primitive.id(), Primitive.class, each -> {
            List<Operation> all = new ArrayList<>(each.operations());
            all.set(all.lastIndexOf(operation), operation.withInterval(free));
            return each.withOperationSet(each.operationSet().withList(all));
        });
    }

    private static String key(Operation operation) {
        return operation.name() + " " + Durations.millis(operation.interval()).map(String::valueOf).orElse(operation.interval());
    }

    private static Problem problem(Primitive primitive, Operation operation) {
        boolean recurs = Durations.millis(operation.interval()).filter(millis -> millis == 0).isEmpty();
        Problem repeated = Problem.of("%s has more than one %s operation with interval %s."
                .formatted(primitive.name(), operation.name(), operation.interval()), primitive.id())
                .because(recurs ? "Pacemaker rejects the duplicate operation." : "Pacemaker uses only the first one.")
                .at("interval", operation.interval())
                .withCase(operation.name());
        Problem problem = recurs ? repeated : repeated.as(Severity.WARNING);
        boolean ofOtherRole = recurs && primitive.operations().stream().anyMatch(first -> key(first).equals(key(operation))
                && !Objects.equals(first.options().get(ROLE), operation.options().get(ROLE)));
        return ofOtherRole ? Durations.millis(operation.interval()).map(millis -> problem.fix(apart(primitive, operation, millis))).orElse(problem)
                : problem.fix(Remedy.change("Remove the duplicate operation", primitive.id(), Primitive.class, each -> {
                    List<Operation> rest = new ArrayList<>(each.operations());
                    rest.remove(rest.lastIndexOf(operation));
                    return each.withOperationSet(each.operationSet().withList(rest));
                }));
    }
}
