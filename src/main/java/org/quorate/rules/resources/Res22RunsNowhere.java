package org.quorate.rules.resources;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.ToldAttributes;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Reason;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Says what the scheduler leaves stopped although the whole cluster is up.
final class Res22RunsNowhere implements Rule {

    private static final int NAMED = 3;

    /// what other rules speak of, or an operator does at run time
    private static final Set<Reason> ELSEWHERE =
            Set.of(Reason.UNNOTIFIED, Reason.UNNAMED, Reason.MISCONFIGURED, Reason.NO_FENCING_DEVICE, Reason.UNMANAGED, Reason.STOP_ALL,
                    Reason.TICKET,
                    Reason.LOCKED,
                    Reason.INSTANCES, Reason.CIRCLE, Reason.DEADLOCK, Reason.QUORUM, Reason.FENCING, Reason.UNFENCED, Reason.HELD,
                    Reason.PENDING);

    @Override
    public String id() {
        return "RES-22";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.andNodes();
    }

    @Override
    public Coverage coverage() {
        return Coverage.PLACEMENT;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Idle> idle = Placement.estimate(facts).idle();
        Set<String> stopped = idle.stream().map(Idle::resource).collect(Collectors.toSet());
        Set<Resource> named = new HashSet<>();
        Map<String, Idle> byName = idle.stream().collect(Collectors.toMap(Idle::resource, each -> each));
        List<Stopped> all = idle.stream()
                .filter(each -> !ELSEWHERE.contains(each.root()) && !isFenceDevice(facts, each.resource()) && !isTiedToMachine(facts, each))
                .flatMap(each -> facts.resources().find(each.resource()).map(resource -> whole(facts, resource, stopped)).filter(named::add)
                        .flatMap(resource -> problem(facts, resource, each).map(problem -> new Stopped(resource, problem,
                                disabled(facts, each, byName, new HashSet<>()).map(root -> whole(facts, root, stopped))))).stream())
                .toList();
        return Problem.byCause(all, each -> each.disabled().orElse(each.resource()).id(), Res22RunsNowhere::merged);
    }

    /// @param disabled the disabled resource that it is, or that it depends on
    private record Stopped(Resource resource, Problem problem, Optional<Resource> disabled) {
    }

    private static Optional<Resource> disabled(Facts facts, Idle idle, Map<String, Idle> byName, Set<String> seen) {
        if (idle.reason() == Reason.TARGET_ROLE) {
            return facts.resources().find(idle.resource());
        }
        return idle.obstacle().needed().filter(needed -> idle.root() == Reason.TARGET_ROLE && seen.add(needed))
                .flatMap(facts.resources()::find).stream().flatMap(facts.resources()::primitives)
                .flatMap(needed -> Stream.ofNullable(byName.get(needed.name()))).findFirst()
                .flatMap(needed -> disabled(facts, needed, byName, seen));
    }

    private static Problem merged(List<Stopped> same) {
        if (same.size() == 1) {
            return same.getFirst().problem();
        }
        Resource disabled = same.getFirst().disabled().orElseThrow();
        List<Resource> dependents = same.stream().map(Stopped::resource).filter(each -> !each.equals(disabled)).toList();
        List<String> names = dependents.stream().map(Resource::name).toList();
        boolean isError = same.stream().anyMatch(each -> each.problem().severity().isEmpty());
        Problem problem = Problem.of("%s is disabled by target-role, so %s %s not start.".formatted(disabled.name(),
                Names.listed(names, NAMED), Count.form(names.size(), "does", "do")),
                Stream.concat(Stream.of(disabled), dependents.stream()).map(Resource::id).toList())
                .withCase("disabled").at("target-role").as(isError ? Severity.ERROR : Severity.WARNING);
        return names.size() <= NAMED ? problem : problem.because("Its dependents are %s.".formatted(Names.listed(names, names.size())));
    }

    /// the rules on fencing speak of these: a device that does not run can fence
    private static boolean isFenceDevice(Facts facts, String resource) {
        return facts.resources().find(resource).filter(found -> found instanceof Primitive primitive && primitive.isFenceDevice())
                .isPresent();
    }

    /// REM-19 speaks of services that belong into a guest node and are tied to its machine
    private static boolean isTiedToMachine(Facts facts, Idle idle) {
        return idle.reason() == Reason.COLOCATION && idle.roleLacks() && idle.obstacle().needed().flatMap(facts.resources()::find)
                .filter(needed -> needed instanceof Primitive machine && machine.guestNode().isPresent()).isPresent();
    }

    /// the group or clone of which nothing runs
    private static Resource whole(Facts facts, Resource resource, Set<String> stopped) {
        return facts.resources().parent(resource.name())
                .filter(parent -> facts.resources().primitives(parent).allMatch(primitive -> stopped.contains(primitive.name())))
                .map(parent -> whole(facts, parent, stopped)).orElse(resource);
    }

    private static Optional<Problem> problem(Facts facts, Resource resource, Idle idle) {
        String name = resource.name();
        List<Constraint> constraints = idle.obstacle().constraints().stream()
                .flatMap(each -> facts.topology().named(Constraint.class, each).stream()).toList();
        if (idle.reason() == Reason.TARGET_ROLE) {
            return Optional.of(Problem.of("%s is switched off by target-role.".formatted(name), resource.id())
                    .withCase("disabled").at("target-role").as(Severity.INFO));
        }
        if (idle.obstacle().needed().isPresent()) {
            return Optional.of(waiting(facts, resource, idle, idle.obstacle().needed().get(), constraints));
        }
        return switch (idle.reason()) {
            case BANNED -> constraints.isEmpty() ? Optional.empty() : Optional.of(banned(facts, resource, constraints));
            case NO_NODE ->
                    Optional.of(about("%s does not start: no node that may run it is in service.".formatted(name), resource, constraints)
                            .withCase("no-node-online")
                            .as(Severity.WARNING));
            default -> Optional.of(about("%s can run nowhere: %s.".formatted(name, idle.reason().text()), resource, constraints)
                    .withCase(caseOf(idle.reason())));
        };
    }

