package org.quorate.app.document;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.animation.PauseTransition;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.work.LongWork;
import org.quorate.app.task.Freshness;
import org.quorate.designfile.FailureText;
import org.quorate.model.Design;

/// A value that follows from the design and is computed in the background, from an immutable snapshot.
///
/// The computation starts when the design has rested for the delay. A later change cancels it;
/// until the new result is there the old one stays, marked as stale. What does not concern the value (an input
/// that is the same object as before) starts nothing, and nothing is computed while nobody needs it. Belongs to the JavaFX
/// thread, the computation apart. The value is dropped when the design is replaced, and when a computation fails.
///
/// @param <I> the part of the design that it follows from
/// @param <T> the value
public final class Derived<I, T> {

    private final DesignSession session;
    private final Function<Design, I> input;
    private final Function<? super I, ? extends T> computation;
    private final Executor background;
    private final Executor foreground;
    private final ObservableValue<Boolean> needed;
    private final PauseTransition rest;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final ReadOnlyObjectWrapper<Freshness> freshness = new ReadOnlyObjectWrapper<>(Freshness.ABSENT);
    private @Nullable T value;
    private @Nullable I wanted;
    /// any other run is cancelled
    private volatile @Nullable Object newest;
    private final boolean atOnce;
    private int running;
    private boolean due = true;
    private boolean stale = true;
    private @Nullable RuntimeException failure;
    private @Nullable String failureText;

    /// @param foreground brings a result back to the JavaFX thread
    /// @param delay      how long the design has to rest; zero: it is computed at once, or when what is under way has ended
    /// @param needed     whether somebody wants to know the value
    public Derived(DesignSession session, Function<Design, I> input, Function<? super I, ? extends T> computation,
                   Executor background, Executor foreground, Duration delay, ObservableValue<Boolean> needed) {
        this.session = session;
        this.input = input;
        this.computation = computation;
        this.background = background;
        this.foreground = foreground;
        this.needed = needed;
        atOnce = delay.isZero();
        this.rest = new PauseTransition(javafx.util.Duration.millis(delay.toMillis()));
        rest.setOnFinished(event -> start());
        session.listenReplaced(this::drop);
        session.listen((before, after) -> request());
        wanted = input.apply(session.design());
        needed.subscribe(this::start);
        start();
    }

    /// The latest result; empty until the first one for this design.
    public Optional<T> value() {
        return Optional.ofNullable(value);
    }

    /// The result for the present design; empty while there is only an older one.
    public Optional<T> current() {
        return stale ? Optional.empty() : value();
    }

    /// Whether a newer value is being computed.
    public boolean isStale() {
        return stale && needed.getValue();
    }

    /// Whether the latest result may still be shown.
    public ObservableValue<Freshness> freshness() {
        return freshness.getReadOnlyProperty();
    }

    /// Why the latest computation gave no value; empty when it did.
    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /// The failure in words. Its log file is written once, on the first request.
    public Optional<String> failureText() {
        if (failure != null && failureText == null) {
            failureText = FailureText.of(failure);
        }
        return Optional.ofNullable(failureText);
    }

    /// Hears of new values, and when the present one becomes stale.
    public Subscription listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// Computes anew although the design is the same, because something else that the value follows from has changed.
    public void refresh() {
        wanted = input.apply(session.design());
        due = true;
        start();
    }

    /// Replaces the present value with a more complete one.
    void amend(T completed) {
        if (!stale && !completed.equals(value)) {
            value = completed;
            listeners.forEach(Runnable::run);
        }
    }

    private void drop() {
        value = null;
        wanted = null;
        failure = null;
        failureText = null;
        setStale(true);
    }

    private void setStale(boolean isStale) {
        stale = isStale;
        freshness.set(!stale ? Freshness.CURRENT : value == null ? Freshness.ABSENT : Freshness.PENDING);
    }

    private void request() {
        I next = input.apply(session.design());
        if (next != wanted) {
            wanted = next;
            newest = null;
            due = true;
            setStale(true);
            listeners.forEach(Runnable::run);
            if (!atOnce) {
                rest.playFromStart();
            } else if (running == 0) {
                start();
            }
        }
    }

    private void start() {
        if (!due || !needed.getValue()) {
            return;
        }
        due = false;
        I snapshot = wanted;
        setStale(true);
        Object run = new Object();
        newest = run;
        running++;
        background.execute(() -> {
            try {
                T result = LongWork.monitored(() -> run != newest, () -> computation.apply(snapshot));
                foreground.execute(() -> arrived(run, snapshot, result, null));
            } catch (RuntimeException broken) {
                foreground.execute(() -> arrived(run, snapshot, null, broken));
            } catch (VirtualMachineError exhausted) {
                foreground.execute(() -> arrived(run, snapshot, null, new IllegalStateException(exhausted)));
            }
        });
    }

    /// @param run the same snapshot is computed anew after [#refresh], and the older run may end last
    private void arrived(Object run, @Nullable I snapshot, @Nullable T result, @Nullable RuntimeException broken) {
        running--;
        if (atOnce && running == 0) {
            start();
        }
        if (run == newest && snapshot == wanted) {
            value = result;
            failure = broken;
            failureText = null;
            setStale(false);
            listeners.forEach(Runnable::run);
        }
    }
}
