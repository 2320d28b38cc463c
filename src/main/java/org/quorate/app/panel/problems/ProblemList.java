package org.quorate.app.panel.problems;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Names;

/// Which findings are listed, and in which order: those that are not filtered out, then the accepted ones.
final class ProblemList {

    private static final int NAMED = 4;

    private final Set<Severity> shown = EnumSet.allOf(Severity.class);
    private final Set<String> turned = new HashSet<>();
    private Grouping grouping = Grouping.CAUSE;
    private String filter = "";

    void toggle(Severity severity) {
        if (!shown.remove(severity)) {
            shown.add(severity);
        }
    }

    void filter(String text) {
        filter = text.strip().toLowerCase(Locale.ROOT);
    }

    void group(Grouping by) {
        grouping = by;
        turned.clear();
    }

    /// Unfolds a group or folds it.
    void fold(Row.Group group, boolean open) {
        if (open == grouping.isOpen()) {
            turned.remove(group.key());
        } else {
            turned.add(group.key());
        }
    }

    /// Unfolds the group in which a finding is hidden, if any.
    void unfold(Judged judged, Finding finding) {
        rows(judged).stream().filter(Row.Group.class::isInstance).map(Row.Group.class::cast)
                .filter(group -> group.findings().stream().map(Finding::id).anyMatch(finding.id()::equals))
                .forEach(group -> fold(group, true));
    }

    List<Row> rows(Judged judged) {
        Names names = judged.names();
        List<Row> rows = new ArrayList<>();
        grouping.parts(judged).forEach(part -> {
            List<Finding> findings = part.findings().stream().filter(finding -> passes(finding, names)).toList();
            if (findings.isEmpty()) {
                return;
            }
            boolean cause = grouping == Grouping.CAUSE;
            if (cause && findings.size() == 1) {
                rows.add(new Row.Problem(findings.getFirst(), Row.Place.ALONE));
                return;
            }
            String key = grouping + " " + (cause ? part.findings().getFirst().id() : part.title());
            boolean open = grouping.isOpen() != turned.contains(key);
            rows.add(new Row.Group(key, part.title(), findings, open, part.hasOneFix()));
            if (open) {
                Finding first = part.findings().getFirst();
                findings.forEach(finding -> rows.add(new Row.Problem(finding,
                        !part.hasOneFix() ? Row.Place.INSIDE : finding == first ? Row.Place.CAUSE : Row.Place.FOLLOWS)));
            }
        });
        judged.result().muted().stream().filter(muted -> passes(muted.finding(), names)).forEach(muted -> rows.add(new Row.Accepted(muted)));
        return rows;
    }

    private boolean passes(Finding finding, Names names) {
        return shown.contains(finding.severity()) && (filter.isEmpty()
                || (finding.rule() + " " + finding.message() + " " + objects(finding, names)).toLowerCase(Locale.ROOT).contains(filter));
    }

    private static String objects(Finding finding, Names names) {
        return org.quorate.text.Names.first(finding.subjects().stream().map(names::of).toList(), NAMED);
    }
}
