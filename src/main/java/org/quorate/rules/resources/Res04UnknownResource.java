package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.PreservedResources;

final class Res04UnknownResource extends BuiltInRule {

    Res04UnknownResource() {
        super(declare("RES-04")
                .inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES, ClusterPart.PARAMETERS, ClusterPart.TAGS))
                .goalImpact(GoalImpact.ANY).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Set<String> preserved = PreservedResources.names(facts.topology());
        return facts.topology().all(Constraint.class).flatMap(constraint -> Stream.concat(
                constraint.resources().stream().filter(name -> !facts.resources().isReferable(name) && !preserved.contains(name))
                        .map(name -> problem(facts, constraint, name)),
                constraint.resources().stream().flatMap(name -> facts.resources().cloneOf(name).map(clone -> within(constraint, name, clone)).stream()))
                .limit(1));
    }

    /// The instances are called `name:0` and so on, and have their plain name only from the history of a node.
    ///
    /// Source: lib/pacemaker/pcmk_sched_constraints.c (`pcmk__find_constraint_resource`); crm_verify
    private static Problem within(Constraint constraint, String name, Clone clone) {
        return Problem.of("Constraint %s refers to %s instead of its clone %s.".formatted(constraint.name(), name, clone.name()),
                constraint.id(), clone.id()).withCase("clone-member").atValue(name)
                .because("Pacemaker ignores the constraint at cluster start, and later applies it to only one instance.");
    }

    private static Problem problem(Facts facts, Constraint constraint, String name) {
        Problem problem = Problem.of("Constraint %s refers to resource %s, which does not exist."
                .formatted(constraint.name(), name), constraint.id())
                .because("Pacemaker rejects a CIB with this constraint.")
                .withCase("unknown").atValue(name);
        List<String> resources = facts.resources().all().map(Resource::name).filter(other -> !constraint.resources().contains(other)).toList();
        Optional<String> nearest = NearestName.certain(name, resources).filter(right -> !isSaidAlready(facts, constraint, name, right));
        List<String> candidates = NearestName.candidates(name, resources);
        Optional<String> other = nearest.or(() -> candidates.stream().findFirst())
                .flatMap(right -> NearestName.otherIn(constraint.name(), right, resources));
        if (nearest.isPresent() && other.isEmpty()) {
            return problem.fix(spelled(constraint, name, nearest.get())).fix(Remedy.remove(constraint));
        }
        List<String> choices = Stream.of(other.stream(), nearest.stream(), candidates.stream())
                .flatMap(names -> names).distinct().toList();
        for (String candidate : choices) {
            problem = problem.choice(spelled(constraint, name, candidate));
        }
        return problem.choice(Remedy.remove(constraint));
    }

    /// Whether another constraint says the same of what may be meant.
    private static boolean isSaidAlready(Facts facts, Constraint constraint, String wrong, String right) {
        Constraint meant = constraint.speakingOf(text -> text.equals(wrong) ? right : text);
        return facts.topology().all(Constraint.class).anyMatch(each -> !each.equals(constraint) && each.getClass().equals(meant.getClass())
                && each.resources().equals(meant.resources()) && place(each).equals(place(meant)));
    }

    private static Optional<LocationConstraint.Place> place(Constraint constraint) {
        return constraint instanceof LocationConstraint location ? Optional.of(location.place()) : Optional.empty();
    }

    private static Edit spelled(Constraint constraint, String wrong, String right) {
        UnaryOperator<String> swap = text -> text.equals(wrong) ? right : text;
        return Remedy.change("Change %s to %s".formatted(wrong, right), constraint.id(), Constraint.class, each -> each.speakingOf(swap));
    }
}
