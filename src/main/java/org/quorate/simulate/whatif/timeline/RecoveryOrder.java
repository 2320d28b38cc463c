package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Awaits;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;

/// When each action of a recovery begins: once all is over that comes before it. What is independent goes on at the same time.
///
/// Source: lib/pacemaker/pcmk_sched_ordering.c, pcmk_sched_group.c, pcmk_sched_clone.c, pcmk_sched_promotable.c (`internal_constraints`)
final class RecoveryOrder {

    private final Facts facts;
    private final IdentityHashMap<RecoveryAction, Long> startDelays = new IdentityHashMap<>();
    private final List<RecoveryAction> actions;
    private final Map<String, List<RecoveryAction>> byResource;
    private final IdentityHashMap<RecoveryAction, List<RecoveryAction>> before = new IdentityHashMap<>();
    private final IdentityHashMap<RecoveryAction, When> begins = new IdentityHashMap<>();
    private final IdentityHashMap<RecoveryAction, Boolean> unmeasured = new IdentityHashMap<>();

    RecoveryOrder(Facts facts, Course course, List<RecoveryAction> actions) {
        SchedulingProblem problem = course.decision().problem();
        this.facts = facts;
        this.actions = actions;
        byResource = actions.stream().collect(Collectors.groupingBy(action -> action.primitive().name()));
        actions.forEach(action -> before.put(action, new ArrayList<>()));
        Map<String, List<RecoveryAction>> byInstance = actions.stream().collect(Collectors.groupingBy(action -> action.fate().instance()));
        byInstance.values().forEach(own -> link(own, own, (first, then) -> first.deed().compareTo(then.deed()) < 0));
        facts.resources().all().forEach(this::addParts);
        facts.startOrder().orders().forEach(this::addOrder);
        addNodes(course);
        Map<String, List<RecoveryAction>> byContainer =
                actions.stream().collect(Collectors.groupingBy(action -> problem.container(action.place()).orElse("")));
        actions.stream().filter(RecoveryAction::isOfContainer)
                .forEach(container -> addInside(container, byContainer.getOrDefault(container.fate().instance(), List.of())));
    }

    /// The service of a bundle starts after its container, and stops before it.
    private void addInside(RecoveryAction container, List<RecoveryAction> inside) {
        if (container.deed().isEnd()) {
            link(inside, List.of(container), (first, _) -> first.deed().isEnd());
        } else {
            link(List.of(container), inside, (_, then) -> !then.deed().isEnd());
        }
    }

    List<RecoveryAction> actions() {
        return actions;
    }

    /// Calculates when some actions begin. The other actions keep their times.
    ///
    /// @param earliest when an action can begin if it waits for no other action
    void schedule(List<RecoveryAction> pending, Function<RecoveryAction, When> earliest) {
        pending.forEach(begins::remove);
        pending.forEach(action -> schedule(action, earliest));
    }

    private void schedule(RecoveryAction action, Function<RecoveryAction, When> earliest) {
        if (!begins.containsKey(action)) {
            // where the configuration has a circle, the action at which it closes does not wait
            begins.put(action, earliest.apply(action));
            List<RecoveryAction> firsts = before.getOrDefault(action, List.of());
            firsts.forEach(first -> schedule(first, earliest));
            begins.put(action, firsts.stream().map(this::end).reduce(begin(action), When::later));
        }
    }

    When begin(RecoveryAction action) {
        return Objects.requireNonNull(begins.get(action));
    }

    When end(RecoveryAction action) {
        long delay = startDelays.computeIfAbsent(action, this::startDelay);
        return begin(action).plus(delay + action.typical(), delay + action.limit());
    }

    /// Returns the `start-delay` of the action's operations, in ms.
    long startDelay(RecoveryAction action) {
        if (action.isImplied()) {
            return 0;
        }
        Stream<String> operations = switch (action.deed()) {
            case BOOT -> Stream.empty();
            case MIGRATE -> Stream.of("migrate_to", "migrate_from");
            case DEMOTE, STOP, START, PROMOTE -> Stream.of(action.deed().name().toLowerCase(Locale.ROOT));
        };
        return operations.mapToLong(name -> facts.actions().startDelay(action.primitive(), name)).sum();
    }

