package org.quorate.simulate.whatif.timeline;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingOrder;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.RequestedMoves;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// When things happen: a typical time and the worst that the design's timeouts allow, phase after phase. Typical times of fencing and
/// booting are experience, not configuration.
public final class Timeline {

    public static final long SECOND = 1000;

    private final Facts facts;
    private final EventWords words;

    private Timeline(Facts facts, EventWords words) {
        this.facts = facts;
        this.words = words;
    }

    /// @param steps     in the order of the typical times
    /// @param downtimes by instance
    /// @param postponed see [Transitions.Result#postponed()]
    public record Result(List<TimelineStep> steps, Map<String, Downtime> downtimes, boolean isPartial, Set<String> postponed,
                         Map<Action, Action.Wait> actions) {
    }

    public static Result of(Facts facts, FencingOrder order, EventWords words, Course course, boolean isUnchanged, BooleanSupplier isStorageUnknown) {
        Phase noticing = new NoticingSteps(facts).after(When.EVENTS, course);
        LateRemotes late = LateRemotes.of(facts, course);
        TimeoutSteps timeouts = new TimeoutSteps(facts, course, noticing.end());
        Phase planning = new PlanningSteps(facts).after(timeouts.ready(), course, late);
        RecoverySteps recovery = new RecoverySteps(facts);
        boolean isReversed = ReturnAfterMove.isIn(course);
        Course outward = isReversed ? ReturnAfterMove.outward(course) : course;
        RecoveryOrder actions = recovery.actions(outward);
        ReconnectionWaits waits = new ReconnectionWaits(facts, course);
        Transitions.Result transitions =
                new Transitions(facts, course, new FencingSteps(facts, order), actions, late, waits).run(planning.end());
        Optional<ReturnAfterMove> back = isReversed ? Optional.of(new ReturnAfterMove(facts, course, actions)) : Optional.empty();
        Map<String, Downtime> downtimes = waits.withoutServingTime(Downtimes.of(facts, actions, outward, timeouts));
        List<TimelineStep> others = Stream.of(noticing.steps(), timeouts.steps(), planning.steps(), transitions.steps(),
                        recovery.steps(actions, outward), ClientSteps.after(facts, actions),
                        back.map(ReturnAfterMove::steps).orElse(List.of()))
                .flatMap(List::stream).map(timeouts::afterAttempts)
                .sorted(Comparator.comparingLong(TimelineStep::typical)).toList();
        List<TimelineStep> following = new GuestFencingSteps(course.fencedGuests(), others, actions, planning.end()).merged();
        Supplier<String> end = () -> course.events().isEmpty() ? "No event has occurred yet." : end(course, following.isEmpty(),
                isUnchanged, isStorageUnknown.getAsBoolean());
        return new Result(Stream.concat(Stream.of(new Timeline(facts, words).event(course, end)), following.stream()).toList(),
                back.map(each -> each.addedTo(downtimes, timeouts)).orElse(downtimes),
                actions.actions().stream().anyMatch(actions::awaitsUnmeasuredDatabase),
                transitions.postponed(), PredictedActions.of(course, actions, transitions.fencingWaits()));
    }

    private static String end(Course course, boolean isAll, boolean isUnchanged, boolean isStorageUnknown) {
        List<String> blocked = course.plan().failures().blocked(course.events());
        if (!blocked.isEmpty()) {
            return ". %s %s blocked until the failure is cleaned up (pcs resource cleanup %s).".formatted(
                    Names.listed(blocked, Prose.MOST), Count.form(blocked.size(), "is", "are"),
                    Assignment.resource(blocked.getFirst()));
        }
        return !isAll ? "." : isUnchanged ? ": the cluster was already in this state."
                : isStorageUnknown ? ": the impact is unknown because some resources have no linked volume." : ": the cluster continues unchanged.";
    }

    private TimelineStep event(Course course, Supplier<String> end) {
        List<Event> events = course.events();
        List<ElementId> elements = events.stream().flatMap(event -> switch (event) {
            case Event.Fail(var part) -> Stream.of(part.element());
            case Event.Crash(var part, var _) -> Stream.of(part.element());
            case Event.Return(var part) -> Stream.of(part.element());
            case Event.Shutdown(var node) -> Stream.of(node.element());
            case Event.Standby(String node, boolean _) -> element(node);
            case Event.Maintenance(String node, boolean _) -> element(node);
            case Event.StartFails(String resource, String _) -> facts.resources().find(resource).map(Resource::id).stream();
            case Event.StopFails(String resource) -> facts.resources().find(resource).map(Resource::id).stream();
            case Event.Move move -> facts.resources().find(move.resource()).map(Resource::id).stream();
            case Event.Cut cut -> facts.resources().find(cut.resource()).map(Resource::id).stream();
            case Event.ColdStart(var without) -> without.map(Part::element).stream();
            case Event.Ticket _, Event.Split _, Event.Join _, Event.Reachability _ -> Stream.empty();
        }).toList();
        return new TimelineStep(Kind.EVENT, Lane.EVENTS, Ending.DONE, 0, 0, 0, elements, () -> words(course, end.get()));
    }

    private Words words(Course course, String end) {
        List<Event> events = course.events();
        RequestedMoves moves = new RequestedMoves(course.decision(), course.allFates());
        String what = events.stream().map(event -> moves.phrase(event, words)).collect(Collectors.joining(", "));
        String start = events.isEmpty() || moves.beginsWithName(events.getFirst(), words) ? what : Sentence.capitalised(what);
        return new Words(what, start + end, "");
    }

    private Stream<ElementId> element(String node) {
        return facts.nodes().find(node).map(Node::element).stream();
    }
}
