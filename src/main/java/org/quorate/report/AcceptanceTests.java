package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.advice.recovery.ClusterCommands;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Scenario;
import org.quorate.model.Site;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.report.AcceptanceTest.Stage;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Ranges;

/// The design's scenarios and one failure of each kind as tests, harmless ones first; what must happen are the sentences of the
/// prediction.
public final class AcceptanceTests {

    private static final Set<Kind> SHOWN = Set.of(Kind.FENCING, Kind.MACHINES, Kind.SERVICES, Kind.STOP, Kind.LOSS);
    /// more are told together, by what they are about
    private static final int MOST_LINES = 6;

    private final Review review;
    private final FailureInjection deeds;
    private final ClusterCommands commands;
    private final TestGoals goals;
    private final List<Trial> standard;

    private AcceptanceTests(Review review) {
        this.review = review;
        deeds = new FailureInjection(review);
        commands = ClusterCommands.of(review.facts());
        goals = new TestGoals(review);
        standard = ofEachKind();
    }

    public static List<AcceptanceTest> of(Review review) {
        return new AcceptanceTests(review).all();
    }

    private List<AcceptanceTest> all() {
        List<AcceptanceTest> all = new ArrayList<>(List.of(atRest()));
        if (!review.unmanaged().isEmpty()) {
            String obstacle = Services.unrecovered(review.unmanaged()) + " Do not fence or crash a node.";
            all.add(new AcceptanceTest("Fencing and failures", List.of(), "", Optional.of(obstacle)));
            return all;
        }
        fencedByHand().ifPresent(all::add);
        trials().stream().sorted(Comparator.comparingInt(Trial::harm)).map(this::test).forEach(all::add);
        return all;
    }

    private AcceptanceTest atRest() {
        var votes = review.facts().votes();
        List<String> idle = review.idle();
        return new AcceptanceTest("The cluster is stable", List.of(new Stage(
                List.of(),
                List.of(Deed.command(commands.status()), Deed.command("corosync-quorumtool -s")),
                List.of(new Line("Every node is online%s, every resource%s is running, and there are no failed actions."
                        .formatted(review.setAside().map(" (%s)"::formatted).orElse(""),
                                idle.isEmpty() ? "" : " except " + Ranges.of(idle)),
                        0, 0),
                        new Line("%s expected, and quorum requires %d.".formatted(Count.of(votes.expected(), "vote is", "votes are"),
                                votes.quorum()), 0, 0)))),
                "versions of Pacemaker, Corosync and " + commands.tool());
    }

    // ---- fencing by hand

    private record Times(long typical, long bound) {}

    /// Each node once: a wrong address or password shows here, and not when it matters.
    private Optional<AcceptanceTest> fencedByHand() {
        Map<Times, List<String>> alike = new LinkedHashMap<>();
        FencingMatrix matrix = NodeFenceability.matrix(review.facts());
        List<String> unfenceable = matrix.byDevice().filter(row -> !row.verdict().isPossible()).map(row -> row.node().name()).toList();
        List<Node> nodes = matrix.byDevice().filter(row -> row.verdict().isPossible() && !row.isByWatchdogOnly())
                .map(FencingMatrix.ByDevice::node).toList();
        List<Event> losses = nodes.stream().<Event>map(node -> new Event.Fail(Part.of(node.element()))).toList();
        Map<Part, Optional<Times>> byNode = new HashMap<>();
        for (List<Event> equivalent : SingleFailures.of(review.whatIf()).equivalents().classes(losses)) {
            LongWork.checkpoint();
            List<Part> parts = FailureList.parts(equivalent);
            Optional<Times> times = time(parts.getFirst());
            parts.forEach(part -> byNode.put(part, times));
        }
        nodes.forEach(node -> byNode.getOrDefault(Part.of(node.element()), Optional.empty())
                .ifPresent(times -> alike.computeIfAbsent(times, _ -> new ArrayList<>()).add(node.name())));
        List<Line> lines = alike.entrySet().stream().flatMap(entry -> (entry.getValue().size() > MOST_LINES
                ? Stream.of(Ranges.of(entry.getValue()) + ", one at a time: each node is fenced, and the command succeeds.")
                : entry.getValue().stream().map(node -> node + " is fenced, and the command succeeds."))
                .map(text -> new Line(text, entry.getKey().typical(), entry.getKey().bound()))).toList();
        return lines.isEmpty() ? Optional.empty()
                : Optional.of(new AcceptanceTest(
                        "Every node%s can be fenced"
                                .formatted(unfenceable.isEmpty() ? "" : " except " + Ranges.of(unfenceable)),
                        List.of(new Stage(
                                List.of(),
                                List.of(Deed.command(commands.fence("NODE")),
                                        Deed.byHand("Run the command on another cluster node. Check that only the named node is fenced. "
                                                + "Let that node rejoin before you fence the next one.")),
                                lines)), ""));
    }

