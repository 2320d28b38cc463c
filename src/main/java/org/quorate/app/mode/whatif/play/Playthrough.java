package org.quorate.app.mode.whatif.play;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.unknown.Gap;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.profile.Profiles;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.StartState;
import org.quorate.simulate.explain.StepCaption;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Events that are tried, what comes of them, and the moment that is looked at. Belongs to the JavaFX thread.
public final class Playthrough {

    private final DesignSession session;
    private final Function<Design, Checker> checkers;
    private final Newest plays;
    private final PendingMark pending;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private @Nullable DesignEngine resting;
    private @Nullable DesignEngine standing;
    private List<List<Event>> instants = List.of();
    private List<Outcome> outcomes = List.of();
    private List<Moment> moments = List.of();
    private Optional<ClusterCondition> condition = Optional.empty();
    private List<Gap> gaps = List.of();
    private List<ImpactSummary> summaries = List.of();
    private List<List<CutFlow>> cutFlows = List.of();
    private Optional<Rolling> rolling = Optional.empty();
    private int now;
    private boolean startsAtFirstStep;
    private Optional<TimelineStep.Kind> covered = Optional.empty();

    /// Uses the rules of lessons, which no profile changes.
    public Playthrough(DesignSession session, Tasks tasks) {
        this(session, tasks, _ -> Profiles.forLessons());
    }

    public Playthrough(DesignSession session, Tasks tasks, Function<Design, Checker> checkers) {
        this.session = session;
        this.checkers = checkers;
        plays = new Newest(tasks);
        pending = new PendingMark(plays.freshness());
    }

    /// A step at its place in the whole.
    ///
    /// @param outcome which of the outcomes the step belongs to
    /// @param since   when the events of that outcome happen, in ms after the first ones: when all is settled that was before
    /// @param latest  the same, if all before has taken as long as it may
    public record Moment(int outcome, long since, long latest, TimelineStep step) {

        /// All of them, one after the other.
        public static List<Moment> of(List<Outcome> outcomes) {
            List<Moment> all = new ArrayList<>();
            long since = 0;
            long latest = 0;
            for (int i = 0; i < outcomes.size(); i++) {
                for (TimelineStep step : outcomes.get(i).timeline()) {
                    all.add(new Moment(i, since, latest, step));
                }
                since += outcomes.get(i).ended().typical();
                latest += outcomes.get(i).ended().bound();
            }
            return List.copyOf(all);
        }

        boolean isToldWith(Moment other) {
            return outcome == other.outcome && StepCaption.areJoint(step, other.step);
        }

        /// In ms after the first events.
        public long begin() {
            return since + step.begin();
        }

        /// In ms after the first events.
        public long time() {
            return since + step.typical();
        }

        /// At worst, in ms after the first events.
        public long bound() {
            return latest + step.bound();
        }
    }

    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    /// Of the present design, with what is tried here at its beginning.
    public DesignEngine engine() {
        if (!isFromNow()) {
            return atRest();
        }
        standing = current(standing, session.facts());
        return standing;
    }

    /// Of the present design, with all of the cluster up.
    public DesignEngine atRest() {
        resting = current(resting, session.facts().withoutStatus());
        return resting;
    }

    private DesignEngine current(@Nullable DesignEngine known, Facts facts) {
        return known != null && known.isFor(facts) ? known : new DesignEngine(facts);
    }

    /// Whether it begins with how the cluster stood when it was read.
    public boolean isFromNow() {
        return session.usesStatus();
    }

    public boolean startsDegraded() {
        return StartState.of(facts()).isDegraded();
    }

    public List<List<Event>> instants() {
        return instants;
    }

    public List<Outcome> outcomes() {
        return outcomes;
    }

    /// How the cluster stands after all that was tried; empty until the first answer is there.
    public Optional<ClusterCondition> condition() {
        return condition;
    }

    /// What nobody says and the outcomes were predicted with all the same.
    public List<Gap> gaps() {
        return gaps;
    }

    public List<Moment> moments() {
        return covered.map(this::before).orElse(moments);
    }

