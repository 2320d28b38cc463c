package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

/// An agent that watches its node's network tells of that node alone. Without a clone the others have no value.
final class Res43ToldByEachNode extends BuiltInRule {

    Res43ToldByEachNode() {
        super(declare("RES-43"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.primitives(AgentTrait.CONNECTIVITY)
                .filter(primitive -> !isEverywhere(facts.resources().outermost(primitive)))
                .flatMap(primitive -> facts.agent(primitive).attributes().keySet().stream()
                        .flatMap(attribute -> facts.topology().all(LocationConstraint.class)
                                .filter(location -> ToldAttributes.asked(location).anyMatch(attribute::equals)
                                        && !isBeside(facts, location, primitive))
                                .findFirst().stream().map(location -> problem(facts, primitive, attribute, location))));
    }

    private static boolean isEverywhere(Resource resource) {
        return resource instanceof Clone || resource instanceof Bundle;
    }

    /// whether what is placed runs with it anyway
    private static boolean isBeside(Facts facts, LocationConstraint location, Primitive primitive) {
        String top = facts.resources().outermost(primitive).name();
        return location.subject() instanceof LocationConstraint.Named(String resource) && (facts.resources().find(resource)
                .filter(placed -> facts.resources().outermost(placed).name().equals(top)).isPresent()
                || facts.topology().all(ColocationConstraint.class)
                        .anyMatch(pair -> Set.of(resource, top).equals(Set.copyOf(List.of(pair.resource(), pair.with())))));
    }

    private static Problem problem(Facts facts, Primitive primitive, String attribute, LocationConstraint location) {
        Problem problem = Problem.of(
                "%s is not cloned, but %s needs its attribute %s on every node.".formatted(primitive.name(), location.name(), attribute),
                primitive.id(), location.id()).because("The other nodes have no %s attribute, so they appear to have no connectivity."
                        .formatted(attribute));
        boolean alone = facts.resources().outermost(primitive).equals(primitive)
                && facts.topology().all(Constraint.class).noneMatch(
                        constraint -> constraint instanceof LocationConstraint(_, _, LocationConstraint.Named(String name), _, _, _, _)
                                && name.equals(primitive.name()));
        return alone ? problem.fix(cloned(primitive)) : problem;
    }

    private static Edit cloned(Primitive primitive) {
        return Edit.of("Clone %s".formatted(primitive.name()), design -> {
            String name = primitive.name() + "-clone";
            Clone clone =
                    new Clone(NaturalId.free(design.topology().elements(), Clone.class, name), name, Optional.empty(), primitive.name(),
                            List.of(), List.of(), false, List.of(), Foreign.NONE);
            return design.withTopology(design.topology().withElements(design.topology().elements().with(List.of(clone))));
        });
    }
}
