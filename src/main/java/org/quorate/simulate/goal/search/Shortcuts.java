package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceAvailability.Outlook;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.FailureKind;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Loads;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.sweep.Statement;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lets one move or failure stand for all that differ from it only in names and sizes. Safe for several threads.
///
/// Nodes, resources and failures are alike if they have one colour in a [Colouring] of the configuration, the placement and the
/// [FailureScope]s. That leaves out the scheduler's tie-breakers, so [#of] returns nothing where these can decide a verdict.
final class Shortcuts {

    /// Two moves with the same class lead to states that differ only in names and sizes.
    ///
    /// @param resource its colour in the start state
    /// @param target   the colour of the node as seen from the resource, which tells its score and its partners there
    /// @param hasRoom  whether the resource fits beside those that run on the node
    record MoveClass(long resource, long target, boolean hasRoom) {
    }

    /// Two resources with the same class have the same classes of moves.
    private record ResourceClass(long colour, Loads.Demand demand) {
    }

    private final KindFailures failures;
    private final SearchContext context;
    private final Facts facts;
    private final Colouring configured;
    private final Colouring start;
    private final Map<String, Colouring> seenFrom = new ConcurrentHashMap<>();
    /// The demands of the resources that start on each node.
    private final Map<String, List<Loads.Demand>> residents = new HashMap<>();
    private final Lazy<Map<MoveClass, Event.Move>> moves = new Lazy<>(this::findMoves);

    private Shortcuts(KindFailures failures, List<Statement> ofFailures) {
        this.failures = failures;
        context = failures.context();
        facts = context.whatIf().facts();
        List<Statement> all = new ArrayList<>(context.statements().withoutUtilization());
        all.addAll(ofFailures);
        context.paths().destinations().forEach((user, destinations) -> all.add(new Statement("connects to", List.of(user, destinations))));
        configured = Colouring.of(all);
        start = in(context.whatIf().running());
        Set<List<String>> counted = new HashSet<>();
        context.whatIf().running().placement().forEach((instance, node) -> topLevel(instance)
                .filter(resource -> counted.add(List.of(resource.name(), node))).map(resource -> context.loads().demand(resource.name()))
                .filter(demand -> !demand.isEmpty())
                .ifPresent(demand -> residents.computeIfAbsent(node, _ -> new ArrayList<>()).add(demand)));
    }

    /// Returns empty if the result of a failure can depend on names or sizes.
    static Optional<Shortcuts> of(KindFailures failures) {
        if (!areSound(failures)) {
            return Optional.empty();
        }
        List<Statement> statements = new ArrayList<>();
        scopes(failures).forEach(scope -> statements.addAll(scope.statements()));
        if (furtherLosses(failures) > 0) {
            for (GoalFailure failure : failures.singles()) {
                statements.addAll(sharedWithOtherLosses(failures.context(), failure, failures.duringMaintenance()));
            }
        }
        return Optional.of(new Shortcuts(failures, statements));
    }

    /// Whether a move changes the results only of those failures that affect the [MovedResources].
    static boolean leaveOthersUnaffected(KindFailures failures) {
        SearchContext context = failures.context();
        return areSound(failures) && context.places().movable().stream().noneMatch(context.competition()::canBeDisplaced);
    }

    /// The result of a cold start depends on names, because it places everything.
    private static boolean areSound(KindFailures failures) {
        SearchContext context = failures.context();
        Facts facts = context.whatIf().facts();
        if (failures.kind() == FailureKind.COLD_START || context.statements().readsSpelling() || context.paths().needsPlacement()
                || context.whatIf().hasFailingOperations()
                || context.places().movable().stream().anyMatch(resource -> drifts(context, resource))) {
            return false;
        }
        List<Node> guests = facts.nodes().of(Node.Kind.GUEST).toList();
        List<Set<Node>> losses = scopes(failures).stream().map(scope -> withGuests(context, scope.nodes(), guests)).toList();
        return context.competition().leavesRoom(losses, furtherLosses(failures));
    }

    private static List<FailureScope> scopes(KindFailures failures) {
        SearchContext context = failures.context();
        List<GoalFailure> described = new ArrayList<>(failures.singles());
        if (failures.kind() == FailureKind.CRASH || failures.duringMaintenance()) {
            // These can get a node fenced, or take it away.
            described.addAll(context.failures().of(FailureKind.HOST, context.whatIf().running()));
        }
        return described.stream().distinct().map(context::scope).toList();
    }

