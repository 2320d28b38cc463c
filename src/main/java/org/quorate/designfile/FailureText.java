package org.quorate.designfile;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Words an exception for the user. The details of a defect go to a log file.
public final class FailureText {

    private FailureText() {
    }

    public static String of(Throwable failure) {
        return switch (failure) {
            case IOException ofFile -> FileTrouble.sentence(ofFile);
            case UncheckedIOException wrapper -> FileTrouble.sentence(Objects.requireNonNull(wrapper.getCause()));
            default -> ofDefect(failure, Objects.toString(FailureText.class.getPackage().getImplementationVersion(), "unreleased"));
        };
    }

    /// @param version that of Quorate, for the log
    public static String ofDefect(Throwable defect, String version) {
        String what = defect instanceof OutOfMemoryError ? outOfMemory() : "An internal error occurred";
        try {
            Path log = Files.createTempFile("quorate-", ".log");
            try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(log))) {
                writer.println("Quorate " + version + ", Java " + Runtime.version());
                defect.printStackTrace(writer);
            }
            return what + ". No file was changed. Details: " + log;
        } catch (IOException | VirtualMachineError noLog) {
            return what + ". The log could not be written to " + System.getProperty("java.io.tmpdir") + ".";
        }
    }

    /// Unlike `JAVA_TOOL_OPTIONS`, this variable overrides the limit that the launcher sets.
    private static String outOfMemory() {
        long gibibytes = Math.ceilDiv(Runtime.getRuntime().maxMemory(), 1L << 30);
        return "Quorate ran out of memory. To allow more, set the environment variable _JAVA_OPTIONS=-Xmx%dg and start it again"
                .formatted(2 * gibibytes);
    }
}
