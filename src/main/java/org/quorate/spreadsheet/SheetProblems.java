package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Collects the problems of one table. Those with the same column and reason become one message.
final class SheetProblems {

    private static final int LISTED = 5;

    private final Sheet sheet;
    /// An invalid value can be a password in the wrong column.
    private final boolean mayQuote;
    private final Map<Cause, Group> groups = new LinkedHashMap<>();

    private record Cause(Severity severity, int at, String reason) {}

    private record Group(String subject, List<Integer> lines) {}

    SheetProblems(Sheet sheet) {
        this.sheet = sheet;
        mayQuote = sheet.secretColumns().isEmpty();
    }

    void row(Severity severity, Line line, String message) {
        add(severity, line, -1, message);
    }

    void add(Severity severity, Line line, int at, String message) {
        add(new Cause(severity, at, message), "", line);
    }

    private void add(Cause cause, String subject, Line line) {
        groups.computeIfAbsent(cause, _ -> new Group(subject, new ArrayList<>())).lines().add(line.number());
    }

    /// Reports a cell whose value is not imported.
    void cell(Severity severity, Line line, int at, String reason) {
        String title = at < 0 ? "The role" : sheet.title(at);
        boolean hasOwnText = !line.is(at, Mark.DATE) && !line.is(at, Mark.NO_RESULT) && at >= 0;
        add(new Cause(severity, at, reason), "%s%s %s. ".formatted(title, hasOwnText ? quoted(List.of(line.cell(at))) : "",
                severity == Severity.ERROR ? "cannot be imported" : "was skipped"), line);
    }

    /// Reports how a cell is imported.
    ///
    /// @param predicate follows the header and the value
    void note(Severity severity, Line line, int at, String predicate) {
        add(new Cause(severity, at, predicate), sheet.title(at) + quoted(List.of(line.cell(at))) + " ", line);
    }

    /// The values after a space; empty if they must not be shown.
    String quoted(Collection<String> values) {
        List<String> texts = values.stream().map(value -> "\"" + value.replaceFirst("(?s)^(.{60}).+", "$1…") + "\"").toList();
        return mayQuote ? " " + Names.listed(texts, LISTED) : "";
    }

    List<FileProblem> all() {
        return groups.entrySet().stream().map(each -> problem(each.getKey(), each.getValue())).toList();
    }

    private FileProblem problem(Cause cause, Group group) {
        List<String> others = group.lines().stream().distinct().skip(1).sorted().map(String::valueOf).toList();
        String noun = sheet.source().isWorkbook() ? "row" : "line";
        String more = others.isEmpty() ? ""
                : " The same applies to %s %s.".formatted(Count.form(others.size(), noun, noun + "s"), Names.listed(others, LISTED));
        return new FileProblem(cause.severity(), group.lines().getFirst(), cause.at() + 1, group.subject() + cause.reason() + more);
    }
}
