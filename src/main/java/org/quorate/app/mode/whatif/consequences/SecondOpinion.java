package org.quorate.app.mode.whatif.consequences;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.app.mode.whatif.play.DesignEngine;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Tasks;
import org.quorate.platform.OperatingSystem;
import org.quorate.simulate.agreement.ActionComparison;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.text.Count;

/// What Pacemaker's own scheduler says of the predicted actions, once it is asked. Belongs to the JavaFX thread.
public final class SecondOpinion {

    private static final Verdict ASKING = new Verdict(Sign.WAITING, "Running crm_simulate", List.of());
    /// how long one answer may take
    private static final long PATIENCE_SECONDS = 60;
    private static final int MOST = 20;

    private final Tasks tasks;
    private final Playthrough playthrough;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private List<List<Event>> asked = List.of();
    private Optional<Verdict> verdict = Optional.empty();

    public SecondOpinion(Tasks tasks, Playthrough playthrough) {
        this.tasks = tasks;
        this.playthrough = playthrough;
    }

    void listen(Runnable listener) {
        listeners.add(listener);
    }

    /// Of what is tried now; empty until it was asked about that.
    Optional<Verdict> verdict() {
        return asked == playthrough.instants() ? verdict : Optional.empty();
    }

    /// Asks in the background, once at a time.
    public void ask() {
        if (verdict().filter(ASKING::equals).isPresent()) {
            return;
        }
        List<List<Event>> instants = playthrough.instants();
        List<Outcome> ours = playthrough.outcomes();
        DesignEngine engine = playthrough.engine();
        asked = instants;
        tell(ASKING);
        tasks.background().execute(() -> {
            Verdict said = of(engine::by, ours);
            tasks.foreground().execute(() -> {
                if (asked == instants) {
                    tell(said);
                }
            });
        });
    }

    private void tell(Verdict said) {
        verdict = Optional.of(said);
        listeners.forEach(Runnable::run);
    }

    /// Asks; takes as long as the tool does. What goes wrong is said, too.
    ///
    /// @param whatIf predicts with an engine
    /// @param ours   what the built-in engine made of the same events
    static Verdict of(Function<Engine, WhatIf> whatIf, List<Outcome> ours) {
        Optional<CrmSimulate> tool = CrmSimulate.find(PATIENCE_SECONDS);
        if (tool.isEmpty()) {
            return new Verdict(Sign.INFO, "crm_simulate is not installed",
                    List.of(OperatingSystem.current().clusterToolAdvice("pacemaker-cli-utils") + "."));
        }
        try {
            return verdict(tool.get().name(), ActionComparison.of(whatIf, ours, tool.get()));
        } catch (CrmSimulate.Failure | UncheckedIOException silent) {
            return new Verdict(Sign.WARNING, "crm_simulate failed", List.of(String.valueOf((silent.getCause() == null ? silent : silent.getCause()).getMessage())));
        }
    }

    static Verdict verdict(String tool, ActionComparison comparison) {
        int different = comparison.differences().size();
        List<String> lines = new ArrayList<>(comparison.differences().stream().limit(MOST).map(ActionComparison.Difference::text).toList());
        if (different > MOST) {
            lines.add("and %d more".formatted(different - MOST));
        }
        lines.add("Compared %s of the last step, and whether starts wait for fencing.".formatted(Count.of(comparison.actions(), "action")));
        lines.add("Quorate's quorum and fencing results were the input of crm_simulate, which does not verify them.");
        return different == 0 ? new Verdict(Sign.OK, "%s agrees with Quorate".formatted(tool), lines)
                : new Verdict(Sign.WARNING, "%s differs in %s".formatted(tool, Count.of(different, "action")), lines);
    }
}