    private static Problem banned(Facts facts, Resource resource, List<Constraint> constraints) {
        List<String> unknown = constraints.stream().filter(LocationConstraint.class::isInstance).map(LocationConstraint.class::cast)
                .flatMap(ToldAttributes::asked).distinct().filter(facts.toldAttributes().unknown()::contains).toList();
        if (!unknown.isEmpty()) {
            return about("%s runs only where something sets the node attribute %s, and nothing in the configuration does."
                    .formatted(resource.name(), Names.listed(unknown)), resource, constraints)
                    .withCase("missing-attribute").as(Severity.WARNING)
                    .because("%s %s for it.".formatted(Names.listed(constraints.stream().map(Element::name).toList()),
                            Count.form(constraints.size(), "asks", "ask")));
        }
        Problem problem = about("%s can run nowhere: %s %s every node out for it.".formatted(resource.name(),
                Names.listed(constraints.stream().map(Element::name).toList()), Count.form(constraints.size(), "rules", "rule")), resource,
                constraints).withCase("banned");
        List<Constraint> left = constraints.stream().filter(Constraint::isLeftByCommand).toList();
        return left.isEmpty() ? problem : problem.fix(ResourceRemedy.drop(left));
    }

    private static Problem waiting(Facts facts, Resource resource, Idle idle, String needed, List<Constraint> constraints) {
        String by = constraints.isEmpty() ? "" : " (%s)".formatted(Names.listed(constraints.stream().map(Element::name).toList()));
        Optional<Resource> apart = facts.resources().find(needed)
                .filter(other -> idle.reason() == Reason.COLOCATION && facts.locations().areApart(resource, other)
                        && constraints.stream().anyMatch(each -> each instanceof ColocationConstraint pair && pair.weight() > 0));
        if (apart.isPresent()) {
            return about("%s can run nowhere: it has to run with %s%s, but may run only on %s, and %s only on %s."
                    .formatted(resource.name(), needed, by, allowed(facts, resource), needed, allowed(facts, apart.get())), resource,
                    constraints).withCase("no-eligible-node");
        }
        if (idle.roleLacks() && idle.reason() == Reason.COLOCATION && constraints.isEmpty()) {
            Optional<Problem> torn = torn(facts, resource, needed);
            if (torn.isPresent()) {
                return torn.get();
            }
        }
        if (idle.roleLacks()) {
            return idle.reason() == Reason.COLOCATION
                    ? about("%s can run nowhere: %s leaves it no node%s.".formatted(resource.name(), needed, by), resource, constraints)
                            .withCase("no-eligible-node")
                    : unpromoted(facts,
                            about("%s can run nowhere: it needs %s promoted, which never is%s.".formatted(resource.name(), needed, by),
                                    resource, constraints).withCase("dependency"), needed);
        }
        boolean isOff = idle.root() == Reason.TARGET_ROLE;
        Problem problem =
                about("%s %s: it needs %s, which %s%s.".formatted(resource.name(), isOff ? "does not start" : "can run nowhere", needed,
                        isOff ? "is stopped" : "can run nowhere", by), resource, constraints).withCase("dependency");
        return isOff || idle.root() == Reason.NO_NODE ? problem.as(Severity.WARNING) : problem;
    }

    private static String allowed(Facts facts, Resource resource) {
        return Names.listed(facts.locations().allowed(resource).stream().map(Node::name).toList(), 3);
    }

    /// A member of a group that has a colocation of its own, which the members before it do not follow.
    private static Optional<Problem> torn(Facts facts, Resource member, String needed) {
        return facts.resources().groupOf(member.name()).filter(group -> group.members().contains(needed))
                .flatMap(group -> facts.colocations().constraints().stream().filter(each -> each.resource().equals(member.name()))
                        .findFirst()
                        .map(own -> Problem
                                .of("%s can run nowhere: %s ties it to %s, and %s of its group %s is placed without regard to that."
                                        .formatted(member.name(), own.name(), own.with(), needed, group.name()), own.id(), member.id())
                                .withCase("group-member")));
    }

    private static Problem unpromoted(Facts facts, Problem problem, String needed) {
        return facts.resources().find(needed).filter(Clone.class::isInstance).map(Clone.class::cast)
                .filter(clone -> !clone.isPromotable()
                        && facts.resources().primitives(clone).allMatch(each -> Actions.mayPromote(each.agent())))
                .map(clone -> problem.fix(Remedy.setMeta(clone, "promotable", "true"))).orElse(problem);
    }

    private static String caseOf(Reason reason) {
        return switch (reason) {
            case REFUSED -> "needs-fencing";
            case GROUP -> "group-member";
            default -> "no-eligible-node";
        };
    }

    private static Problem about(String message, Resource resource, List<Constraint> constraints) {
        return Problem.of(message, Stream.concat(Stream.of(resource.id()), constraints.stream().map(Constraint::id)).toList());
    }
}