    /// from the decision to fence it until it is done
    private Optional<Times> time(Part node) {
        List<TimelineStep> steps = review.whatIf().next(review.whatIf().running(), List.of(new Event.Fail(node))).timeline();
        Optional<TimelineStep> plan = steps.stream().filter(step -> step.kind() == Kind.PLAN).findFirst();
        return steps.stream()
                .filter(step -> step.kind() == Kind.FENCING && step.ending() == Ending.DONE && step.elements().contains(node.element()))
                .findFirst()
                .flatMap(done -> plan.map(from -> new Times(done.typical() - done.begin(), done.bound() - from.bound())));
    }

    // ---- what fails

    private record Trial(String title, List<Outcome> outcomes) {

        List<List<Event>> events() {
            return outcomes.stream().map(Outcome::events).toList();
        }

        /// lost quorum, then the nodes that are fenced and the resources that are lost, then what moves
        int harm() {
            return outcomes.stream()
                    .mapToInt(outcome -> (outcome.isQuorate() ? 0 : 100_000)
                            + 1_000 * Math.min(outcome.fenced().size() + outcome.lost().size(), 99)
                            + (int) Math.min(outcome.timeline().stream().filter(Trial::isOwnAction).count(), 999)).sum();
        }

        /// The fencing of a guest node only follows from a stop, or from the fencing of its host.
        private static boolean isOwnAction(TimelineStep step) {
            return SHOWN.contains(step.kind()) && !step.isGuestFencing();
        }

        /// who is fenced by what
        List<List<String>> ways() {
            return outcomes.stream().flatMap(outcome -> outcome.fenced().stream())
                    .map(fencing -> Stream.concat(Stream.of(fencing.node()), fencing.devices().stream()).toList()).toList();
        }

        /// what happens; where nothing does, what fails
        List<?> essence() {
            List<String> sentences = outcomes.stream().flatMap(outcome -> outcome.timeline().stream())
                    .filter(Trial::isOwnAction).map(TimelineStep::text).toList();
            // a race that ends like a crash is still the only test of the delay that decides it
            boolean isRace = outcomes.stream().flatMap(outcome -> outcome.warnings().stream())
                    .anyMatch(warning -> warning.danger() == Warning.Danger.RACE);
            return sentences.isEmpty() ? events() : List.of(sentences, isRace);
        }
    }

    private List<Trial> trials() {
        List<Trial> scenarios = review.design().scenarios().stream().flatMap(scenario -> scenario(scenario).stream()).toList();
        List<Trial> all =
                new ArrayList<>(scenarios.stream().filter(one -> scenarios.stream().noneMatch(other -> isBegun(one, other))).toList());
        Set<List<?>> seen = new HashSet<>(scenarios.stream().map(Trial::essence).toList());
        standard.stream().filter(trial -> seen.add(trial.essence())).forEach(all::add);
        // only pulling the cable shows that the cabling is as designed, so an equal prediction does not replace these
        new PathFailures(review.facts(), review.whatIf().running().placement()).byTitle().forEach((title, event) -> {
            if (all.stream().noneMatch(other -> other.events().contains(List.of(event)))) {
                all.add(trial(title, event));
            }
        });
        firstWayFails().filter(trial -> all.stream().noneMatch(other -> other.ways().containsAll(trial.ways()))).ifPresent(all::add);
        slowestRequired().filter(trial -> all.stream().mapToLong(this::goalTime).max().orElse(0) < goalTime(trial)).ifPresent(all::add);
        FailureKind.RESTARTS.stream().flatMap(kind -> worstRestart(kind).stream())
                .filter(trial -> all.stream().noneMatch(other -> other.events().equals(trial.events()))).forEach(all::add);
        return all;
    }

