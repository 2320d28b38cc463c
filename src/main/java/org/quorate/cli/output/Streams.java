package org.quorate.cli.output;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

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
        PrintStream err = utf8(System.err);
        return new Streams(System.in, new PrintStream(out, true, StandardCharsets.UTF_8), err, err, isTerminal("quorate.terminal"),
                Display.of(isTerminal("quorate.terminal.out"), System.getenv()));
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
        return new Streams(in, out, err, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, display);
    }

    public Streams with(Display changed) {
        return new Streams(in, out, err, notes, terminal, changed);
    }

    private static PrintStream utf8(PrintStream stream) {
        return new PrintStream(stream, true, StandardCharsets.UTF_8);
    }
}
