package org.quorate.app.mode.whatif.lab;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.quorate.designfile.FailureText;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabState;
import org.quorate.lab.compare.LabComparison;
import org.quorate.lab.compare.ObservedStep;
import org.quorate.lab.compare.StepComparison;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Boots a lab, applies events and reads its state, on a thread of its own. Its methods and its listener run on the JavaFX thread.
final class LabRun {

    private static final long POLL_MILLIS = 250;

    /// The latest step.
    ///
    /// @param comparison empty while the cluster reacts
    record Reading(LabState state, Snapshot snapshot, Outcome predicted, Optional<StepComparison> comparison) {}

    /// Is not called after [#stop].
    interface Listener {
        void booting(String progress);

        void changed(Reading reading);

        void elapsed(long millis);

        void refused(String reason);

        void failed(String reason);
    }

    private final LabPlan plan;
    private final Executor foreground;
    private final Listener listener;
    private final Thread thread;
    private final Queue<List<Event>> waiting = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopped;

    LabRun(LabPlan plan, LabSource.Starter starter, Executor foreground, Listener listener) {
        this.plan = plan;
        this.foreground = foreground;
        this.listener = listener;
        thread = Thread.ofPlatform().daemon().name("lab-window").unstarted(() -> run(starter));
    }

    void start() {
        thread.start();
    }

    /// Applies the events together, once the cluster is stable.
    void add(List<Event> events) {
        waiting.add(events);
    }

    boolean hasWaitingEvents() {
        return !waiting.isEmpty();
    }

    void stop() {
        isStopped = true;
        thread.interrupt();
    }

    private void run(LabSource.Starter starter) {
        try (LabSource lab = starter.start(plan, line -> report(() -> listener.booting(line)))) {
            follow(lab);
        } catch (IOException failure) {
            report(() -> listener.failed(FailureText.of(failure)));
        } catch (RuntimeException defect) {
            report(() -> listener.failed(FailureText.of(defect)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow(LabSource lab) throws IOException, InterruptedException {
        LabComparison comparison = lab.comparison();
        Reading last = read(comparison, List.of(), comparison.start().predicted(), lab.state());
        while (!isStopped) {
            LabState state = lab.state();
            if (!withoutTime(state).equals(withoutTime(last.state()))) {
                last = read(comparison, last.snapshot().past(), last.predicted(), state);
            }
            List<Event> events = waiting.peek();
            if (events != null && state.isStable()) {
                last = apply(lab, comparison, last, events);
                waiting.remove();
            } else if (!state.isStable()) {
                report(() -> listener.elapsed(state.millis()));
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Reading apply(LabSource lab, LabComparison comparison, Reading last, List<Event> events) throws IOException {
        if (!last.predicted().events().isEmpty()) {
            comparison.next(last.predicted().events(), last.state());
        }
        try {
            lab.apply(events);
        } catch (IOException failure) {
            // A command has failed, but the hardware may have changed and the cluster still runs.
            report(() -> listener.refused(FailureText.of(failure)));
        }
        return read(comparison, Stream.concat(last.snapshot().past().stream(), Stream.of(last.snapshot().outcome())).toList(),
                comparison.predict(events), lab.state());
    }

    private Reading read(LabComparison comparison, List<Outcome> past, Outcome predicted, LabState state) {
        Reading reading = new Reading(state, new ObservedStep(plan.facts(), past, predicted, state).snapshot(), predicted,
                Optional.of(state).filter(LabState::isStable).map(stable -> comparison.compare(predicted, stable)));
        report(() -> listener.changed(reading));
        return reading;
    }

    private static List<Object> withoutTime(LabState state) {
        return List.of(state.isStable(), state.outage().failed(), state.partitions(), state.nodes(), state.instances(),
                state.observations());
    }

    private void report(Runnable call) {
        foreground.execute(() -> {
            if (!isStopped) {
                call.run();
            }
        });
    }
}