    /// Whether an action, or one that it waits for, starts or promotes a database without a typical time for that operation.
    boolean awaitsUnmeasuredDatabase(RecoveryAction action) {
        return dependsOn(action, this::isUnmeasuredDatabase, unmeasured);
    }

    private boolean isUnmeasuredDatabase(RecoveryAction action) {
        boolean lacksTime = switch (action.deed()) {
            case START -> action.primitive().times().start().isEmpty()
                    && RecoverySteps.startBeforeTakeover(facts, action.primitive(), action.fate()).isEmpty();
            case PROMOTE -> action.primitive().times().promote().isEmpty();
            case DEMOTE, STOP, MIGRATE, BOOT -> false;
        };
        return lacksTime && facts.agent(action.primitive()).is(AgentTrait.DATABASE);
    }

    /// Whether an action, or any that it waits for, matches.
    boolean dependsOn(RecoveryAction action, Predicate<RecoveryAction> matches, IdentityHashMap<RecoveryAction, Boolean> answers) {
        Boolean known = answers.putIfAbsent(action, false);
        if (known != null) {
            return known;
        }
        boolean depends = matches.test(action)
                || before.getOrDefault(action, List.of()).stream().anyMatch(first -> dependsOn(first, matches, answers));
        answers.put(action, depends);
        return depends;
    }

    private void link(List<RecoveryAction> firsts, List<RecoveryAction> thens, BiPredicate<RecoveryAction, RecoveryAction> which) {
        thens.forEach(then -> firsts.stream().filter(first -> first != then && which.test(first, then))
                .forEach(before.getOrDefault(then, new ArrayList<>())::add));
    }

    private List<RecoveryAction> of(Resource resource) {
        return Stream.<Resource>concat(Stream.of(resource).filter(Bundle.class::isInstance), facts.resources().primitives(resource))
                .flatMap(part -> byResource.getOrDefault(part.name(), List.of()).stream()).toList();
    }

    /// Members start one after the other and stop the other way round. A group or clone stops before it starts, and starts before it is
    /// promoted.
    private void addParts(Resource resource) {
        if (resource instanceof Clone clone) {
            List<RecoveryAction> all = of(clone);
            link(all, all, (first, then) -> first.deed().compareTo(then.deed()) < 0);
            addLostInstances(all);
        } else if (resource instanceof Bundle bundle) {
            addLostInstances(of(bundle).stream().filter(action -> !action.isOfContainer()).toList());
        } else if (resource instanceof Group group) {
            List<RecoveryAction> all = of(group);
            boolean ordered = NvSet.text(group.metaAttributes(), "ordered").filter(CibBoolean::isFalse).isEmpty();
            link(all, all,
                    (first, then) -> first.number().equals(then.number())
                            && (first.deed().isEnd() && first.deed().compareTo(then.deed()) < 0
                                    || ordered && isAlike(first, then) && isEarlier(group, first, then) != first.deed().isEnd()));
        }
    }

    /// A clone stops its healthy instances only when the lost ones count as stopped.
    ///
    /// Source: lib/pacemaker/pcmk_sched_fencing.c (`order_stop_vs_fencing`)
    private void addLostInstances(List<RecoveryAction> ofClone) {
        Map<Boolean, List<RecoveryAction>> stops =
                ofClone.stream().filter(action -> action.deed() == Deed.STOP).collect(Collectors.partitioningBy(RecoveryAction::isImplied));
        link(stops.getOrDefault(true, List.of()), stops.getOrDefault(false, List.of()), (_, _) -> true);
    }

    private static boolean isAlike(RecoveryAction one, RecoveryAction other) {
        return one.deed() == other.deed() || one.isCalled("start") && other.isCalled("start");
    }