    private static int furtherLosses(KindFailures failures) {
        return (failures.duringMaintenance() ? 1 : 0) + failures.mostAtOnce() - 1;
    }

    /// Whether Pacemaker can move a resource after any failure, only to balance the load.
    private static boolean drifts(SearchContext context, String name) {
        Facts facts = context.whatIf().facts();
        Resource resource = facts.resources().find(name).orElseThrow();
        SchedulingProblem problem = context.whatIf().running().running().problem();
        if (facts.resources().primitives(resource).flatMap(each -> problem.instances(each.name()).stream()).anyMatch(problem::isSticky)) {
            return false;
        }
        List<Integer> scores = facts.colocations().places(resource, facts.locations()).stream()
                .flatMap(node -> facts.locations().score(resource, node).stream()).sorted().toList();
        int instances = context.loads().demand(name).instances();
        return scores.size() > instances && scores.get(scores.size() - instances).equals(scores.get(scores.size() - instances - 1));
    }

    /// After a move, any one guest node can be on a failing host.
    private static Set<Node> withGuests(SearchContext context, Set<Node> lost, List<Node> guests) {
        if (guests.isEmpty()) {
            return lost;
        }
        Set<Node> all = new HashSet<>(lost);
        ClusterCondition running = context.whatIf().running();
        boolean hasGuestElsewhere = false;
        for (Node guest : guests) {
            Optional<Node> host =
                    Optional.ofNullable(running.placement().get(guest.name())).flatMap(context.whatIf().facts().nodes()::find);
            if (host.filter(lost::contains).isPresent()) {
                all.add(guest);
            } else if (!hasGuestElsewhere && !lost.isEmpty()) {
                hasGuestElsewhere = all.add(guest);
            }
        }
        return all;
    }

    /// Of two losses, one can take the only node that can fence the other, or both can wait for one fence device. While a cluster node
    /// is down, any path of another one can decide quorum.
    private static List<Statement> sharedWithOtherLosses(SearchContext context, GoalFailure failure, boolean duringMaintenance) {
        String subject = FailureScope.subject(failure);
        List<Statement> statements = new ArrayList<>();
        if (failure.events().getFirst() instanceof Event.Crash) {
            return statements;
        }
        Facts facts = context.whatIf().facts();
        FencingPlan plan = context.runner().plan(failure);
        for (FencingPlan.Duty duty : plan.duties()) {
            duty.outlook().devices().forEach(device -> statements.add(new Statement("is fenced by", List.of(subject, device))));
            for (Node executor : facts.nodes().clusterNodes()) {
                Outlook alone = FenceAvailability.of(facts).outlookAmong(duty.target(), List.of(executor), plan.failures().outage());
                if (!executor.equals(duty.target()) && !(alone.possible() && alone.devices().equals(duty.outlook().devices()))) {
                    String form = "alone, fences %s at level %s".formatted(alone.possible(), alone.level().map(FencingLevel::index));
                    statements.add(new Statement(form, List.of(subject, duty.target().name(), executor.name())));
                }
            }
        }
        Optional<Node> owner = facts.nodes().on(failure.parts().getFirst().element());
        if (duringMaintenance && owner.isEmpty()) {
            statements.add(new Statement(subject, List.of(subject)));
        } else if (duringMaintenance) {
            String part = failure.parts().getFirst().aspect() + " " + failure.parts().getFirst().number();
            statements.add(new Statement(part, List.of(subject, owner.get().name())));
        }
        return statements;
    }

    /// Returns the colours in a state. Fence devices and connections count only if something is coupled to them.
    Colouring in(ClusterCondition condition) {
        List<Statement> statements = new ArrayList<>();
        condition.down().forEach(node -> statements.add(new Statement("down", List.of(node))));
        condition.standby().forEach(node -> statements.add(new Statement("standby", List.of(node))));
        condition.placement().forEach((instance, node) -> {
            String resource = Assignment.resource(instance);
            boolean isInternal = facts.resources().find(resource).orElse(null) instanceof Primitive primitive
                    && (facts.isFenceDevice(primitive) || facts.isRemoteConnection(primitive))
                    && context.couplings().of(resource).size() == 1;
            if (!isInternal) {
                statements.add(Statement.ofInstance(condition.running(), instance, node));
            }
        });
        return configured.with(statements);
    }

