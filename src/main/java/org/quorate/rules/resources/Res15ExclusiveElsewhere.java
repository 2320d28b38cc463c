package org.quorate.rules.resources;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Res15ExclusiveElsewhere extends BuiltInRule {

    Res15ExclusiveElsewhere() {
        super(declare("RES-15").fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<LocationConstraint> all = facts.topology().all(LocationConstraint.class).toList();
        Map<String, Set<String>> exclusive = new LinkedHashMap<>();
        all.stream().filter(each -> each.discovery().equals(Optional.of("exclusive"))).forEach(each -> subject(each).ifPresent(resource ->
                node(each).ifPresent(node -> exclusive.computeIfAbsent(resource, _ -> new HashSet<>()).add(node))));
        return all.stream().filter(each -> each.discovery().filter("exclusive"::equals).isEmpty() && isPositive(each))
                .flatMap(each -> subject(each).filter(exclusive::containsKey).stream().flatMap(resource -> node(each).stream()
                        .filter(node -> !exclusive.getOrDefault(resource, Set.of()).contains(node))
                        .filter(node -> !isAllowed(facts, resource, node))
                        .map(node -> problem(each, resource, node))));
    }

    private static boolean isAllowed(Facts facts, String resource, String node) {
        return facts.resources().find(resource)
                .flatMap(found -> facts.nodes().find(node).filter(each -> facts.locations().allows(found, each))).isPresent();
    }

    private static Problem problem(LocationConstraint location, String resource, String node) {
        return Problem.of("%s prefers %s, but resource-discovery=exclusive restricts it to other nodes."
                .formatted(resource, node), location.id())
                .because("The preference has no effect.")
                .fix(Remedy.change("Set resource-discovery=exclusive in %s"
                        .formatted(location.name()), location.id(), LocationConstraint.class,
                        each -> each.withDiscovery(Optional.of("exclusive"))))
                .fix(Remedy.remove(location));
    }

    private static boolean isPositive(LocationConstraint location) {
        return location.place() instanceof LocationConstraint.OnNode(String _, Score score) && score.orZero() > 0;
    }

    private static Optional<String> subject(LocationConstraint location) {
        return location.subject() instanceof LocationConstraint.Named(String name) ? Optional.of(name) : Optional.empty();
    }

    private static Optional<String> node(LocationConstraint location) {
        return location.place() instanceof LocationConstraint.OnNode(String name, Score _) ? Optional.of(name) : Optional.empty();
    }
}