    private List<Moment> before(TimelineStep.Kind kind) {
        int first = Math.min(beginning() + 1, moments.size());
        return moments.subList(0, first + (int) moments.stream().skip(first).takeWhile(moment -> moment.step().kind().compareTo(kind) < 0).count());
    }

    /// Keeps what follows the latest events from view, from the first step of a kind or a later kind on; nothing: shows all of it.
    public void cover(Optional<TimelineStep.Kind> from) {
        covered = from;
        look(now);
    }

    public int now() {
        return now;
    }

    /// Returns the last moment of each step that a reader is told. Simultaneous moments are one such step.
    public List<Integer> stops() {
        List<Moment> all = moments();
        return IntStream.range(0, all.size()).filter(i -> i == all.size() - 1 || !all.get(i).isToldWith(all.get(i + 1))).boxed().toList();
    }

    /// Returns the index of the stop to which the present moment belongs.
    public int stop() {
        return (int) stops().stream().filter(last -> last < now).count();
    }

    /// @param isSummary whether the moves of the earlier steps are told too
    public StepCaption caption(boolean isSummary) {
        List<Integer> stops = stops();
        int stop = stop();
        List<Moment> told = moments.subList(stop == 0 ? 0 : stops.get(stop - 1) + 1, stops.get(stop) + 1);
        Outcome outcome = outcomes.get(told.getFirst().outcome());
        List<TimelineStep> steps = told.stream().map(Moment::step).toList();
        return StepCaption.of(facts(), outcome, steps, isSummary || steps.getLast().equals(outcome.timeline().getLast()));
    }

    /// Whether all is over at the moment that is looked at.
    public boolean isAtEnd() {
        return stop() >= stops().size() - 1;
    }

    /// What is so at the moment that is looked at; empty when nothing has happened.
    public Optional<Snapshot> snapshot() {
        if (moments.isEmpty()) {
            return Optional.empty();
        }
        Moment moment = moments.get(now);
        List<CutFlow> cut = covered.isPresent() ? List.of() : cutFlows.get(moment.outcome());
        int earlier = (int) moments.stream().filter(each -> each.outcome() < moment.outcome()).count();
        return Optional.of(Snapshot.of(session.facts(), outcomes.subList(0, moment.outcome() + 1), moment.step().typical(), () -> cut)
                .upTo(stops().get(stop()) - earlier));
    }

    /// Returns the objects that the first few instants have failed, and that are still failed after the last one.
    public List<Element> stillFailed(int instantCount) {
        Set<Part> failed = condition.map(ClusterCondition::failed).orElse(Set.of());
        return instants.stream().limit(instantCount).flatMap(List::stream)
                .flatMap(event -> event instanceof Event.Fail(var part) && failed.contains(part) ? Stream.of(part) : Stream.empty())
                .filter(part -> part.aspect() == Part.Aspect.WHOLE).flatMap(part -> facts().topology().find(part.element()).stream())
                .distinct().toList();
    }

    /// The cluster as found, until the first event.
    public Optional<FoundState> found() {
        return moments.isEmpty() ? FoundState.shown(facts()) : Optional.empty();
    }

    /// Of the outcome that is looked at; empty while a part of it is covered, or when it has no events.
    public Optional<ImpactSummary> summary() {
        return moments.isEmpty() || covered.isPresent() ? Optional.empty()
                : Optional.of(moments.get(now).outcome()).filter(index -> !outcomes.get(index).events().isEmpty()).map(summaries::get);
    }

    /// Of the present design.
    public Facts facts() {
        return session.facts();
    }

    public ObservableValue<Freshness> freshness() {
        return plays.freshness();
    }

    /// The mark for whatever shows the outcomes.
    public PendingMark pending() {
        return pending;
    }

    public boolean isBusy() {
        return plays.isBusy();
    }

    public boolean startsAtFirstStep() {
        return startsAtFirstStep;
    }

    /// Sets whether new events are shown from their first step, instead of their result.
    public void startAtFirstStep(boolean wanted) {
        startsAtFirstStep = wanted;
    }

