package org.quorate.cli;

import java.io.PrintStream;
import java.util.Objects;
import org.quorate.cli.output.Streams;
import org.quorate.rules.UnusableRulesException;

/// Tells the shell why no window has opened.
public final class WindowFailure {

    private WindowFailure() {
    }

    /// JavaFX says what it lacks in words only.
    ///
    /// @return the exit code
    public static int tell(Exception failure) {
        PrintStream err = Streams.standard().err();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = Objects.toString(cause.getMessage(), "");
            if (cause instanceof UnusableRulesException jar) {
                return Commands.ended(jar, Streams.standard());
            }
            if (message.contains("DISPLAY") && System.getenv().getOrDefault("DISPLAY", "").isEmpty()) {
                err.println(
                        "quorate: there is no display for the window; run it in a desktop session, or use a subcommand (quorate --help).");
                return ExitCode.UNUSABLE;
            }
            if (message.contains("DISPLAY")) {
                err.println("quorate: the display that DISPLAY names cannot be opened; run the window in a desktop session or by ssh -X,"
                        + " or use a subcommand (quorate --help).");
                return ExitCode.UNUSABLE;
            }
            if (cause instanceof UnsatisfiedLinkError || message.contains("GTK")) {
                err.println("quorate: GTK 3 or another library that the window needs is missing: install it"
                        + " (Debian: apt install libgtk-3-0 libxtst6; RHEL: dnf install gtk3 libXtst).");
                return ExitCode.UNUSABLE;
            }
        }
        err.println(Defect.report(failure));
        return ExitCode.DEFECT;
    }
}
