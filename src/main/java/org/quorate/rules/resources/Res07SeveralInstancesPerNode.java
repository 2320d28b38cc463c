package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Numbers;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Res07SeveralInstancesPerNode extends BuiltInRule {

    Res07SeveralInstancesPerNode() {
        super(declare("RES-07").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean isUniqueByDefault = facts.version().isAtLeast("3");
        return facts.topology().all(Clone.class)
                .filter(clone -> !isUniqueByDefault || clone.meta("globally-unique").isPresent())
                .filter(clone -> clone.meta("clone-node-max").flatMap(Numbers::integer).filter(max -> max > 1).isPresent())
                .filter(clone -> clone.meta("globally-unique").filter(CibBoolean::isTrue).isEmpty())
                .map(clone -> problem(facts, clone));
    }

    /// Without `clone-node-max` all goes on as it does. Unique instances need an agent that tells them apart.
    private static Problem problem(Facts facts, Clone clone) {
        Problem problem = Problem.of("%s has clone-node-max=%s, which requires globally-unique=true."
                .formatted(clone.name(), clone.meta("clone-node-max").orElseThrow()), clone.id())
                .because("Pacemaker starts only one instance per node.")
                .at("clone-node-max")
                .fix(Remedy.removeMeta(clone, "clone-node-max"));
        return facts.resources().primitives(clone).anyMatch(each -> facts.agent(each).is(AgentTrait.ANONYMOUS)) ? problem
                : problem.fix(Remedy.setMeta(clone, "globally-unique", "true"));
    }
}
