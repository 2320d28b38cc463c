package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.RequirementRule;
import org.quorate.simulate.goal.Requirements;
import org.quorate.text.Names;

final class Res10ApartAfterLoss extends BuiltInRule implements RequirementRule {

    Res10ApartAfterLoss() {
        super(declare("RES-10").coverage(Coverage.WARNINGS).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        int losses = required.nodeLosses().orElse(1);
        return facts.colocations().apartSets().stream().flatMap(set -> problem(facts, set, losses));
    }

    private static Stream<Problem> problem(Facts facts, Set<String> set, int losses) {
        List<Resource> resources = set.stream().flatMap(name -> facts.resources().find(name).stream()).toList();
        Set<Node> eligible = resources.stream().flatMap(resource -> facts.locations().allowed(resource).stream()).collect(Collectors.toSet());
        if (eligible.isEmpty() || set.size() <= eligible.size() - losses) {
            return Stream.empty();
        }
        List<ColocationConstraint> constraints = facts.colocations().constraints().stream()
                .filter(each -> each.weight() <= -Score.LIMIT && set.contains(each.resource()) && set.contains(each.with())).toList();
        return Stream.of(Problem.of("%s need %d separate nodes, but a failure of %d of their %d eligible nodes leaves %d."
                                .formatted(Names.listed(List.copyOf(set)), set.size(), losses, eligible.size(),
                Math.max(0, eligible.size() - losses)),
                        constraints.stream().map(ColocationConstraint::id).toList())
                .because("Pacemaker then stops a resource instead of letting two share a node.")
                .choice(Edit.put("Change the colocation score to -1000", constraints.stream()
                        .map(each -> each.withScore(Optional.of(new Score("-1000")))).toList())));
    }
}
