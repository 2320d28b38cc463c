package org.quorate.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.source.RunningCluster;
import org.quorate.model.Design;
import org.quorate.platform.FileNames;
import org.quorate.spreadsheet.ClusterColumn;
import org.quorate.spreadsheet.ColumnGuess;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.RoleChoice;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.SheetImport;
import org.quorate.spreadsheet.SheetSelection;
import org.quorate.spreadsheet.Spreadsheet;
import org.quorate.spreadsheet.TableChoices;
import org.quorate.spreadsheet.Target;
import org.quorate.text.Names;
import picocli.CommandLine.Option;

/// Reads the spreadsheet of `quorate import`, with the sheets, columns, roles and rows that the options choose.
final class SheetInput {

    /// How many ignored sheets or columns are named without `--verbose`.
    private static final int LISTED = 12;

    @Option(names = "--sheet", paramLabel = "NAME",
            description = "Import this sheet of a workbook (default: all sheets that list hosts, VMs, pairs or switches). Can be repeated.")
    private List<String> sheets = new ArrayList<>();

    @Option(names = "--column", paramLabel = "HEADER=COLUMN", completionCandidates = ColumnIds.class,
            description = {"Map a header of a spreadsheet, such as Asset=name. Can be repeated.",
                    "Columns: ${COMPLETION-CANDIDATES}. Further links and power supplies continue the numbers and letters."})
    private List<String> columns = new ArrayList<>();

