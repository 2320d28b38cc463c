package org.quorate.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.source.RunningCluster;
import org.quorate.model.Design;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.SheetImport;
import picocli.CommandLine.Option;

/// Reads the host table of `quorate import`, with the columns that `--column` maps.
final class SheetInput {

    private static final String IGNORE = "ignore";

    @Option(names = "--column", paramLabel = "HEADER=COLUMN",
            description = "Map a header of a host table to a column, such as Asset=name, or use HEADER=ignore. Can be repeated.")
    private List<String> assignments = new ArrayList<>();

    private boolean isMapped() {
        return !assignments.isEmpty();
    }

    /// The table, if the input is a file that contains one, or has mapped columns.
    Optional<Sheet> read(List<String> inputs, InputStream standard) throws Refusal, IOException, UnusableFileException {
        Set<String> headers = new HashSet<>();
        for (String assignment : assignments) {
            headers.add(header(assignment));
        }
        for (String input : inputs) {
            if (isMapped() || !RunningCluster.is(input) && Sheet.isSheet(Path.of(input))) {
                if (inputs.size() > 1) {
                    throw new Refusal(
                            "Import one host table at a time. Import the cluster's files first, then the table into the same design.");
                }
                return Optional.of(input.equals(DesignFiles.STANDARD) ? Sheet.read("standard input", standard, headers)
                        : Sheet.read(Path.of(input), headers));
            }
        }
        return Optional.empty();
    }

    /// @param partly whether invalid values are skipped
    /// @throws UnusableFileException if the table is ambiguous, or has invalid values
    SheetImport merge(Design design, Sheet sheet, boolean partly) throws Refusal, UnusableFileException {
        ColumnMapping mapping = mapping(sheet);
        if (!mapping.problems().isEmpty()) {
            throw unusable(sheet, mapping.problems(), "To map a column, use --column HEADER=name or --column HEADER=ignore.");
        }
        SheetImport merged = SheetImport.of(design, Facts.of(design.topology()), mapping, mapping.kind());
        if (merged.hasErrors() && !partly) {
            throw unusable(sheet, merged.problems(), "Nothing was imported. To skip invalid values, use --partly.");
        }
        Stream<FileProblem> ignored = mapping.ignored().stream().filter(title -> assignments.stream().noneMatch(
                each -> each.regionMatches(true, 0, title + "=", 0, title.length() + 1))).reduce((some, next) -> some + ", " + next)
                .map(titles -> new FileProblem(Severity.WARNING, sheet.header().number(), 0,
                        "Ignored columns: " + titles + ". To import one, use --column HEADER=COLUMN.")).stream();
        return new SheetImport(design, merged.design(), merged.kind(), Stream.concat(ignored, merged.problems().stream()).toList());
    }

    private static UnusableFileException unusable(Sheet sheet, List<FileProblem> problems, String hint) {
        return new UnusableFileException(sheet.file(),
                Stream.concat(problems.stream(), Stream.of(new FileProblem(Severity.ERROR, 0, 0, hint))).toList());
    }

    private ColumnMapping mapping(Sheet sheet) throws Refusal {
        ColumnMapping mapping = ColumnMapping.of(sheet);
        for (String assignment : assignments) {
            String header = header(assignment);
            List<Integer> positions = mapping.positions(header);
            if (positions.size() != 1) {
                throw new Refusal(positions.isEmpty()
                        ? "%s has no column %s. Use a header of line %d.".formatted(sheet.file(), header, sheet.header().number())
                        : "%s has %d columns %s. Give them different headers.".formatted(sheet.file(), positions.size(), header));
            }
            mapping = mapping.with(positions.getFirst(), column(assignment.substring(header.length() + 1).strip()));
        }
        return mapping;
    }

    private static String header(String assignment) throws Refusal {
        if (assignment.lastIndexOf('=') < 1) {
            throw new Refusal("--column is " + assignment + "; expected HEADER=COLUMN, such as Asset=name.");
        }
        return assignment.substring(0, assignment.lastIndexOf('='));
    }

    private static Optional<MachineColumn> column(String name) throws Refusal {
        return name.equalsIgnoreCase(IGNORE) ? Optional.empty()
                : Optional.of(ColumnMapping.choices(MachineColumn.MOST, MachineColumn.MOST).stream()
                        .filter(column -> column.id().equalsIgnoreCase(name) || column.title().equalsIgnoreCase(name)).findFirst()
                        .orElseThrow(() -> new Refusal("The column %s does not exist. Use one of: %s, %s.".formatted(name,
                                String.join(", ", ColumnMapping.choices(2, 2).stream().map(MachineColumn::id).toList()), IGNORE))));
    }
}
