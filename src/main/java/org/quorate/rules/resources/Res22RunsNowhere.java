package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.explain.RootCause;
import org.quorate.simulate.explain.RootCauses;
import org.quorate.simulate.schedule.Reason;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Says what the scheduler leaves stopped although the whole cluster is up.
final class Res22RunsNowhere extends BuiltInRule {

    private static final int NAMED = 3;

    /// what other rules speak of, or an operator does at run time
    private static final Set<Reason> ELSEWHERE =
            Set.of(Reason.UNNOTIFIED, Reason.UNNAMED, Reason.MISCONFIGURED, Reason.NO_FENCING_DEVICE, Reason.UNMANAGED, Reason.STOP_ALL,
                    Reason.TICKET, Reason.LOCKED, Reason.STARTUP_FENCING, Reason.UNFENCING,
                    Reason.INSTANCES, Reason.CIRCLE, Reason.DEADLOCK, Reason.QUORUM, Reason.FENCING, Reason.UNFENCED, Reason.HELD,
                    Reason.PENDING);

    Res22RunsNowhere() {
        super(declare("RES-22").inputs(RequiredInputs.CIB.andNodes()).coverage(Coverage.PLACEMENT)
                .fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Placement placement = Placement.estimate(facts);
        RootCauses causes = RootCauses.of(facts, placement);
        Map<Resource, Idle> idle = new LinkedHashMap<>();
        placement.idle().stream()
                .filter(each -> !ELSEWHERE.contains(each.root()) && !isFenceDevice(facts, each.resource()) && !isTiedToMachine(facts, each))
                .forEach(each -> causes.whole(each.resource()).ifPresent(whole -> idle.merge(whole, each,
                        (first, later) -> later.isRootCause() && !first.isRootCause() ? later : first)));
        Map<Resource, Problem> problems = new LinkedHashMap<>();
        idle.forEach((resource, each) -> problem(facts, resource, each).ifPresent(problem -> problems.put(resource,
                causes.behind(resource.name()).flatMap(RootCause::enable).filter(_ -> each.isRootCause()).map(problem::choice)
                        .orElse(problem))));
        List<Stopped> all = problems.entrySet().stream()
                .map(each -> new Stopped(each.getKey(), each.getValue(), causes.behind(each.getKey().name()))).toList();
        return Problem.byCause(all, each -> each.cause().map(RootCause::resource).orElse(each.resource()).id(),
                same -> merged(same, problems));
    }

    private record Stopped(Resource resource, Problem problem, Optional<RootCause> cause) {
    }

    /// Describes a root cause with the dependents whose findings are not accepted.
    private static Problem merged(List<Stopped> same, Map<Resource, Problem> problems) {
        if (same.size() == 1) {
            return same.getFirst().problem();
        }
        RootCause cause = same.getFirst().cause().orElseThrow();
        Problem root = problems.getOrDefault(cause.resource(),
                Problem.of(cause.headline() + ".", cause.resource().id()).withCase("dependency"));
        List<Resource> dependents = same.stream().map(Stopped::resource).filter(each -> !each.equals(cause.resource())).toList();
        List<String> names = dependents.stream().map(Resource::name).toList();
        boolean isError = same.stream().anyMatch(each -> each.problem().severity().isEmpty());
        String message = "%s %s %s on %s and cannot start.".formatted(root.message(), Names.listed(names, NAMED),
                Count.form(names.size(), "depends", "depend"), cause.resource().name());
        Problem problem = new Problem(message,
                Stream.concat(root.subjects().stream(), dependents.stream().map(Resource::id)).distinct().toList(),
                root.because(), root.fixes(), Optional.of(isError ? Severity.ERROR : Severity.WARNING), root.meant(), Optional.empty(),
                root.caseId(), root.target(), Optional.empty());
        return names.size() <= NAMED + 1 ? problem : problem.because("The stopped dependents are %s.".formatted(Ranges.ifMany(names)));
    }

    /// the rules on fencing speak of these: a device that does not run can fence
    private static boolean isFenceDevice(Facts facts, String resource) {
        return facts.resources().find(resource).filter(found -> found instanceof Primitive primitive && facts.isFenceDevice(primitive))
                .isPresent();
    }

    /// REM-19 speaks of services that belong into a guest node and are tied to its machine
    private static boolean isTiedToMachine(Facts facts, Idle idle) {
        return idle.reason() == Reason.COLOCATION && idle.roleLacks() && idle.obstacle().needed().flatMap(facts.resources()::find)
                .filter(needed -> needed instanceof Primitive machine && machine.guestNode().isPresent()).isPresent();
    }

    private static Optional<Problem> problem(Facts facts, Resource resource, Idle idle) {
        String name = resource.name();
        List<Constraint> constraints = idle.obstacle().constraints().stream()
                .flatMap(each -> facts.topology().named(Constraint.class, each).stream()).toList();
        if (idle.reason() == Reason.TARGET_ROLE) {
            return Optional.of(Problem.of("%s is disabled by target-role.".formatted(name), resource.id())
                    .withCase("disabled").at("target-role").as(Severity.INFO));
        }
        if (idle.obstacle().needed().isPresent()) {
            return Optional.of(waiting(facts, resource, idle, idle.obstacle().needed().get(), constraints));
        }
        List<Node> eligible = facts.locations().allowed(resource);
        Placement placement = Placement.estimate(facts);
        if (!eligible.isEmpty() && eligible.stream().allMatch(node -> hasUnmanagedProvider(facts, placement, node))) {
            return Optional.empty();
        }
        return switch (idle.reason()) {
            case BANNED -> constraints.isEmpty() ? avoided(facts, resource) : Optional.of(banned(facts, resource, constraints));
            case NO_NODE ->
                    Optional.of(about("%s cannot start: none of its eligible nodes is available.".formatted(name), resource, constraints)
                            .withCase("no-node-online")
                            .as(Severity.WARNING));
            default -> Optional.of(about("%s cannot start: %s.".formatted(name, idle.reason().text()), resource, constraints)
                    .withCase(caseOf(idle.reason())));
        };
    }

    /// No configuration says whether such a remote or guest node is online. OPS-01 reports its resource.
    private static boolean hasUnmanagedProvider(Facts facts, Placement placement, Node node) {
        return facts.topology().find(node.element(), Primitive.class).map(Primitive::name).filter(placement.unmanaged()::contains)
                .isPresent();
    }

    /// A finite negative score also prevents a start. RES-06 reports this in an opt-in cluster.
    private static Optional<Problem> avoided(Facts facts, Resource resource) {
        List<Constraint> bans =
                facts.nodes().all().stream().<Constraint>flatMap(node -> facts.locations().bans(resource, node).stream()).distinct()
                        .toList();
        boolean isCause = facts.locations().isSymmetric() && !bans.isEmpty() && facts.locations().allowed(resource).isEmpty();
        return isCause ? Optional.of(banned(facts, resource, bans)) : Optional.empty();
    }

    private static Problem banned(Facts facts, Resource resource, List<Constraint> constraints) {
        List<String> unknown = constraints.stream().filter(LocationConstraint.class::isInstance).map(LocationConstraint.class::cast)
                .flatMap(ToldAttributes::asked).distinct().filter(facts.toldAttributes().unknown()::contains).toList();
        if (!unknown.isEmpty()) {
            return about("%s cannot start until node attribute %s is set, but the configuration never sets it."
                    .formatted(resource.name(), Names.listed(unknown)), resource, constraints)
                    .withCase("missing-attribute").as(Severity.WARNING)
                    .because("%s %s on the attribute.".formatted(Names.listed(constraints.stream().map(Element::name).toList()),
                            Count.form(constraints.size(), "depends", "depend")));
        }
        Problem problem = about("%s has no eligible node: %s %s every node.".formatted(resource.name(),
                Names.listed(constraints.stream().map(Element::name).toList()), Count.form(constraints.size(), "excludes", "exclude")),
                resource,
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
            return about("%s has no eligible node: it is colocated with %s%s, but is allowed only on %s, and %s only on %s."
                    .formatted(resource.name(), needed, by, allowed(facts, resource), needed, allowed(facts, apart.get())), resource,
                    constraints).withCase("no-eligible-node");
        }
        Optional<Primitive> disabledMember = facts.resources().find(needed).stream().flatMap(facts.resources()::primitives)
                .filter(DisabledResources.of(facts)::contains).findFirst();
        if (idle.roleLacks() && disabledMember.isPresent()) {
            return about("%s cannot start: it depends on %s%s, whose member %s is disabled."
                    .formatted(resource.name(), needed, by, disabledMember.get().name()), resource, constraints)
                    .withCase("dependency").as(Severity.WARNING);
        }
        if (idle.roleLacks() && idle.reason() == Reason.COLOCATION && constraints.isEmpty()) {
            Optional<Problem> torn = torn(facts, resource, needed);
            if (torn.isPresent()) {
                return torn.get();
            }
        }
        if (idle.roleLacks() && idle.reason() != Reason.COLOCATION && facts.nodes().find(needed).isPresent()) {
            return about("%s cannot start: it needs the node %s, which accepts no resources.".formatted(resource.name(), needed), resource,
                    constraints).withCase("no-eligible-node");
        }
        if (idle.roleLacks()) {
            return idle.reason() == Reason.COLOCATION
                    ? about("%s has no eligible node because of its colocation with %s%s."
                            .formatted(resource.name(), needed, by), resource, constraints)
                            .withCase("no-eligible-node")
                    : unpromoted(facts,
                            about("%s cannot start: it waits for the promotion of %s, which is never promoted%s."
                                    .formatted(resource.name(), needed, by),
                                    resource, constraints).withCase("dependency"), needed);
        }
        boolean isOff = idle.root() == Reason.TARGET_ROLE;
        Problem problem =
                about("%s cannot start: it depends on %s, which %s%s.".formatted(resource.name(), needed,
                        isOff ? "is stopped" : "cannot run", by), resource, constraints).withCase("dependency");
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
                                .of(("%s has no eligible node: it must run both with %s (constraint %s) and with %s (group %s), "
                                        + "which are placed separately.")
                                        .formatted(member.name(), own.with(), own.name(), needed, group.name()), own.id(), member.id())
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
            case CAPACITY -> "capacity";
            case UNNOTIFIED, UNNAMED, MISCONFIGURED -> "agent-refuses";
            default -> "no-eligible-node";
        };
    }

    private static Problem about(String message, Resource resource, List<Constraint> constraints) {
        return Problem.of(message, Stream.concat(Stream.of(resource.id()), constraints.stream().map(Constraint::id)).toList());
    }
}