    @Option(names = "--role", paramLabel = "VALUE=ROLE",
            description = "Map a role value of a spreadsheet, such as Database=cluster-node or Storage=skip. Can be repeated.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--exclude", paramLabel = "NAME", description = "Skip the spreadsheet's row with this name. Can be repeated.")
    private List<String> excluded = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "Skip the rows and hosts that a spreadsheet assigns to other clusters.")
    private Optional<String> cluster = Optional.empty();

    static final class ColumnIds implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return Target.choices(2).stream().map(Target::id).iterator();
        }
    }

    private record Assignment(String key, String value) {

        static Assignment of(String text, String option, String expected) throws Refusal {
            int equals = text.lastIndexOf('=');
            if (equals < 0) {
                throw new Refusal("%s is %s; expected %s.".formatted(option, text, expected));
            }
            return new Assignment(text.substring(0, equals), text.substring(equals + 1).strip());
        }

        static Assignment ofColumn(String text) throws Refusal {
            return of(text, "--column", "HEADER=COLUMN, such as Asset=name");
        }
    }

    /// The spreadsheet, if the input is a file that contains one, or if an option for spreadsheets is given.
    Optional<Spreadsheet> read(List<String> inputs, InputStream standard) throws Refusal, IOException, UnusableFileException {
        boolean hasOptions = !Stream.of(sheets, columns, roles, excluded).allMatch(List::isEmpty) || cluster.isPresent();
        for (String input : inputs) {
            if (hasOptions || !RunningCluster.is(input) && Spreadsheet.isSheet(Path.of(input))) {
                if (inputs.size() > 1) {
                    throw new Refusal(
                            "Import one host table at a time. Import the cluster's files first, then the table into the same design.");
                }
                return Optional.of(input.equals(DesignFiles.STANDARD) ? Spreadsheet.read("standard input", standard, headers())
                        : Spreadsheet.read(Path.of(input), headers()));
            }
        }
        return Optional.empty();
    }

    /// Only `import` reads spreadsheets.
    static void requireNoSheet(String name) throws IOException, UnusableFileException {
        Optional<Path> file = FileNames.path(name).filter(Spreadsheet::hasSheetName);
        if (file.isPresent() && Spreadsheet.isSheet(file.get())) {
            throw new UnusableFileException(name, List.of(new FileProblem(Severity.ERROR, 0, 0,
                    "This file is a spreadsheet. Import its hosts into a design first: quorate import %s -o DESIGN".formatted(name))));
        }
    }

    private Set<String> headers() throws Refusal {
        Set<String> headers = new HashSet<>();
        for (String text : columns) {
            headers.add(Assignment.ofColumn(text).key());
        }
        return headers;
    }

    /// @param partly whether invalid values are skipped
    /// @throws UnusableFileException if a table is ambiguous, or has invalid values
    SheetImport merge(Design design, Spreadsheet file, boolean partly, boolean verbose) throws Refusal, UnusableFileException {
        List<TableChoices> tables = new ArrayList<>(SheetSelection.of(mappings(file)));
        chooseSheets(file, tables);
        mapRoles(file, tables);
        excludeRows(file, tables);
        SheetImport merged = SheetImport.of(design, Facts.of(design.topology()), ofCluster(file, tables));
        if (merged.isPastLimit()) {
            throw new UnusableFileException(file.file(), merged.problems());
        }
        List<FileProblem> problems = new ArrayList<>(notes(tables, verbose));
        problems.addAll(merged.problems());
        boolean isMapped = tables.stream().filter(TableChoices::included).allMatch(table -> table.mapping().problems().isEmpty());
        if (!isMapped || merged.hasErrors() && !partly) {
            boolean isReadable = tables.stream().filter(TableChoices::included).allMatch(table -> table.sheet().errors().isEmpty());
            String advice = isMapped ? "To skip invalid values, use --partly."
                    : isReadable ? "To map a column, use --column HEADER=name or --column HEADER=ignore."
                    : "To choose other sheets, use --sheet NAME.";
            problems.add(new FileProblem(Severity.ERROR, 0, 0, "Nothing was imported. " + advice));
            throw new UnusableFileException(file.file(), problems);
        }
        if (merged.lacksClusterNodes()) {
            problems.add(new FileProblem(Severity.INFO, 0, 0,
                    "No row is a cluster node. Use --role VALUE=cluster-node; an empty VALUE means the rows without a role."));
        }
        return new SheetImport(design, merged.design(), problems, merged.rows(), false);
    }

    private List<ColumnMapping> mappings(Spreadsheet file) throws Refusal {
        List<ColumnMapping> mappings = new ArrayList<>(file.sheets().stream().map(ColumnMapping::of).toList());
        for (String text : columns) {
            Assignment assignment = Assignment.ofColumn(text);
            String header = assignment.key();
            int count = mappings.stream().mapToInt(mapping -> mapping.positions(header).size()).max().orElse(0);
            if (count == 0) {
                throw new Refusal("%s has no column %s. Use a header of %s.".formatted(file.file(), header,
                        mappings.size() > 1 ? "one of its sheets" : "line " + file.sheets().getFirst().header().number()));
            } else if (count > 1) {
                throw new Refusal("%s has %d columns %s. Give them different headers.".formatted(file.file(), count, header));
            }
            Target target = Target.named(assignment.value())
                    .orElseThrow(() -> unknown("column", assignment.value(), Target.choices(2).stream().map(Target::id)));
            mappings.replaceAll(
                    mapping -> mapping.positions(header).stream().findFirst().map(at -> mapping.with(at, target)).orElse(mapping));
        }
        return mappings;
    }

    private void chooseSheets(Spreadsheet file, List<TableChoices> tables) throws Refusal {
        if (sheets.isEmpty()) {
            return;
        }
        if (!file.sheets().getFirst().source().isWorkbook() && tables.size() == 1) {
            throw new Refusal(file.file() + " is not a workbook. Remove --sheet.");
        }
        List<TableChoices> chosen = new ArrayList<>();
        for (String name : sheets) {
            List<TableChoices> named = tables.stream().filter(table -> table.sheet().source().name().equalsIgnoreCase(name)
                    || SheetSelection.name(table, tables).equalsIgnoreCase(name)).toList();
            if (named.isEmpty()) {
                throw unknown("sheet", name, tables.stream().map(table -> SheetSelection.name(table, tables)));
            }
            List<TableChoices> proposed = named.stream().filter(TableChoices::included).toList();
            chosen.addAll(proposed.isEmpty() ? named : proposed);
        }
        tables.replaceAll(table -> table.withIncluded(chosen.contains(table)));
    }

    private void mapRoles(Spreadsheet file, List<TableChoices> tables) throws Refusal {
        for (String text : roles) {
            Assignment assignment = Assignment.of(text, "--role", "VALUE=ROLE, such as Database=cluster-node");
            RoleChoice choice = RoleChoice.named(assignment.value())
                    .orElseThrow(() -> unknown("role", assignment.value(), RoleChoice.all().stream().map(RoleChoice::id)));
            if (tables.stream().noneMatch(table -> table.included() && table.hasRoleValue(assignment.key()))) {
                throw new Refusal("No row of %s has the role \"%s\". Correct --role, or map the column with --column HEADER=role."
                        .formatted(file.file(), assignment.key()));
            }
            tables.replaceAll(table -> table.withRole(assignment.key(), choice));
        }
    }

    private void excludeRows(Spreadsheet file, List<TableChoices> tables) throws Refusal {
        Predicate<String> hasRow = name -> tables.stream().anyMatch(table -> !table.linesNamed(name).isEmpty());
        for (String name : ListedNames.expand("--exclude", excluded, hasRow)) {
            if (!hasRow.test(name)) {
                throw new Refusal("No row of %s has the name %s. Correct --exclude.".formatted(file.file(), name));
            }
            tables.replaceAll(table -> table.withLines(table.linesNamed(name), false));
        }
    }

    private List<TableChoices> ofCluster(Spreadsheet file, List<TableChoices> tables) throws Refusal {
        if (cluster.isPresent() && !ClusterColumn.occursIn(tables, cluster.get())) {
            throw new Refusal("No row of %s has the cluster %s. Correct --cluster, or map the column with --column HEADER=cluster."
                    .formatted(file.file(), cluster.get()));
        }
        return cluster.map(name -> ClusterColumn.only(tables, name)).orElse(tables);
    }

    private static Refusal unknown(String noun, String name, Stream<String> known) {
        return new Refusal("The %s %s does not exist. Use one of: %s.".formatted(noun, name, String.join(", ", known.toList())));
    }

    /// Names the guessed columns, and the ignored sheets and columns that no option has excluded.
    /// A row without a header for names can be values, and is not quoted.
    private List<FileProblem> notes(List<TableChoices> tables, boolean verbose) throws Refusal {
        List<FileProblem> notes = new ArrayList<>();
        List<String> others = SheetSelection.ignored(tables);
        if (!others.isEmpty()) {
            notes.add(new FileProblem(Severity.INFO, 0, 0,
                    "Ignored sheets: " + listed(others, verbose) + ". To choose sheets, use --sheet NAME."));
        }
        for (TableChoices table : tables) {
            List<Integer> positions = new ArrayList<>(table.mapping().ignored());
            if (table.included() && table.mapping().hasNames()) {
                List<ColumnGuess> guesses = guesses(table.mapping());
                guesses.forEach(guess -> notes.add(note(table.sheet(), guess)));
                positions.removeAll(guesses.stream().map(ColumnGuess::position).toList());
                if (verbose) {
                    notes.add(meanings(table.mapping()));
                }
            }
            for (String text : columns) {
                Assignment assignment = Assignment.ofColumn(text);
                if (Target.named(assignment.value()).equals(Optional.of(Target.IGNORE))) {
                    positions.removeAll(table.mapping().positions(assignment.key()));
                }
            }
            if (table.included() && table.mapping().hasNames() && !positions.isEmpty()) {
                Sheet sheet = table.sheet();
                notes.add(new FileProblem(Severity.WARNING, sheet.header().number(), 0,
                        "Ignored columns: %s. To import one, use --column HEADER=COLUMN; --help lists the columns."
                                .formatted(listed(positions.stream().map(sheet::title).toList(), verbose)),
                        sheet.source().place()));
            }
        }
        return notes;
    }

    /// A meaning that an option gives is no guess.
    private List<ColumnGuess> guesses(ColumnMapping mapping) throws Refusal {
        List<Integer> chosen = headers().stream().flatMap(header -> mapping.positions(header).stream()).toList();
        return ColumnGuess.in(mapping).stream().filter(guess -> !chosen.contains(guess.position())).toList();
    }

    private static FileProblem note(Sheet sheet, ColumnGuess guess) {
        String title = sheet.title(guess.position());
        List<String> options = guess.alternatives().stream().map(other -> "--column \"%s=%s\"".formatted(title, other.id())).toList();
        return new FileProblem(Severity.WARNING, sheet.header().number(), guess.position() + 1,
                "%s To change that, use %s.".formatted(guess.statement(), String.join(" or ", options)), sheet.source().place());
    }

    private static FileProblem meanings(ColumnMapping mapping) {
        Sheet sheet = mapping.sheet();
        List<String> meanings = new ArrayList<>();
        for (int at = 0; at < mapping.targets().size(); at++) {
            if (!mapping.targets().get(at).equals(Target.IGNORE)) {
                meanings.add(sheet.title(at) + "=" + mapping.targets().get(at).id());
            }
        }
        return new FileProblem(Severity.INFO, sheet.header().number(), 0, "Imported columns: " + String.join(", ", meanings) + ".",
                sheet.source().place());
    }

    private static String listed(List<String> names, boolean verbose) {
        return verbose || names.size() <= LISTED ? String.join(", ", names) : Names.first(names, LISTED) + " (--verbose lists them)";
    }
}
