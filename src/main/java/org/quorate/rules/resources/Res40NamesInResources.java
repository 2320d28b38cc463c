package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Renaming;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.PreservedResources;
import org.quorate.simulate.ids.ExportedIds;

final class Res40NamesInResources extends BuiltInRule {

    Res40NamesInResources() {
        super(declare("RES-40").goalImpact(GoalImpact.ANY).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.of(inResources(facts), inContainers(facts), inExport(facts)).flatMap(problems -> problems);
    }

    private static Stream<Problem> inContainers(Facts facts) {
        return facts.topology().all(Resource.class).flatMap(resource -> NvSet.text(resource.metaAttributes(), Renaming.CONTAINER).stream()
                .filter(name -> !facts.resources().exists(name) && !PreservedResources.names(facts.topology()).contains(name))
                .map(name -> missing(resource.name(), "the container " + name, List.of(resource.id())).at(Renaming.CONTAINER)));
    }

    /// If the input is incomplete, the object may be in the missing part.
    private static Stream<Problem> inExport(Facts facts) {
        if (!facts.topology().cluster().unknown().isEmpty()) {
            return Stream.empty();
        }
        return ExportedIds.of(facts).dangling().stream().flatMap(use -> dangling(facts, use).stream());
    }

    private static Optional<Problem> dangling(Facts facts, ExportedIds.Use use) {
        Element owner = use.owner().flatMap(facts.asWritten()::find).orElse(null);
        // RES-04 reports the resources of constraints, and noTemplate the templates of primitives.
        if (!use.isIdRef() && (owner instanceof Constraint || owner instanceof Primitive)) {
            return Optional.empty();
        }
        String subject = owner == null ? "A set of properties or defaults" : owner.name();
        String target = use.isIdRef() ? "the shared " + use.element() + " element " + use.id() : use.id();
        Problem problem = missing(subject, target, use.owner().stream().toList()).atValue(use.id());
        boolean isHarmless = owner instanceof Tag tag
                && facts.topology().all(Constraint.class).noneMatch(constraint -> constraint.resources().contains(tag.name()));
        return Optional.of(isHarmless ? problem.as(Severity.WARNING) : problem);
    }

    private static Problem missing(String subject, String target, List<ElementId> owner) {
        return Problem.of("%s refers to %s, which does not exist.".formatted(subject, target), owner);
    }

    private static Stream<Problem> inResources(Facts facts) {
        return facts.topology().all(Resource.class).flatMap(resource -> switch (resource) {
            case Group group -> group.members().stream().filter(name -> !facts.resources().exists(name)).distinct()
                    .map(name -> unknown(facts, group, name, right -> Remedy.change(label(right, name), group.id(), Group.class,
                            each -> each
                                    .withMembers(each.members().stream().map(member -> member.equals(name) ? right : member).toList()))));
            case Clone clone -> Stream.of(clone.child()).filter(name -> !facts.resources().exists(name))
                    .map(name -> unknown(facts, clone, name, right -> Remedy.change(label(right, name), clone.id(), Clone.class,
                            each -> each.withChild(right))));
            case Bundle bundle -> bundle.child().stream().filter(name -> !facts.resources().exists(name))
                    .map(name -> unknown(facts, bundle, name, right -> Remedy.change(label(right, name), bundle.id(), Bundle.class,
                            each -> each.withChild(Optional.of(right)))));
            case Primitive primitive -> primitive.template().stream()
                    .filter(name -> facts.topology().all(Template.class).noneMatch(template -> template.name().equals(name)))
                    .map(name -> noTemplate(facts, primitive, name));
        });
    }

    private static String label(String right, String wrong) {
        return "Change %s to %s".formatted(wrong, right);
    }

    /// What stands in another group or clone already is not what was meant.
    private static Problem unknown(Facts facts, Resource resource, String name, Function<String, Edit> spelled) {
        List<String> free =
                facts.resources().topLevel().filter(each -> !each.equals(resource) && !(each instanceof Clone)).map(Resource::name)
                        .toList();
        Problem problem = Problem.of("%s contains resource %s, which does not exist."
                .formatted(resource.name(), name), resource.id()).atValue(name);
        return NearestName.offer(problem, name, free, spelled);
    }

    private static Problem noTemplate(Facts facts, Primitive primitive, String name) {
        Problem problem = Problem.of("%s uses template %s, which does not exist.".formatted(primitive.name(), name), primitive.id())
                .atValue(name);
        return NearestName.offer(problem, name, facts.topology().all(Template.class).map(Template::name).toList(),
                right -> Remedy.change(label(right, name), primitive.id(), Primitive.class, each -> each.withTemplate(Optional.of(right))));
    }
}