    private static boolean isEarlier(Group group, RecoveryAction one, RecoveryAction other) {
        return group.members().indexOf(one.fate().resource()) < group.members().indexOf(other.fate().resource());
    }

    private void addOrder(OrderConstraint order) {
        Optional<Resource> first = facts.resources().find(order.first());
        Optional<Resource> then = facts.resources().find(order.then());
        if (first.isEmpty() || then.isEmpty()) {
            return;
        }
        List<RecoveryAction> firsts = of(first.get());
        List<RecoveryAction> thens = of(then.get());
        String action = order.firstAction().orElse("start");
        String thenAction = order.thenAction().orElse(action);
        boolean paired = first.get() instanceof Clone && then.get() instanceof Clone clone
                && clone.meta("interleave").filter(CibBoolean::isTrue).isPresent();
        link(firsts, thens,
                (one, other) -> one.isCalled(action) && other.isCalled(thenAction) && (!paired || one.place().equals(other.place())));
        if (order.symmetrical().map(CibBoolean::isTrue).orElse(order.kind().filter("Serialize"::equalsIgnoreCase).isEmpty())) {
            link(thens, firsts, (one, other) -> one.isCalled(opposite(thenAction)) && other.isCalled(opposite(action))
                    && !(one.deed() == Deed.MIGRATE && other.deed() == Deed.MIGRATE)
                    && (!paired || one.place().equals(other.place())));
        }
    }

    private static String opposite(String action) {
        return switch (action) {
            case "stop" -> "start";
            case "promote" -> "demote";
            case "demote" -> "promote";
            default -> "stop";
        };
    }

    /// A resource on a remote or guest node starts once that is connected, and stops before its VM does. If it moves there, it keeps
    /// running until then. A remote node that has lost the holder of its connection executes nothing until it is connected again.
    /// If the stop of a VM fences its guest node, all that waits for fencing follows that stop.
    ///
    /// Source: lib/pacemaker/pcmk_sched_remote.c (`pcmk__order_remote_connection_actions`)
    private void addNodes(Course course) {
        Map<String, List<RecoveryAction>> byPlace = new HashMap<>();
        Map<String, List<RecoveryAction>> arriving = new HashMap<>();
        for (RecoveryAction action : actions) {
            byPlace.computeIfAbsent(action.place(), _ -> new ArrayList<>()).add(action);
            containerHost(action, course).ifPresent(host -> byPlace.computeIfAbsent(host, _ -> new ArrayList<>()).add(action));
            if (action.deed() == Deed.STOP && action.fate().turn() == Turn.MOVED) {
                arriving.computeIfAbsent(action.fate().to().orElseThrow(), _ -> new ArrayList<>()).add(action);
            }
        }
        for (RecoveryAction bringer : actions) {
            List<RecoveryAction> inside = byPlace.getOrDefault(bringer.name(), List.of());
            if (bringer.deed() == Deed.STOP && !bringer.isImplied() && course.isStoppedToFence(bringer.fate().instance())) {
                link(List.of(bringer), actions, (_, then) -> then.awaits() == Awaits.FENCING || then.awaits() == Awaits.REMOTE_FENCING);
            } else if (bringer.deed() == Deed.STOP) {
                link(inside, List.of(bringer), (first, _) -> first.deed() == Deed.STOP);
            } else if (bringer.deed() == Deed.BOOT || facts.isRemoteConnection(bringer.primitive())) {
                boolean hasLostHolder = bringer.deed() == Deed.START && bringer.fate().from().filter(course::isAlive).isEmpty();
                link(List.of(bringer), inside, (_, then) -> !then.deed().isEnd() || hasLostHolder && !then.isImplied());
                link(List.of(bringer), arriving.getOrDefault(bringer.name(), List.of()), (_, _) -> true);
            }
        }
    }

    /// Returns the node that runs the container in which an action is executed.
    private static Optional<String> containerHost(RecoveryAction action, Course course) {
        return course.decision().problem().container(action.place()).map(course.decision().assignment()::place).flatMap(Placed::runsOn);
    }
}
