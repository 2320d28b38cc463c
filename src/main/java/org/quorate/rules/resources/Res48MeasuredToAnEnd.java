package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.ConnectionLoss;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.finding.Severity;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Res48MeasuredToAnEnd extends BuiltInRule {

    private static final String STRATEGY = "node-health-strategy";

    Res48MeasuredToAnEnd() {
        super(declare("RES-48"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class)
                .flatMap(watcher -> facts.agent(watcher).attributes().keySet().stream().flatMap(attribute -> {
                    if (attribute.startsWith("#health-")) {
                        return health(facts, watcher, attribute).stream();
                    }
                    // with failure_score the watcher itself fails, and takes along what runs with it
                    return facts.agent(watcher).is(AgentTrait.CONNECTIVITY) && watcher.parameter("failure_score").isEmpty()
                            ? network(facts, watcher, attribute).stream() : Stream.empty();
                }));
    }

    private static List<LocationConstraint> asking(Facts facts, String attribute) {
        return facts.topology().all(LocationConstraint.class).filter(each -> ToldAttributes.asked(each).anyMatch(attribute::equals))
                .toList();
    }

    private static Optional<Problem> health(Facts facts, Primitive watcher, String attribute) {
        boolean counts =
                !facts.topology().cluster().property(STRATEGY).orElse("none").equals("none") || !asking(facts, attribute).isEmpty();
        return counts ? Optional.empty() : Optional.of(Problem
                .of("Resources stay on a node that %s reports as unhealthy: %s is not set."
                        .formatted(watcher.name(), STRATEGY), watcher.id())
                .withCase("health"));
    }

    private static Optional<Problem> network(Facts facts, Primitive watcher, String attribute) {
        List<LocationConstraint> asking = asking(facts, attribute);
        String lead = "Resources stay on a node where %s detects lost connectivity: ".formatted(watcher.name());
        if (asking.isEmpty()) {
            Problem problem = Problem.of(lead + "no location rule uses %s.".formatted(attribute), watcher.id())
                    .withCase("connectivity");
            Resource whole = facts.resources().outermost(watcher);
            // what nothing runs with may be there only to be looked at
            boolean isCountedOn = whole instanceof Group
                    || facts.colocations().all().stream().anyMatch(each -> facts.resources().isIn(each.with(), whole));
            return Optional.of(isCountedOn ? problem.because("The agent keeps running on that node, so colocated resources also stay.")
                    : problem.as(Severity.INFO));
        }
        ConnectionLoss loss = new ConnectionLoss(facts);
        List<Long> weights = asking.stream().flatMap(each -> loss.weight(each).stream()).toList();
        if (weights.size() < asking.size() || facts.toldAttributes().byAgent(attribute).equals(Optional.of("0"))) {
            return Optional.empty();
        }
        long weight = weights.stream().mapToLong(each -> each).sum();
        LocationConstraint first = asking.getFirst();
        if (weight == 0) {
            return Optional.of(Problem.of(lead + "%s gives the same score when %s is 0.".formatted(first.name(), attribute), first.id())
                    .withCase("same-score")
                    .because("The attribute is still defined when connectivity is lost."));
        }
        int held = asking.stream().mapToInt(each -> stickiness(facts, each)).min().orElseThrow();
        return weight >= held ? Optional.empty() : Optional.of(
                Problem.of(lead + "the score from %s is %d, below the stickiness of %d.".formatted(attribute, weight, held), first.id())
                        .withCase("low-score"));
    }

    /// 0 where it is not that of one service.
    private static int stickiness(Facts facts, LocationConstraint location) {
        return location.subject() instanceof LocationConstraint.Named(String name)
                ? facts.resources().find(name).map(facts.resources()::outermost)
                        .filter(whole -> whole instanceof Primitive || whole instanceof Group).map(whole -> Stickiness.of(facts, whole))
                        .orElse(0)
                : 0;
    }
}
