package org.quorate.app;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.testfx.util.WaitForAsyncUtils;

/// Keeps the exceptions that nobody caught on the JavaFX thread, which a program's user would find in the log at most.
final class UncaughtExceptions {

    private static final long WITHIN = TimeUnit.SECONDS.toMillis(30);

    private final List<Throwable> thrown = new CopyOnWriteArrayList<>();

    /// Begins anew.
    void watch() {
        WaitForAsyncUtils.waitForAsyncFx(WITHIN,
                () -> Thread.currentThread().setUncaughtExceptionHandler((_, exception) -> thrown.add(exception)));
        thrown.clear();
    }

    /// Leaves the thread as it was.
    ///
    /// @return what was thrown since [#watch]
    List<Throwable> stop() {
        WaitForAsyncUtils.waitForAsyncFx(WITHIN, () -> Thread.currentThread().setUncaughtExceptionHandler(null));
        return List.copyOf(thrown);
    }
}
