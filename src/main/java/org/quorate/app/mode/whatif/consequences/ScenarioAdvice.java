package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.consequences.Row.Prevention.Hint;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;

/// Shows known advice on the outcome of a playthrough, and otherwise offers to search for it. Belongs to the JavaFX thread.
public final class ScenarioAdvice {

    private final DesignSession session;
    private final Tasks tasks;
    private final Playthrough playthrough;
    private final Function<Design, Checker> checkers;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private List<List<Event>> asked = List.of();
    private Optional<Row> advice = Optional.empty();
    private @Nullable RunningTask task;
    private boolean silent;

    public ScenarioAdvice(DesignSession session, Tasks tasks, Playthrough playthrough, Function<Design, Checker> checkers) {
        this.checkers = checkers;
        this.session = session;
        this.tasks = tasks;
        this.playthrough = playthrough;
        playthrough.listen(this::follow);
    }

    void listen(Runnable listener) {
        listeners.add(listener);
    }

    /// Returns the advice or its offer. Empty: nothing is to be said, or not yet.
    Optional<Row> advice() {
        return advice;
    }

    /// Lets it look for something, or keep silent from the next events on.
    public void allow(boolean on) {
        silent = !on;
    }

    /// Ends the search, if one is under way.
    void forget() {
        if (task != null) {
            task.cancel();
        }
    }

    private void follow() {
        List<List<Event>> instants = playthrough.instants();
        if (playthrough.isBusy() || instants == asked) {
            return;
        }
        forget();
        asked = instants;
        advice = Optional.empty();
        List<Outcome> outcomes = playthrough.outcomes();
        if (!outcomes.isEmpty() && !silent && !playthrough.startsDegraded()) {
            Supplier<Advisor> advisor = advisor();
            task = tasks.run("Checking whether advice is needed", _ -> advisor.get().knownForScenario(instants).map(ScenarioAdvice::hints),
                    known -> known.ifPresentOrElse(this::tell, this::offer), this::tellFailure).onUserCancel(this::offer);
        }
    }

    /// Starts the search that is on offer.
    void search() {
        if (playthrough.isBusy() || !advice.equals(Optional.of(Row.AdviceOffer.OPEN))) {
            return;
        }
        List<List<Event>> instants = asked;
        Supplier<Advisor> advisor = advisor();
        show(Optional.of(Row.AdviceOffer.TAKEN));
        task = tasks.run("Searching for design improvements", _ -> hints(advisor.get().forScenario(instants)), this::tell, this::tellFailure)
                .onUserCancel(this::offer);
    }

    private Supplier<Advisor> advisor() {
        Design design = session.design();
        Facts facts = session.facts();
        return () -> new Advisor(checkers.apply(design), design, facts);
    }

    private void offer() {
        show(Optional.of(Row.AdviceOffer.OPEN));
    }

    private void tellFailure(Exception failed) {
        tell(List.of(new Hint(List.of(new Line(Role.DETAIL, String.valueOf(failed.getMessage()))), Optional.empty())));
    }

    private void tell(List<Hint> hints) {
        show(hints.isEmpty() ? Optional.empty() : Optional.of(new Row.Prevention(hints)));
    }

    private void show(Optional<Row> row) {
        advice = row;
        listeners.forEach(Runnable::run);
    }

    /// The cause of the only proposal is already among the consequences.
    private static List<Hint> hints(Plan plan) {
        List<Hint> hints = new ArrayList<>();
        for (PlanStep step : plan.steps()) {
            List<Line> lines = new ArrayList<>(step.overview());
            if (plan.steps().size() > 1 || step.cure().isEmpty()) {
                lines.addFirst(new Line(Role.DETAIL, step.description()));
            }
            hints.add(new Hint(lines, step.advice().stream().flatMap(each -> each.element().stream()).findFirst()));
        }
        plan.summary().ifPresent(summary -> hints.addFirst(new Hint(List.of(new Line(Role.DETAIL, summary)), Optional.empty())));
        return hints;
    }
}
