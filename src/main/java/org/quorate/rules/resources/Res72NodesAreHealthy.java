package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;
import org.quorate.simulate.schedule.HealthScores;

final class Res72NodesAreHealthy implements Rule {

    @Override
    public String id() {
        return "RES-72";
    }

    @Override
    public Coverage coverage() {
        return Coverage.PLACEMENT;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        HealthScores health = new HealthScores(facts.topology().cluster()::property);
        return !health.applies() ? Stream.empty() : facts.nodes().all().stream().flatMap(node -> {
            Map<String, String> causes = health.causesOfExclusion(HealthScores.configured(facts, node.name()));
            return causes.isEmpty() ? Stream.empty() : Stream.of(problem(facts, node, causes));
        });
    }

    private static Problem problem(Facts facts, Node node, Map<String, String> causes) {
        List<String> names = List.copyOf(causes.keySet());
        Problem problem = Problem.of(HealthScores.sentence(node.name(), causes), node.element())
                .because("Pacemaker keeps resources off the node, unless they have allow-unhealthy-nodes=true.").at(names.getFirst());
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
