package org.quorate.cli;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.cli.output.Style;
import org.quorate.cli.output.TextOutput;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.OmittedLines;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Holds back the messages about input files, so that the first line of output can say that the input was not read completely.
final class InputLog {

    private final List<Message> messages = new ArrayList<>();
    private final Set<String> refusedFiles = new LinkedHashSet<>();
    private final Set<String> partlyReadFiles = new HashSet<>();
    private int omittedLines;

    private record Message(Severity severity, int line, Runnable printing) {}

    /// @param line 0 if the message has none
    void add(Severity severity, int line, Runnable printing) {
        messages.add(new Message(severity, line, printing));
    }

    /// Keeps only the errors and the first warning.
    ///
    /// @return counts the removed warnings with their lines, or else the removed notices: `2 input notices`
    Optional<String> shorten() {
        List<Message> warnings = messages.stream().filter(each -> each.severity() == Severity.WARNING).skip(1).toList();
        List<Message> notices = messages.stream().filter(each -> each.severity() == Severity.INFO).toList();
        messages.removeAll(Set.copyOf(warnings));
        messages.removeAll(Set.copyOf(notices));
        if (!warnings.isEmpty()) {
            List<String> lines = warnings.stream().map(Message::line).filter(line -> line > 0).sorted().distinct().map(String::valueOf)
                    .toList();
            String where = lines.isEmpty() ? "" : " (%s %s)".formatted(Count.form(lines.size(), "line", "lines"), Ranges.all(lines));
            return Optional.of(Count.of(warnings.size(), "more message") + " about the input" + where);
        }
        return notices.isEmpty() ? Optional.empty() : Optional.of(Count.of(notices.size(), "input notice"));
    }

    void refused(String file) {
        refusedFiles.add(file);
    }

    /// Counts lines that `--partly` skipped.
    void omitted(String file, OmittedLines lines) {
        omittedLines += lines.count();
        if (lines.mayChangeCluster()) {
            partlyReadFiles.add(file);
        }
    }

    boolean mayLackChanges(String file) {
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
        messages.forEach(message -> message.printing().run());
        messages.clear();
    }
}
