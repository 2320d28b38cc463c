package org.quorate.app.whatif.consequences;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.quorate.app.task.Tasks;
import org.quorate.app.whatif.consequences.Row.Sign;
import org.quorate.app.whatif.consequences.Row.Verdict;
import org.quorate.app.whatif.play.DesignEngine;
import org.quorate.app.whatif.play.Playthrough;
import org.quorate.platform.OperatingSystem;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;

/// What Pacemaker's own scheduler says of the places that the built-in one gave, once it is asked. Belongs to the JavaFX thread.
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
            Verdict said = of(engine::by, instants, ours);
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
    static Verdict of(Function<Engine, WhatIf> whatIf, List<List<Event>> instants, List<Outcome> ours) {
        Optional<CrmSimulate> tool = CrmSimulate.find(PATIENCE_SECONDS);
        if (tool.isEmpty()) {
            return new Verdict(Sign.INFO, "crm_simulate is not installed",
                    List.of(OperatingSystem.current().clusterToolAdvice("pacemaker-cli-utils") + "."));
        }
        try {
            return compared(ours.getLast(), whatIf.apply(Engine.crmSimulate(tool.get())).play(instants).getLast());
        } catch (UncheckedIOException silent) {
            return new Verdict(Sign.WARNING, "crm_simulate failed", List.of(String.valueOf((silent.getCause() == null ? silent : silent.getCause()).getMessage())));
        }
    }

    private static String place(Optional<Fate> fate) {
        return fate.flatMap(Fate::to).map(node -> node + (fate.get().role().after() ? " (promoted)" : "")).orElse("stopped");
    }

    private static Verdict compared(Outcome ours, Outcome theirs) {
        String name = theirs.placedBy();
        List<String> different = new ArrayList<>();
        for (Fate fate : ours.fates()) {
            String here = place(Optional.of(fate));
            String there = place(theirs.fate(fate.instance()));
            if (!there.equals(here)) {
                different.add("%s: %s (Quorate), %s (crm_simulate)".formatted(fate.instance(), here, there));
            }
        }
        if (different.isEmpty()) {
            return new Verdict(Sign.OK, "%s agrees with Quorate".formatted(name), List.of("All %d resource instances have the same placement.".formatted(ours.fates().size())));
        }
        List<String> lines = new ArrayList<>(different.subList(0, Math.min(MOST, different.size())));
        if (different.size() > MOST) {
            lines.add("and %d more".formatted(different.size() - MOST));
        }
        return new Verdict(Sign.WARNING, "%s places %d of %d instances differently".formatted(name, different.size(), ours.fates().size()), lines);
    }
}