    /// A goal for returns or cold starts gets a test of its worst case.
    private Optional<Trial> worstRestart(FailureKind kind) {
        String title = kind == FailureKind.RETURN ? "A host fails and returns" : "Everything loses power and starts again";
        return review.goals().required().stream().filter(cell -> cell.kind() == kind).flatMap(cell -> cell.worst().stream())
                .filter(trial -> trial.failure().restart().isPresent()).max(GoalTrial.BY_IMPACT)
                .flatMap(trial -> scenario(new Scenario(title, "", trial.steps(), Scenario.Expectation.NONE)));
    }

    /// The other tests begin with a fresh start, which need not be the worst case of a goal.
    private Optional<Trial> slowestRequired() {
        List<GoalCell> cells = review.goals().required().stream().filter(cell -> cell.misses().isEmpty()).toList();
        boolean arePromised = cells.stream().allMatch(cell -> cell.is(GoalVerdict.MET));
        String title = "The slowest %s failover".formatted(arePromised ? "promised" : "required");
        return cells.stream().flatMap(cell -> cell.trials().stream())
                .filter(trial -> trial.failure().restart().isEmpty() && trial.effect().downtime().isPresent()).max(GoalTrial.BY_IMPACT)
                .flatMap(trial -> scenario(new Scenario(title, "", trial.steps(), Scenario.Expectation.NONE)));
    }

    /// Returns the longest typical time that a test compares with a goal.
    private long goalTime(Trial trial) {
        return IntStream.rangeClosed(1, trial.outcomes().size()).mapToObj(steps -> demands(trial, steps))
                .filter(demands -> demands.obstacles().isEmpty()).flatMap(demands -> demands.lines().stream()).mapToLong(Line::typical)
                .max().orElse(0);
    }

    /// A scenario that replaces a standard test, such as both PDUs for their rack, has the goals of that test.
    private TestGoals.Demands demands(Trial trial, int count) {
        List<Outcome> steps = trial.outcomes().subList(0, count);
        List<?> essence = new Trial("", steps).essence();
        return goals.of(steps, standard.stream().filter(other -> count == 1 && other.essence().equals(essence))
                .map(other -> other.outcomes().getFirst()).toList());
    }

    /// whether the other one does the same, and more after it
    private static boolean isBegun(Trial one, Trial other) {
        return other.events().size() > one.events().size() && other.events().subList(0, one.events().size()).equals(one.events());
    }

    private Optional<Trial> scenario(Scenario scenario) {
        try {
            return Optional.of(new Trial(scenario.name(), ScenarioRun.play(review.whatIf(), scenario.steps())));
        } catch (UnclearEventException unclear) {
            return Optional.empty();
        }
    }

    /// @param events at one instant
    private Trial trial(String title, Event... events) {
        return new Trial(title, List.of(review.whatIf().next(review.whatIf().running(), List.of(events))));
    }

