package org.quorate.app.widget.control;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javafx.application.Platform;

/// Does something again and again on the JavaFX thread, to which it belongs. It is no animation, which would wake JavaFX sixty times a
/// second.
public final class Repeating {

    private final Executor later;
    private final Runnable deed;
    private boolean on;
    private boolean waiting;

    public Repeating(Duration pause, Runnable deed) {
        this.later = CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, Platform::runLater);
        this.deed = deed;
    }

    public void start() {
        on = true;
        if (!waiting) {
            waiting = true;
            later.execute(() -> {
                waiting = false;
                if (on) {
                    start();
                    deed.run();
                }
            });
        }
    }

    public void stop() {
        on = false;
    }

    public boolean isOn() {
        return on;
    }
}
