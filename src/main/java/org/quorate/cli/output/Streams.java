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
public record Streams(InputStream in, PrintStream out, PrintStream err, PrintStream notes, boolean terminal) {

    public Streams(InputStream in, PrintStream out, PrintStream err, boolean terminal) {
        this(in, out, err, err, terminal);
    }

    public static Streams standard() {
        // System.out itself would keep a failure to itself
        OutputStream out = new Outlet(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        return new Streams(System.in, new PrintStream(out, true, StandardCharsets.UTF_8), utf8(System.err), isTerminal());
    }

    /// Java can ask only standard input and output, so the launcher says it of standard error.
    private static boolean isTerminal() {
        String told = System.getProperty("quorate.terminal");
        return told != null ? Boolean.parseBoolean(told) : System.console() != null && System.console().isTerminal();
    }

    public Streams quiet() {
        return new Streams(in, out, err, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false);
    }

    private static PrintStream utf8(PrintStream stream) {
        return new PrintStream(stream, true, StandardCharsets.UTF_8);
    }
}
