package org.quorate.app.mode.whatif.consequences;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.consequences.Row.Prevention.Hint;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.prevention.Advice;
import org.quorate.simulate.prevention.Prevention;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;

/// Looks in the background for what would prevent what a playthrough has come to. Belongs to the JavaFX thread.
public final class Advisor {

    private final DesignSession session;
    private final Tasks tasks;
    private final Playthrough playthrough;
    private final Function<Design, Checker> checkers;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private List<List<Event>> asked = List.of();
    private Optional<Row.Prevention> advice = Optional.empty();
    private @Nullable RunningTask task;
    private boolean silent;

    public Advisor(DesignSession session, Tasks tasks, Playthrough playthrough, Function<Design, Checker> checkers) {
        this.checkers = checkers;
        this.session = session;
        this.tasks = tasks;
        this.playthrough = playthrough;
        playthrough.listen(this::follow);
    }

    void listen(Runnable listener) {
        listeners.add(listener);
    }

    /// Empty: nothing is to be said, or not yet.
    Optional<Row.Prevention> advice() {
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
            Design design = session.design();
            Facts facts = session.facts();
            task = tasks.run("Searching for design improvements",
                    progress -> Prevention.of(DesignCheck.of(checkers.apply(design), design, facts))
                            .against(instants, outcomes, progress::isCancelled),
                    found -> tell(hints(found)), failed -> tell(List.of(new Hint(String.valueOf(failed.getMessage()), Optional.empty()))));
        }
    }

    private void tell(List<Hint> hints) {
        advice = hints.isEmpty() ? Optional.empty() : Optional.of(new Row.Prevention(hints));
        listeners.forEach(Runnable::run);
    }

    private static List<Hint> hints(Advice advice) {
        if (!advice.isWorthTelling()) {
            return List.of();
        }
        return advice.suggestions().isEmpty() ? List.of(new Hint(advice.nothing(), Optional.empty()))
                : advice.suggestions().stream().map(suggestion -> new Hint(suggestion.text(), suggestion.element())).toList();
    }
}
