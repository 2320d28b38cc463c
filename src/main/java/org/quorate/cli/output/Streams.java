package org.quorate.cli.output;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import org.quorate.platform.OperatingSystem;

/// Where a command reads and writes.
///
/// @param err errors and questions
/// @param notes what else is worth knowing; `--quiet` leaves it out
/// @param terminal whether notes go to a terminal, so that progress may be shown
public record Streams(InputStream in, PrintStream out, PrintStream err, PrintStream notes, boolean terminal, Display display) {

    public Streams(InputStream in, PrintStream out, PrintStream err, boolean terminal) {
        this(in, out, err, err, terminal, Display.PLAIN);
    }

    public static Streams standard() {
        // System.out itself would keep a failure to itself
        OutputStream out = new Outlet(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        if (OperatingSystem.current() == OperatingSystem.WINDOWS) {
            return onWindows(out);
        }
        PrintStream err = standardError();
        return new Streams(System.in, new LfPrintStream(out), err, err, isTerminal("quorate.terminal"),
                Display.of(isTerminal("quorate.terminal.out"), System.getenv()));
    }

    private static Streams onWindows(OutputStream redirected) {
        WindowsHandle out = WindowsHandle.output();
        PrintStream err = standardError();
        return new Streams(System.in, new LfPrintStream(out.isConsole() ? out.console() : redirected), err, err,
                WindowsHandle.error().enableEscapes(), Display.of(out.enableEscapes(), System.getenv()));
    }

    /// Returns standard error, or a message box if Windows has started the program without that stream.
    public static PrintStream standardError() {
        if (OperatingSystem.current() != OperatingSystem.WINDOWS) {
            return new LfPrintStream(System.err);
        }
        WindowsHandle err = WindowsHandle.error();
        return new LfPrintStream(err.isConsole() ? err.console() : err.exists() ? System.err : new ErrorBox());
    }

    /// Java can ask only about standard input and output together, so the launcher sets a property for each output stream.
    private static boolean isTerminal(String property) {
        String told = System.getProperty(property);
        return told != null ? Boolean.parseBoolean(told) : System.console() != null && System.console().isTerminal();
    }

    /// Returns a new printer for text on standard output.
    public TextOutput text() {
        return new TextOutput(out, display);
    }

    /// Returns a new printer for text on standard error, which has no colour.
    public TextOutput errorText() {
        return new TextOutput(err, display.withoutColour());
    }

    /// The same for text that `--quiet` suppresses.
    public TextOutput notesText() {
        return new TextOutput(notes, display.withoutColour());
    }

    public Streams quiet() {
        return new Streams(in, out, err, new LfPrintStream(OutputStream.nullOutputStream()), false, display);
    }

    public Streams with(Display changed) {
        return new Streams(in, out, err, notes, terminal, changed);
    }
}
