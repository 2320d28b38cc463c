package org.quorate.cli;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.cli.output.Streams;
import org.quorate.platform.OperatingSystem;
import org.quorate.rules.UnusableRulesException;

/// Tells the shell why no window has opened.
public final class WindowFailure {

    private static final String GTK_TOOLKIT = "com.sun.glass.ui.gtk.";

    /// Names something that the window needs.
    enum Lack {
        DISPLAY("There is no display for the window. Use a desktop session, or a subcommand (see quorate --help)."),
        USABLE_DISPLAY("The display in DISPLAY cannot be opened. Use a desktop session, ssh -X,"
                + " or a subcommand (see quorate --help)."),
        LIBRARY("GTK 3 or another library that the window needs is missing. Install it"
                + " (Debian: apt install libgtk-3-0 libxtst6; RHEL: dnf install gtk3 libXtst)."),
        BUNDLED_LIBRARY("A library that the window needs cannot be loaded. Install Quorate again, with the package for this processor.");

        private final String advice;

        Lack(String advice) {
            this.advice = advice;
        }
    }

    private WindowFailure() {
    }

    /// Prints the cause and returns the exit code.
    public static int tell(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnusableRulesException jar) {
                return Commands.ended(jar, Streams.standard());
            }
        }
        Optional<Lack> lack =
                lack(failure, OperatingSystem.current(), !System.getenv().getOrDefault("DISPLAY", "").isEmpty(), WindowFailure::hasGtk);
        Streams.standard().err().println(lack.map(each -> "quorate: " + each.advice).orElseGet(() -> Defect.report(failure)));
        return lack.isPresent() ? ExitCode.UNUSABLE : ExitCode.DEFECT;
    }

    /// JavaFX throws the same exception for a missing display and for missing GTK, so the environment decides.
    ///
    /// @return empty: the failure is a defect
    static Optional<Lack> lack(Throwable failure, OperatingSystem system, boolean namesDisplay, BooleanSupplier hasGtk) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnsatisfiedLinkError) {
                return Optional.of(system == OperatingSystem.LINUX ? Lack.LIBRARY : Lack.BUNDLED_LIBRARY);
            }
            if (cause instanceof UnsupportedOperationException
                    && Stream.of(cause.getStackTrace()).limit(1).anyMatch(frame -> frame.getClassName().startsWith(GTK_TOOLKIT))) {
                return Optional.of(!namesDisplay ? Lack.DISPLAY : hasGtk.getAsBoolean() ? Lack.USABLE_DISPLAY : Lack.LIBRARY);
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("restricted")
    private static boolean hasGtk() {
        try {
            return SymbolLookup.libraryLookup("libgtk-3.so.0", Arena.global()).find("gtk_init").isPresent();
        } catch (IllegalArgumentException missing) {
            return false;
        }
    }
}
