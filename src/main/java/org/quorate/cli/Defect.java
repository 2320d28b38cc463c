package org.quorate.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.cli.output.Version;

/// A defect in Quorate: the details go to a log file, the user gets one line.
final class Defect {

    private Defect() {
    }

    static String report(Throwable defect) {
        String what = defect instanceof OutOfMemoryError ? "Quorate ran out of memory" : "An internal error occurred";
        try {
            Path log = Files.createTempFile("quorate-", ".log");
            try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(log))) {
                writer.println("Quorate " + Version.text() + ", Java " + Runtime.version());
                defect.printStackTrace(writer);
            }
            return "quorate: " + what + ". No file was changed. Details: " + log;
        } catch (IOException | VirtualMachineError noLog) {
            return "quorate: " + what + ". The log could not be written to " + System.getProperty("java.io.tmpdir") + ".";
        }
    }
}
