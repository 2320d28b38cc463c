package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Template;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Res40NamesInResources extends BuiltInRule {

    Res40NamesInResources() {
        super(declare("RES-40").goalImpact(GoalImpact.ANY).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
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