    private List<Trial> ofEachKind() {
        List<Trial> trials = new ArrayList<>();
        Map<String, String> placement = review.whatIf().running().placement();
        running(placement, primitive -> primitive.guestNode().isEmpty() && !review.facts().isRemoteConnection(primitive))
                .min(Comparator.<Primitive, Boolean>comparing(
                        service -> deeds.of(crash(service), List.of(), placement).stream().noneMatch(Deed::isCommand))
                        .thenComparing(ServiceFailure::isAid))
                .ifPresent(service -> trials.add(trial("A service crashes", crash(service))));
        running(placement, primitive -> primitive.guestNode().isPresent()).findFirst()
                .ifPresent(vm -> trials.add(trial("The VM of a guest node crashes", new Event.Crash(Part.of(vm.id())))));
        List<Node> members = review.facts().nodes().clusterNodes();
        // the one with the most services, or else one with a guest, so that the failover that counts is seen
        Function<Node, Stream<Primitive>> load =
                node -> running(placement,
                        each -> !review.facts().isRemoteConnection(each) && node.name().equals(placement.get(each.name())));
        members.stream().min(Comparator.<Node>comparingLong(node -> -load.apply(node).filter(each -> each.guestNode().isEmpty()).count())
                .thenComparing(node -> load.apply(node).findAny().isEmpty())).ifPresent(node -> {
                    trials.add(trial("A cluster node fails", new Event.Fail(Part.of(node.machine().orElse(node.element())))));
                    if (members.size() > 1) {
                        eachLink(node).ifPresent(trials::add);
                        Set<String> others = members.stream().filter(other -> !other.equals(node)).map(Node::name)
                                .collect(Collectors.toCollection(LinkedHashSet::new));
                        trials.add(
                                trial("A cluster node is isolated from the others", new Event.Split(List.of(Set.of(node.name()), others))));
                    }
                });
        review.design().topology().quorumDevice()
                .ifPresent(device -> trials.add(trial("The quorum device fails", new Event.Fail(Part.of(device.id())))));
        review.facts().nodes().of(Node.Kind.REMOTE).findFirst()
                .ifPresent(
                        node -> trials.add(trial("A remote node fails", new Event.Fail(Part.of(node.machine().orElse(node.element()))))));
        Stream.of(PowerFeed.class, Rack.class, Site.class).flatMap(kind -> review.design().topology().all(kind).findFirst().stream())
                .map(Element.class::cast)
                .filter(place -> review.failures().failures().stream()
                        .anyMatch(failure -> failure.quorate() && failure.failed().equals(List.of(Part.of(place.id())))))
                .forEach(place -> trials.add(trial(
                        place instanceof PowerFeed ? "A power feed fails" : place instanceof Rack ? "A rack loses power"
                                : "A site loses power",
                        new Event.Fail(Part.of(place.id())))));
        return trials;
    }

    /// Only the loss of one link shows that the other one works.
    private Optional<Trial> eachLink(Node node) {
        Part first = Part.link(node.element(), 0);
        return Math.min(Links.of(review.facts()).count(), Links.of(review.facts()).most()) < 2 ? Optional.empty()
                : Optional.of(new Trial("Two Corosync links fail, one at a time", review.whatIf().play(Stream
                        .of(new Event.Fail(first), new Event.Return(first), new Event.Fail(Part.link(node.element(), 1)))
                        .map(List::<Event>of).toList())));
    }

    private static Event crash(Primitive service) {
        return new Event.Crash(Part.of(service.id()));
    }

    private Optional<Trial> firstWayFails() {
        return review.facts().nodes().clusterNodes().stream()
                .flatMap(node -> firstWay(node).stream().map(device -> trial(
                        hasUnorderedDevices(node) ? "One fence device of a node fails" : "The first fencing level of a node fails",
                        new Event.Fail(Part.of(device)), new Event.Fail(Part.of(node.machine().orElse(node.element()))))))
                .findFirst();
    }

    private boolean hasUnorderedDevices(Node node) {
        return FencingMatrix.of(review.facts()).byDevice().anyMatch(row -> row.node().equals(node) && EvidenceSections.isUnordered(row));
    }

    private Stream<Primitive> running(Map<String, String> placement, Predicate<Primitive> kind) {
        return review.design().topology().all(Primitive.class)
                .filter(primitive -> !review.facts().isFenceDevice(primitive) && kind.test(primitive)
                        && placement.containsKey(primitive.name()));
    }

