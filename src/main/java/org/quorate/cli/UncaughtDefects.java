package org.quorate.cli;

import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.quorate.cli.output.Streams;

/// Handles what any thread throws and nothing catches: one line instead of a stack trace, and exit code 70. Only the first defect is
/// reported, because one in the window's painting would repeat with each frame.
public final class UncaughtDefects implements Thread.UncaughtExceptionHandler {

    private final PrintStream err;
    private final IntConsumer onDefect;
    private final AtomicBoolean occurred = new AtomicBoolean();

    /// @param onDefect gets the exit code
    UncaughtDefects(PrintStream err, IntConsumer onDefect) {
        this.err = err;
        this.onDefect = onDefect;
    }

    /// For a command, which ends at once.
    public static void haltProgram() {
        install(Runtime.getRuntime()::halt);
    }

    /// For the window, which stays open so that the user can save.
    public static UncaughtDefects keepRunning() {
        return install(_ -> {});
    }

    private static UncaughtDefects install(IntConsumer onDefect) {
        UncaughtDefects handler = new UncaughtDefects(Streams.standardError(), onDefect);
        Thread.setDefaultUncaughtExceptionHandler(handler);
        return handler;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable defect) {
        if (!occurred.getAndSet(true)) {
            try {
                err.println(Defect.report(defect));
            } finally {
                onDefect.accept(ExitCode.DEFECT);
            }
        }
    }

    /// Ends the program with 70 if there was a defect.
    public void exitIfAny() {
        if (occurred.get()) {
            System.exit(ExitCode.DEFECT);
        }
    }
}
