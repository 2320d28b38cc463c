package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import org.quorate.finding.UnusableFileException;

/// A form in which findings are written.
public interface CheckReport {

    void write(List<Checked> designs, PrintStream out);

    /// The same beside files that are no designs. Standard error tells of them; a form that a service shows beside the lines does, too.
    default void write(List<Checked> designs, List<UnusableFileException> unusable, PrintStream out) {
        if (!designs.isEmpty()) {
            write(designs, out);
        }
    }
}
