package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterPart;
import org.quorate.model.Element;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Tag;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.PreservedResources;
import org.quorate.simulate.PreservedResources.Preserved;
import org.quorate.text.Names;

final class Res18EmptyGroup extends BuiltInRule {

    Res18EmptyGroup() {
        super(declare("RES-18").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Stream<Problem> malformed = PreservedResources.topLevel(facts.topology()).flatMap(Preserved::all)
                .flatMap(each -> fault(each).map(text -> rejected(each, text)).stream());
        Stream<Problem> misplaced = PreservedResources.misplaced(facts.topology()).map(each -> rejected(each,
                "%s cannot contain %s %s.".formatted(each.owner().name(), each.kind(), each.name())));
        Stream<Problem> withoutAgent = facts.topology().all(Primitive.class)
                .filter(primitive -> primitive.agent().equals(AgentName.OF_TEMPLATE) && primitive.template().isEmpty())
                .map(primitive -> Problem.of("Primitive %s has no agent.".formatted(primitive.name()), primitive.id()).withCase("no-agent")
                        .because("Pacemaker rejects the CIB."));
        Stream<Problem> emptyTags = facts.topology().all(Tag.class).filter(tag -> tag.references().isEmpty())
                .map(tag -> Problem.of("Tag %s has no members.".formatted(tag.name()), tag.id())
                        .because("Pacemaker rejects a CIB with an empty tag.").fix(Remedy.remove(tag)));
        return Stream.of(emptyGroups(facts), emptyTags, malformed, misplaced, withoutAgent).flatMap(problems -> problems);
    }

    private static Optional<String> fault(Preserved resource) {
        List<String> kinds = resource.members().stream().map(Preserved::kind).toList();
        boolean isOnePrimitive = kinds.equals(List.of("primitive"));
        return switch (resource.kind()) {
            case "clone", "master" -> unless(isOnePrimitive || kinds.equals(List.of("group")), "Clone", resource, "one primitive or one group");
            case "bundle" -> unless(isOnePrimitive || kinds.isEmpty(), "Bundle", resource, "at most one primitive");
            case "group" -> unless(Set.copyOf(kinds).equals(Set.of("primitive")), "Group", resource, "one or more primitives");
            default -> resource.hasAgent() ? Optional.empty()
                    : Optional.of("Primitive %s has no agent; expected class and type, or a template.".formatted(resource.name()));
        };
    }

    private static Optional<String> unless(boolean isValid, String kind, Preserved resource, String expected) {
        if (isValid) {
            return Optional.empty();
        }
        List<String> members = resource.members().stream().map(member -> member.kind() + " " + member.name()).toList();
        return Optional.of("%s %s contains %s; expected %s.".formatted(kind, resource.name(),
                members.isEmpty() ? "no resource" : Names.listed(members, 3), expected));
    }

    private static Problem rejected(Preserved resource, String message) {
        return Problem.of(message, resource.owner().id()).withCase("structure").atValue(resource.name()).because("Pacemaker rejects the CIB.");
    }

    private static Stream<Problem> emptyGroups(Facts facts) {
        Set<Element> withOtherMembers = PreservedResources.misplaced(facts.topology()).map(Preserved::owner).collect(Collectors.toSet());
        return facts.topology().all(Group.class).filter(group -> group.members().isEmpty() && !withOtherMembers.contains(group))
                .map(group -> Problem.of("Group %s has no members.".formatted(group.name()), group.id())
                .because("Pacemaker rejects a CIB with an empty group.")
                .fix(Remedy.remove(group)));
    }
}
