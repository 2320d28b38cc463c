package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;
import org.quorate.text.NameRanges;

/// Reads the column that names the cluster of each row. A design is one cluster.
public final class ClusterColumn {

    /// The name that a cluster gets with its first node.
    private static final String DEFAULT_NAME = "cluster";

    private final List<SourcedValue> cells = new ArrayList<>();

    ClusterColumn() {
    }

    /// Whether a row of an included table names the cluster.
    public static boolean occursIn(List<TableChoices> tables, String cluster) {
        return names(tables).stream().anyMatch(name -> CellValues.isSameName(name, cluster));
    }

    /// Returns the clusters that the included tables name, each once.
    public static List<String> names(List<TableChoices> tables) {
        Map<String, String> names = new LinkedHashMap<>();
        for (TableChoices table : tables.stream().filter(TableChoices::included).toList()) {
            for (Line line : table.sheet().rows()) {
                clusters(table.mapping(), line).forEach(name -> names.putIfAbsent(CellValues.nameKey(name), name));
            }
        }
        return List.copyOf(names.values());
    }

    /// Excludes the rows of other clusters, and the rows that any table has for their machines.
    public static List<TableChoices> only(List<TableChoices> tables, String cluster) {
        RowMatcher own = new RowMatcher();
        RowMatcher foreign = new RowMatcher();
        for (TableChoices table : tables.stream().filter(TableChoices::included).toList()) {
            for (Line line : table.sheet().rows()) {
                if (!clusters(table.mapping(), line).isEmpty()) {
                    RowMatcher members = belongsTo(cluster, table.mapping(), line) ? own : foreign;
                    machines(table.mapping(), line).forEach(name -> members.add(name, line.number()));
                }
            }
        }
        List<TableChoices> chosen = new ArrayList<>();
        for (TableChoices table : tables) {
            List<Integer> others = new ArrayList<>();
            for (Line line : table.sheet().rows()) {
                List<String> names = machines(table.mapping(), line);
                boolean hasOnlyForeign = names.stream().anyMatch(name -> !foreign.rows(name).isEmpty())
                        && names.stream().allMatch(name -> own.rows(name).isEmpty());
                if (clusters(table.mapping(), line).isEmpty() ? hasOnlyForeign : !belongsTo(cluster, table.mapping(), line)) {
                    others.add(line.number());
                }
            }
            chosen.add(table.withLines(others, false));
        }
        return chosen;
    }

    private static boolean belongsTo(String cluster, ColumnMapping mapping, Line line) {
        return clusters(mapping, line).stream().anyMatch(name -> CellValues.isSameName(name, cluster));
    }

    /// A qnetd host can serve several clusters.
    private static List<String> clusters(ColumnMapping mapping, Line line) {
        int at = mapping.targets().indexOf(Target.CLUSTER);
        return line.hasValue(at) && !Word.NO.matches(line.cell(at)) ? CellLists.clearParts(line.value(at)) : List.of();
    }

    private static List<String> machines(ColumnMapping mapping, Line line) {
        return Stream.of(mapping.namePosition(), mapping.targets().indexOf(Target.PARTNER)).filter(line::hasValue)
                .flatMap(at -> CellLists.allParts(TableWords.withoutRemark(line.cell(at))).stream())
                .flatMap(part -> NameRanges.listOrItems(part).stream()).toList();
    }

    /// @param lines those that are imported
    void read(ColumnMapping mapping, List<Line> lines, CellReader reader, SheetProblems problems) {
        int at = mapping.targets().indexOf(Target.CLUSTER);
        for (Line line : lines) {
            if (at >= 0 && reader.isReadable(line, at)) {
                clusters(mapping, line).forEach(name -> cells.add(new SourcedValue(name, line, at, problems)));
            }
        }
    }

    /// Names the cluster, if the rows agree and the design has no name of its own.
    Design write(Design design) {
        // A machine that several clusters share does not show that the others are imported too.
        List<SourcedValue> unshared = cells.stream().filter(cell -> CellLists.clearParts(cell.line().cell(cell.at())).size() == 1).toList();
        List<SourcedValue> deciding = unshared.isEmpty() ? cells : unshared;
        Map<String, String> names = new LinkedHashMap<>();
        deciding.forEach(cell -> names.putIfAbsent(CellValues.nameKey(cell.text()), cell.text()));
        if (names.size() > 1) {
            deciding.forEach(cell -> note(Severity.WARNING, cell, severalClusters(List.copyOf(names.values()), cell.problems())));
        }
        if (names.size() != 1) {
            return design;
        }
        SourcedValue first = deciding.getFirst();
        String present = design.topology().cluster().name();
        if (CellValues.isSameName(present, first.text())) {
            return design;
        }
        if (!present.isBlank() && !present.equals(DEFAULT_NAME)) {
            note(Severity.WARNING, first,
                    "differs from the design's cluster, %s, which keeps its name and gets these rows. ".formatted(present)
                            + "For another cluster, import into a new design.");
            return design;
        }
        note(Severity.INFO, first, "is imported as the name of the cluster.");
        return design.withTopology(design.topology().withCluster(design.topology().cluster().withName(first.text())));
    }

    private static String severalClusters(List<String> names, SheetProblems problems) {
        return "is one of %d clusters%s. A design is one cluster, so all their nodes would share one quorum. "
                .formatted(names.size(), problems.quoted(names).replaceFirst("^ ", ": "))
                + "Import each cluster into its own design: choose it (--cluster NAME), or exclude the other rows. "
                + "If they are pairs of one cluster, map the column to pair.";
    }

    private static void note(Severity severity, SourcedValue cell, String predicate) {
        cell.problems().note(severity, cell.line(), cell.at(), predicate);
    }
}