    /// The device that is tried first, where another way is left without it.
    private Optional<ElementId> firstWay(Node node) {
        List<FencingMatrix.Way> ways = FencingMatrix.of(review.facts()).byDevice().filter(row -> row.node().equals(node))
                .flatMap(row -> row.ways().stream()).filter(way -> way.verdict().isPossible()).toList();
        return ways.size() < 2 ? Optional.empty()
                : ways.getFirst().cells().stream().map(FencingMatrix.Cell::device).filter(device -> !ways.get(1).uses(device)).findFirst()
                        .flatMap(device -> review.design().topology().named(Primitive.class, device)).map(Primitive::id);
    }

    // ---- what must happen

    private AcceptanceTest test(Trial trial) {
        List<Stage> stages = new ArrayList<>();
        Map<String, String> placement = review.whatIf().running().placement();
        for (Outcome outcome : trial.outcomes()) {
            TestGoals.Demands demands = demands(trial, stages.size() + 1);
            if (!demands.obstacles().isEmpty()) {
                return new AcceptanceTest(trial.title(), List.of(), "", Optional.of(String.join(" ", demands.obstacles())));
            }
            Map<String, String> before = placement;
            List<Event> earlier = stages.stream().flatMap(stage -> stage.events().stream()).toList();
            stages.add(new Stage(outcome.events(),
                    outcome.events().stream().flatMap(event -> deeds.of(event, earlier, before).stream()).toList(),
                    Stream.concat(lines(outcome).stream(), unavailable(outcome)).toList(), demands.lines()));
            placement = outcome.after().placement();
        }
        return new AcceptanceTest(trial.title(), stages, "");
    }

    /// The cluster status does not show these outages.
    private static Stream<Line> unavailable(Outcome outcome) {
        return outcome.unavailable().stream().map(Unavailable::kind).distinct().map(kind -> {
            List<String> names =
                    outcome.unavailable().stream().filter(each -> each.kind() == kind).map(Unavailable::resource).distinct().toList();
            return new Line("%s %s.".formatted(Ranges.of(names), kind.text(names.size())), 0, 0);
        });
    }

    private List<Line> lines(Outcome outcome) {
        List<TimelineStep> steps =
                outcome.timeline().stream().filter(step -> SHOWN.contains(step.kind()) && step.ending() != Ending.IN_VAIN)
                        .filter(step -> !isOnTheWay(step, outcome.timeline()) && !isOfDevices(step))
                        // A tester who has seen the fencing of a host has nothing more to check for its guests.
                        .filter(step -> !step.isGuestFencing() || outcome.fenced().isEmpty())
                        .map(step -> step.kind() == Kind.LOSS ? afterFencing(step, outcome) : step).toList();
        if (steps.isEmpty()) {
            return List.of(new Line(
                    outcome.isQuorate() ? "Quorum is kept. No resource stops or moves." : "Quorum is lost.", 0, 0));
        }
        Optional<List<Line>> chance = chance(outcome, steps);
        if (chance.isPresent()) {
            return chance.get();
        }
        if (steps.size() <= MOST_LINES) {
            return steps.stream().map(step -> new Line(step.text(), step.typical(), step.bound(), step.isPartial()))
                    .sorted(Comparator.comparingLong(Line::typical)).toList();
        }
        Map<List<Object>, List<TimelineStep>> alike =
                steps.stream().collect(
                        Collectors.groupingBy(step -> List.of(step.kind(), step.ending()), LinkedHashMap::new, Collectors.toList()));
        return alike.values().stream().map(this::together).sorted(Comparator.comparingLong(Line::typical)).toList();
    }

    /// The status shows what ran on a lost node as started until that node is fenced, so a tester sees the loss no sooner.
    private static TimelineStep afterFencing(TimelineStep loss, Outcome outcome) {
        List<TimelineStep> both = Stream.concat(Stream.of(loss),
                outcome.timeline().stream().filter(step -> step.kind() == Kind.FENCING && step.ending() == Ending.DONE)).toList();
        return new TimelineStep(loss.kind(), loss.lane(), loss.ending(), loss.begin(), last(both, TimelineStep::typical),
                last(both, TimelineStep::bound), loss.label(), loss.text(), loss.elements(), loss.origin());
    }