    /// Plays other events, from the whole cluster running on.
    public void play(List<List<Event>> wanted) {
        play(wanted, () -> 0);
    }

    /// @param first the moment at which the new events begin
    private void play(List<List<Event>> wanted, IntSupplier first) {
        instants = wanted.stream().filter(events -> !events.isEmpty()).map(List::copyOf).toList();
        run(() -> look(startsAtFirstStep ? first.getAsInt() : moments().size() - 1));
    }

    /// Plays the same events in a design that has changed. The same moment is looked at.
    public void playAgain() {
        int before = now;
        run(() -> look(before));
    }

    /// Plays the update of all nodes, and looks at its first moment.
    public void roll() {
        DesignEngine answering = engine();
        Facts facts = facts();
        plays.run(() -> RollingUpdate.of(facts, answering.get()), planned -> {
            rolling = Optional.of(new Rolling(answering, planned));
            instants = planned.events();
            run(() -> look(0));
        });
    }

    /// The update that is played; empty once its events or the design have been changed.
    public Optional<RollingUpdate> update() {
        return rolling.filter(known -> known.engine() == engine()).map(Rolling::update)
                .filter(update -> update.events().equals(outcomes.stream().map(Outcome::events).toList()));
    }

    private record Rolling(DesignEngine engine, RollingUpdate update) {
    }

    private void run(Runnable then) {
        List<List<Event>> asked = instants;
        DesignEngine answering = engine();
        Design design = session.design();
        plays.run(() -> Played.of(checkers.apply(design), design, answering.get(), asked), played -> {
            outcomes = List.copyOf(played.outcomes());
            condition = Optional.of(played.after());
            gaps = played.gaps();
            summaries = played.summaries();
            cutFlows = played.cutFlows();
            moments = Moment.of(outcomes);
            then.run();
        });
    }

    private int beginning() {
        return (int) moments.stream().takeWhile(moment -> moment.outcome() < outcomes.size() - 1).count();
    }

    private record Played(List<Outcome> outcomes, ClusterCondition after, List<Gap> gaps, List<ImpactSummary> summaries,
                          List<List<CutFlow>> cutFlows) {

        static Played of(Checker checker, Design design, WhatIf engine, List<List<Event>> instants) {
            StepGoals goals = DesignCheck.of(checker, design, engine.facts()).verdicts().ofSteps(engine);
            List<Outcome> outcomes = engine.play(instants);
            return new Played(outcomes, outcomes.isEmpty() ? engine.running() : outcomes.getLast().after(), engine.gaps(outcomes),
                    IntStream.range(0, outcomes.size()).mapToObj(i -> ImpactSummary.of(engine, goals, outcomes.subList(0, i), outcomes.get(i))).toList(),
                    outcomes.stream().map(outcome -> outcome.cutFlows(engine.facts())).toList());
        }
    }

    /// Nothing is tried any more, and nothing known.
    public void forget() {
        plays.clear();
        rolling = Optional.empty();
        instants = List.of();
        outcomes = List.of();
        condition = Optional.empty();
        gaps = List.of();
        summaries = List.of();
        moments = List.of();
        look(0);
    }

    /// Looks at another moment.
    public void look(int moment) {
        now = Math.max(0, Math.min(moment, moments().size() - 1));
        listeners.forEach(Runnable::run);
    }

    /// One more event.
    ///
    /// @param together at the same instant as the latest ones
    public void add(Event event, boolean together) {
        List<List<Event>> next = new ArrayList<>(instants);
        if (together && !next.isEmpty()) {
            List<Event> last = new ArrayList<>(next.removeLast());
            last.add(event);
            next.add(last);
        } else {
            next.add(List.of(event));
        }
        play(next, this::beginning);
    }

    public void remove(int instant, Event event) {
        List<List<Event>> next = new ArrayList<>(instants);
        next.set(instant, next.get(instant).stream().filter(each -> !each.equals(event)).toList());
        play(next);
    }
}
