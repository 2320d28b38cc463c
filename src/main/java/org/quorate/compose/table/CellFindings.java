package org.quorate.compose.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.table.Table.Position;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;

/// Finds the errors and warnings about the values in a table.
public final class CellFindings {

    public static final CellFindings NONE = new CellFindings(List.of());

    private final Map<ElementId, List<Finding>> bySubject = new HashMap<>();

    public CellFindings(List<Finding> findings) {
        findings.stream().flatMap(finding -> finding.parts().isEmpty() ? Stream.of(finding) : finding.parts().stream())
                .filter(finding -> finding.severity() != Severity.INFO).forEach(finding -> finding.subjects()
                        .forEach(subject -> bySubject.computeIfAbsent(subject, _ -> new ArrayList<>()).add(finding)));
    }

    /// The worst finding about the value of a cell. A finding about a whole object flags no cell.
    Optional<Finding> at(DesignTable table, Position at) {
        return bySubject.isEmpty() ? Optional.empty()
                : table.objects(at.row()).stream().flatMap(id -> bySubject.getOrDefault(id, List.of()).stream())
                        .filter(finding -> table.shows(at, finding)).min(Comparator.comparing(Finding::severity));
    }
}