    Colouring start() {
        return start;
    }

    /// Returns the colours in the start state that tell how each name is related to one resource.
    Colouring seenFrom(String resource) {
        return seenFrom.computeIfAbsent(resource, _ -> start.marking(List.of(resource)));
    }

    /// Returns one move of each class.
    List<Event.Move> moves() {
        return List.copyOf(moves.get().values());
    }

    /// Returns the one of [#moves] that has the class of a move.
    Event.Move representative(Event.Move move) {
        return moves.get().getOrDefault(classOf(move, seenFrom(move.resource())), move);
    }

    private Map<MoveClass, Event.Move> findMoves() {
        RestingPlaces places = context.places();
        Map<MoveClass, Event.Move> byClass = new LinkedHashMap<>();
        for (String resource : firstOfEach(places.movable(), each -> new ResourceClass(start.of(each), context.loads().demand(each)))) {
            Colouring colours = start.marking(List.of(resource));
            for (Node node : places.targets(resource)) {
                Event.Move move = new Event.Move(resource, node.name());
                byClass.putIfAbsent(classOf(move, colours), move);
            }
        }
        return byClass;
    }

    private MoveClass classOf(Event.Move move, Colouring seenFromResource) {
        List<Loads.Demand> together = new ArrayList<>(residents.getOrDefault(move.node(), List.of()));
        together.add(context.loads().demand(move.resource()));
        return new MoveClass(start.of(move.resource()), seenFromResource.of(move.node()), context.loads().fits(move.node(), together));
    }

    /// Returns one single failure of each colour. A failure that needs no reaction at the start needs none after a move.
    List<GoalFailure> distinct(Collection<GoalFailure> singles, Colouring colours) {
        List<GoalFailure> eventful =
                singles.stream().filter(each -> failures.duringMaintenance() || failures.isEventfulAtStart(each)).toList();
        return firstOfEach(eventful, failure -> colours.of(FailureScope.subject(failure)));
    }

    /// Returns one of all failures that take alike nodes. They can be of another kind.
    List<GoalFailure> losingDistinctNodes(Collection<GoalFailure> singles) {
        return firstOfEach(singles, failure -> context.scope(failure).nodes().stream().mapToLong(node -> start.of(node.name())).sum());
    }

    /// Returns the failures that are to one service what a single failure is to an alike one; empty if they are not known.
    Optional<List<GoalFailure>> counterparts(GoalFailure failure, String from, String to) {
        long colour = seenFrom(from).of(FailureScope.subject(failure));
        Colouring colours = seenFrom(to);
        List<GoalFailure> found = failures.singles().stream().filter(each -> colours.of(FailureScope.subject(each)) == colour).toList();
        return Optional.of(found).filter(_ -> !found.isEmpty());
    }

    /// Returns the move that is to one service what the move among some steps is to an alike one; none if they have no move.
    /// Empty: there is no such move, because the resources are too large for those nodes.
    Optional<List<Event.Move>> counterpart(List<Event> steps, String from, String to) {
        if (steps.isEmpty() || !(steps.getFirst() instanceof Event.Move(String moved, String target))) {
            return Optional.of(List.of());
        }
        long resourceColour = seenFrom(from).of(moved);
        long nodeColour = seenFrom(from).marking(List.of(moved)).of(target);
        for (String resource : context.places().movable()) {
            if (seenFrom(to).of(resource) == resourceColour) {
                Colouring colours = seenFrom(to).marking(List.of(resource));
                Optional<Node> node =
                        context.places().targets(resource).stream().filter(each -> colours.of(each.name()) == nodeColour).findFirst();
                if (node.isPresent()) {
                    return Optional.of(List.of(new Event.Move(resource, node.get().name())));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Resource> topLevel(String instance) {
        return facts.resources().find(context.whatIf().running().running().problem().configured(instance))
                .map(facts.resources()::outermost);
    }

    static <T, K> List<T> firstOfEach(Collection<T> items, Function<T, K> classOf) {
        Set<K> seen = new HashSet<>();
        return items.stream().filter(item -> seen.add(classOf.apply(item))).toList();
    }
}
