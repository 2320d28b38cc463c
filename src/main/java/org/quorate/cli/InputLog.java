package org.quorate.cli;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.cli.output.Style;
import org.quorate.cli.output.TextOutput;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Holds back the messages about input files, so that the first line of output can say that the input was not read completely.
final class InputLog {

    private final List<Runnable> messages = new ArrayList<>();
    private final Set<String> refusedFiles = new LinkedHashSet<>();
    private final Set<String> partlyReadFiles = new HashSet<>();
    private int omittedLines;

    void add(Runnable message) {
        messages.add(message);
    }

    void refused(String file) {
        refusedFiles.add(file);
    }

    /// Counts lines that `--partly` skipped.
    void omitted(String file, int lines) {
        omittedLines += lines;
        if (lines > 0) {
            partlyReadFiles.add(file);
        }
    }

    boolean hasOmittedLines(String file) {
        return partlyReadFiles.contains(file);
    }

    /// Why the input is incomplete, as a sentence.
    Optional<String> shortfall() {
        List<String> reasons = new ArrayList<>();
        if (!refusedFiles.isEmpty()) {
            reasons.add(Names.listed(List.copyOf(refusedFiles)) + " could not be read");
        }
        if (omittedLines > 0) {
            reasons.add("--partly skipped " + Count.of(omittedLines, "line"));
        }
        return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", reasons) + ".");
    }

    /// Prints the verdict if the input is incomplete.
    ///
    /// @param result what the command produces: `check`
    void printShortfall(String result, TextOutput out) {
        shortfall().ifPresent(reason -> out.line(Style.BOLD, "INCOMPLETE: The %s is incomplete because %s".formatted(result, reason)));
    }

    void printMessages() {
        messages.forEach(Runnable::run);
        messages.clear();
    }
}
