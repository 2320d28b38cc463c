package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Element;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Names;

/// What only reports has a say in where services run, unless it is told to have none.
final class Res35ReportsMoveNothing extends BuiltInRule {

    private static final String CRITICAL = "critical";

    Res35ReportsMoveNothing() {
        super(declare("RES-35").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean mendable = facts.version().supports(OptionHistory.Kind.META, CRITICAL, "false");
        PlacementTrials trials = PlacementTrials.of(facts);
        return Stream.of(facts.topology().all(Group.class).flatMap(group -> inGroup(facts, trials, group)),
                facts.colocations().all().stream().filter(each -> each.weight() >= Score.LIMIT && each.nodeAttribute().isEmpty())
                        .flatMap(each -> colocated(facts, trials, each).stream()),
                facts.startOrder().orders().stream().flatMap(each -> ordered(facts, each).stream())).flatMap(found -> found)
                .map(found -> mendable ? found.mend().map(found.problem()::fix).orElse(found.problem()) : found.problem());
    }

    private record Found(Problem problem, Optional<Edit> mend) {
    }

    /// Whether all that runs in a resource only reports.
    private static boolean isWatcher(Facts facts, Resource resource) {
        List<Primitive> parts = facts.resources().primitives(resource).toList();
        return !parts.isEmpty() && parts.stream().allMatch(one -> facts.agent(one).is(AgentTrait.WATCHER));
    }

    private static Stream<Found> inGroup(Facts facts, PlacementTrials trials, Group group) {
        List<Primitive> members = facts.resources().primitives(group).toList();
        return members.stream().filter(one -> facts.agent(one).is(AgentTrait.WATCHER)).flatMap(watcher -> {
            List<String> later = names(facts, members.subList(members.indexOf(watcher), members.size()));
            List<String> services = names(facts, members);
            return !later.isEmpty() ? Stream.of(needed(watcher, later, group, Optional.of(moveToEnd(group, watcher))))
                    : services.isEmpty() || !isCritical(facts, watcher)
                            || !trials.leavesWith(watcher, group, false).orElse(mayMove(facts, group))
                            ? Stream.empty() : Stream.of(followed(watcher, services, group));
        });
    }

    private static List<String> names(Facts facts, List<Primitive> members) {
        return members.stream().filter(each -> !facts.agent(each).mayBe(AgentTrait.WATCHER)).map(Primitive::name).toList();
    }

    private static Optional<Found> colocated(Facts facts, PlacementTrials trials, ColocationConstraint colocation) {
        Optional<Resource> resource = facts.resources().find(colocation.resource());
        Optional<Resource> with = facts.resources().find(colocation.with());
        if (resource.isEmpty() || with.isEmpty() || isWatcher(facts, resource.get()) == isWatcher(facts, with.get())) {
            return Optional.empty();
        }
        if (isWatcher(facts, with.get())) {
            return Optional
                    .of(needed(with.get(), List.of(colocation.resource()), colocation, written(facts, colocation).map(_ -> Remedy.change(
                            "Colocate %s with %s instead".formatted(colocation.with(), colocation.resource()), colocation.id(),
                            ColocationConstraint.class,
                            each -> new ColocationConstraint(each.id(), each.name(), /* resource= */ each.with(),
                                    /* role= */ each.withRole(), /* with= */ each.resource(), /* withRole= */ each.role(),
                                    each.score(), each.nodeAttribute(), each.influence(), each.foreign())))));
        }
        // an instance that is not promoted stands elsewhere, too
        boolean isPromoted = colocation.withRole().filter(Actions::isPromoted).isPresent();
        boolean follows = !(resource.get() instanceof Clone) && (!(facts.resources().outermost(with.get()) instanceof Clone) || isPromoted);
        return !follows || colocation.influence().map(CibBoolean::isFalse).orElseGet(() -> !isCritical(facts, resource.get()))
                || !trials.leavesWith(resource.get(), with.get(), isPromoted).orElse(mayMove(facts, with.get()))
                        ? Optional.empty() : Optional.of(followed(resource.get(), List.of(colocation.with()), colocation));
    }

    private static Optional<ColocationConstraint> written(Facts facts, ColocationConstraint colocation) {
        return facts.topology().find(colocation.id(), ColocationConstraint.class);
    }

    /// What waits for its start never runs when that fails.
    private static Optional<Found> ordered(Facts facts, OrderConstraint order) {
        Optional<Resource> watcher = facts.resources().find(order.first()).filter(first -> isWatcher(facts, first));
        boolean waits = order.isMandatory() && order.waitingAction().equals("start") && order.firstAction().filter("stop"::equals).isEmpty()
                && facts.resources().find(order.then()).filter(then -> !isWatcher(facts, then)).isPresent();
        return watcher.filter(_ -> waits).map(first -> new Found(Problem.of("%s cannot start if the monitoring resource %s fails."
                .formatted(order.then(), first.name()), first.id(), order.id()).withCase("required"),
                facts.topology().find(order.id(), OrderConstraint.class).map(_ -> Remedy.change(
                        "Start %s without waiting for %s".formatted(order.then(), first.name()), order.id(), OrderConstraint.class,
                        each -> each.withKind(Optional.of("Optional"))))));
    }

    private static Found needed(Resource watcher, List<String> services, Element binding, Optional<Edit> mend) {
        return new Found(Problem.of("%s cannot run if the monitoring resource %s fails."
                .formatted(Names.listed(services, 3), watcher.name()),
                watcher.id(), binding.id()).withCase("required"), mend.map(edit -> Remedy.both(edit, uncritical(watcher))));
    }

    private static Found followed(Resource watcher, List<String> services, Element binding) {
        return new Found(Problem.of(
                "If the monitoring resource %s fails to start, Pacemaker also moves %s."
                        .formatted(watcher.name(), Names.listed(services, 3)),
                watcher.id(), binding.id()).withCase("critical"), Optional.of(uncritical(watcher)));
    }

    /// If the nodes are unknown, any location constraint can leave a service only one of them.
    private static boolean mayMove(Facts facts, Resource service) {
        return !facts.nodes().clusterNodes().isEmpty() || facts.locations().of(facts.resources().outermost(service)).isEmpty();
    }

    private static boolean isCritical(Facts facts, Resource watcher) {
        return NvSet.text(watcher.metaAttributes(), CRITICAL)
                .or(() -> facts.resources().groupOf(watcher.name()).flatMap(group -> NvSet.text(group.metaAttributes(), CRITICAL)))
                .or(() -> NvSet.text(facts.topology().cluster().resourceDefaults(), CRITICAL)).filter(CibBoolean::isFalse).isEmpty();
    }

    private static Edit uncritical(Resource watcher) {
        return Remedy.setMeta(watcher, CRITICAL, "false");
    }

    private static Edit moveToEnd(Group group, Resource watcher) {
        return Remedy.change("Move %s to the end of %s".formatted(watcher.name(), group.name()), group.id(), Group.class, each -> {
            List<String> members = new ArrayList<>(each.members());
            return members.remove(watcher.name()) ? each.withMembers(Stream.concat(members.stream(), Stream.of(watcher.name())).toList())
                    : each;
        });
    }
}
