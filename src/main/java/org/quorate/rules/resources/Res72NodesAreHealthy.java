package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.schedule.HealthScores;

final class Res72NodesAreHealthy extends BuiltInRule {

    Res72NodesAreHealthy() {
        super(declare("RES-72").coverage(Coverage.PLACEMENT));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        HealthScores health = new HealthScores(facts.topology().cluster()::property);
        return !health.applies() ? Stream.empty() : facts.nodes().all().stream().flatMap(node -> {
            Map<String, String> attributes = HealthScores.configured(facts, node.name());
            Map<String, String> causes = health.causesOfExclusion(attributes);
            return causes.isEmpty() ? Stream.empty() : Stream.of(problem(facts, node, causes, health.total(attributes)));
        });
    }

    /// A finite score keeps off only the resources whose preference for the node is smaller.
    private static Problem withImpact(Facts facts, Node node, Problem problem, int health) {
        if (health <= Score.MINUS_INFINITY.orZero()) {
            return problem.because("Pacemaker keeps resources off the node, unless they have allow-unhealthy-nodes=true.");
        }
        boolean keepsServiceOff = facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each))
                .flatMap(each -> facts.locations().score(facts.resources().outermost(each), node).stream())
                .anyMatch(score -> score >= 0 && score + health < 0);
        Problem lowered = problem.withCase("lowered").because(
                "Pacemaker lowers each resource's score on the node by %d. Only resources with at least that preference start there."
                        .formatted(-health));
        return keepsServiceOff ? lowered : lowered.as(Severity.INFO);
    }

    private static Problem problem(Facts facts, Node node, Map<String, String> causes, int health) {
        List<String> names = List.copyOf(causes.keySet());
        Problem problem = withImpact(facts, node, Problem.of(HealthScores.sentence(node.name(), causes), node.element()), health)
                .at(names.getFirst());
        String label = "Mark %s as healthy".formatted(node.name());
        Optional<Edit> ofMember = facts.topology().named(ClusterNode.class, node.name()).map(member -> Remedy.change(label, member.id(),
                ClusterNode.class, each -> each.withAttributes(healthy(each.attributes(), names))));
        return ofMember.or(() -> facts.topology().named(RemoteNodeEntry.class, node.name()).map(entry -> Remedy.change(label, entry.id(),
                RemoteNodeEntry.class, each -> each.withAttributes(healthy(each.attributes(), names))))).map(problem::meant)
                .orElse(problem);
    }

    private static List<NvSet> healthy(List<NvSet> attributes, List<String> names) {
        List<NvSet> changed = attributes;
        for (String name : names) {
            changed = NvSet.with(changed, name, Optional.of(Value.of("0")));
        }
        return changed;
    }
}