    /// Two sides that fence each other: the test is passed whichever is left.
    private Optional<List<Line>> chance(Outcome outcome, List<TimelineStep> steps) {
        List<String> fenced = outcome.fenced().stream().map(FencingOutcome::node).toList();
        return fenced.isEmpty() ? Optional.empty() : outcome.warnings().stream().flatMap(warning -> switch (warning) {
            case Warning.RandomRace(List<String> survivor) -> Stream.of(survivor);
            case Warning.FencingRace(List<String> survivor) -> Stream.of(survivor);
            default -> Stream.<List<String>>empty();
        }).findFirst().map(survivor -> {
            List<TimelineStep> shots = steps.stream().filter(step -> step.kind() == Kind.FENCING).toList();
            List<TimelineStep> later = steps.stream().filter(step -> step.kind() != Kind.FENCING).toList();
            Line shot = new Line("Either %s or %s is fenced. Both results pass.".formatted(Ranges.of(survivor), Ranges.of(fenced)),
                    last(shots, TimelineStep::typical), last(shots, TimelineStep::bound));
            // where the prediction lets the side with the services win, it has no time for the other outcome
            return review.services().isEmpty() ? List.of(shot) : List.of(shot, new Line("The services run in the surviving partition.",
                    last(later, TimelineStep::typical), last(later, TimelineStep::bound),
                    later.stream().anyMatch(TimelineStep::isPartial)));
        });
    }

    /// a stop before a start: what counts is that it runs
    private static boolean isOnTheWay(TimelineStep step, List<TimelineStep> all) {
        return step.kind() == Kind.STOP
                && all.stream().anyMatch(later -> later.kind() != Kind.STOP && later.ending() == Ending.DONE
                        && later.elements().containsAll(step.elements()));
    }

    /// the loss of fence devices, of which the fencing tells
    private boolean isOfDevices(TimelineStep step) {
        return step.kind() == Kind.LOSS && !step.elements().isEmpty() && step.elements().stream()
                .allMatch(id -> review.design().topology().find(id, Primitive.class).filter(review.facts()::isFenceDevice).isPresent());
    }

    /// Many steps of one kind as one line, which is done when the last of them is.
    private Line together(List<TimelineStep> steps) {
        TimelineStep first = steps.getFirst();
        if (steps.size() > Folds.MOST_LISTED && first.ending() == Ending.OPEN && first.kind() == Kind.FENCING) {
            return new Line("%s %d more nodes are not fenced either.".formatted(first.text(), steps.size() - 1),
                    last(steps, TimelineStep::typical), last(steps, TimelineStep::bound));
        }
        if (steps.size() == 1 || first.ending() == Ending.OPEN && first.kind() == Kind.FENCING) {
            return new Line(steps.stream().map(TimelineStep::text).collect(Collectors.joining(" ")), last(steps, TimelineStep::typical),
                    last(steps, TimelineStep::bound), first.isPartial());
        }
        List<String> names = first.isGuestFencing() ? steps.stream().flatMap(step -> step.lane().names().stream()).toList()
                : steps.stream().flatMap(step -> step.elements().stream()).distinct()
                        .map(id -> review.design().topology().find(id).map(Element::name).orElse(id.value())).toList();
        String what = switch (Objects.requireNonNull(first.kind())) {
            case FENCING -> Count.form(names.size(), "is fenced", "are fenced");
            case STOP, LOSS -> Count.form(names.size(), "stops", "stop");
            default -> Count.form(names.size(), "runs again", "run again");
        };
        return new Line("%s %s.".formatted(Ranges.of(names), what), last(steps, TimelineStep::typical), last(steps, TimelineStep::bound),
                steps.stream().anyMatch(TimelineStep::isPartial));
    }

    private static long last(List<TimelineStep> steps, ToLongFunction<TimelineStep> time) {
        return steps.stream().mapToLong(time).max().orElse(0);
    }
}
