package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.SwitchWriter;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;
import org.quorate.text.NameRanges;

/// Reads the switches of all tables. A switch can have several rows, such as one per uplink.
final class SwitchRows {

    private static final Pattern REMARK = Pattern.compile("\\([^()]*\\)");
    private static final Pattern BETWEEN_UPLINKS = Pattern.compile("(?:[,;+&|\\v]|\\s(?:and|/)\\s)(?![^\\[]*\\])");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\h:/#]+");
    /// Not a number, a speed or a port.
    private static final Pattern NAME = Pattern.compile("(?i)(?!(?:eth?|gi|te|po|port|swp|x)-?\\d+$)\\p{L}[\\p{L}\\d._-]*");

    private final Design design;
    private final SwitchWriter writer;
    private final Map<List<Object>, String> places = new HashMap<>();
    private final List<Uplinks> uplinks = new ArrayList<>();

    private record Uplinks(String device, SourcedValue cell) {}

    SwitchRows(Design design) {
        this.design = design;
        writer = new SwitchWriter(design, Facts.of(design.topology()));
    }

    void read(TableChoices table, SheetProblems problems) {
        ColumnMapping mapping = table.mapping();
        int nameAt = mapping.namePosition();
        List<Line> lines = table.sheet().rows().stream().filter(line -> isImported(table, line, problems)).toList();
        CellReader cells = new CellReader(mapping, lines, false, design.topology(), problems);
        List<Integer> uplinkColumns =
                IntStream.range(0, mapping.targets().size()).filter(at -> mapping.targets().get(at).equals(Target.UPLINK)).boxed().toList();
        for (Line line : lines) {
            SourcedValue name = new SourcedValue(line.cell(nameAt), line, nameAt, problems);
            if (!cells.isOneName(line, nameAt) || !attempt(name, () -> writer.add(name.text()))) {
                continue;
            }
            place(name.text(), cells.values(line));
            uplinkColumns.stream().filter(at -> cells.isReadable(line, at) && line.hasValue(at) && !Word.NO.matches(line.cell(at)))
                    .forEach(at -> uplinks.add(new Uplinks(name.text(), new SourcedValue(line.cell(at), line, at, problems))));
        }
    }

    private static boolean isImported(TableChoices table, Line line, SheetProblems problems) {
        if (Remarks.isRepeatedHeader(table.sheet(), line) || !table.lines().getOrDefault(line.number(), true)) {
            return false;
        }
        Optional<String> reason = reasonToSkip(table.mapping(), line);
        Optional<String> misshapen = new RowShape(table.mapping()).problem(line);
        if (reason.isPresent()) {
            problems.row(Severity.WARNING, line, reason.get());
        } else {
            misshapen.ifPresent(problem -> problems.row(Severity.ERROR, line, problem));
        }
        return reason.isEmpty() && misshapen.isEmpty();
    }

    private static Optional<String> reasonToSkip(ColumnMapping mapping, Line line) {
        Sheet sheet = mapping.sheet();
        int nameAt = mapping.namePosition();
        if (Remarks.isRemark(sheet, line, nameAt) || !line.hasValue(nameAt)) {
            return Optional.of("This row names no switch, and was skipped.");
        }
        if (line.hidden()) {
            return Optional.of("This row is hidden or filtered out, and was skipped.");
        }
        if (line.is(nameAt, Mark.STRUCK_THROUGH)) {
            return Optional.of("The name is struck through, so the row was skipped.");
        }
        boolean isRetired = IntStream.range(0, line.cells().size())
                .anyMatch(at -> Word.STATUS.matches(sheet.title(at)) && Word.RETIRED.matches(line.value(at)));
        return Optional.of("This switch is retired, and was skipped.").filter(_ -> isRetired);
    }

    private void place(String name, Map<MachineColumn, SourcedValue> values) {
        Map<MachineField, SourcedValue> place = new HashMap<>();
        values.forEach((column, value) -> {
            MachineField field = column.field();
            if (field != MachineField.RACK && field != MachineField.SITE) {
                value.refuse(Severity.WARNING, "This column does not apply to a switch.");
            } else if (CellValues.isSameName(places.computeIfAbsent(List.of(CellValues.nameKey(name), field), _ -> value.text()),
                    value.text())) {
                place.put(field, value);
            } else {
                value.refuse(Severity.ERROR, "An earlier row has another value for this switch. Correct one of them.");
            }
        });
        Optional<SourcedValue> rack = Optional.ofNullable(place.get(MachineField.RACK));
        Optional<SourcedValue> site = Optional.ofNullable(place.get(MachineField.SITE));
        rack.or(() -> site)
                .ifPresent(cell -> attempt(cell, () -> writer.place(name, rack.map(SourcedValue::text), site.map(SourcedValue::text))));
    }

    /// Uplinks come last, because they can name the switches of later rows and tables.
    Design design() {
        for (Uplinks each : uplinks) {
            String text = each.cell().text();
            String list = writer.isSwitch(text) ? text : REMARK.matcher(text).replaceAll(" ");
            for (String part : writer.isSwitch(text) ? List.of(text) : List.of(BETWEEN_UPLINKS.split(list))) {
                attempt(each.cell(), () -> NameRanges.expand(part.strip(), writer::isSwitch).forEach(uplink -> link(each, uplink)));
            }
        }
        return writer.design();
    }

    private void link(Uplinks row, String text) {
        SourcedValue cell = row.cell();
        List<String> words = writer.isSwitch(text) ? List.of(text) : List.of(BETWEEN_WORDS.split(text));
        List<String> known = words.stream().filter(writer::isSwitch).toList();
        if (!known.isEmpty()) {
            known.forEach(uplink -> addUplink(row, uplink));
            if (known.size() < words.size()) {
                note(Severity.INFO, cell, "Only the names of switches are read from this cell.");
            }
        } else if (isNewName(text)) {
            writer.addUplink(row.device(), text);
            note(Severity.WARNING, cell, "An uplink of this switch has no row of its own, and is added. Check the spelling.");
        } else if (!text.isEmpty()) {
            note(Severity.WARNING, cell, "An entry of this cell names no switch, and was skipped. Give each uplink a row of its own.");
        }
    }

    private void addUplink(Uplinks row, String uplink) {
        writer.addUplink(row.device(), uplink);
        List<String> sites = writer.unlinkedSites(row.device(), uplink);
        if (!sites.isEmpty()) {
            note(Severity.WARNING, row.cell(), "This uplink connects the sites %s and %s, but an import creates no site link. "
                    .formatted(sites.getFirst(), sites.getLast())
                    + "To check its failure and latency, draw a cable from site to site, or add it to siteLinks in the design.");
        }
    }

    private boolean isNewName(String text) {
        return NAME.matcher(text).matches() && !writer.isMachine(text)
                && Stream.of(Word.YES, Word.STATE, Word.OUTSIDE).noneMatch(word -> word.matches(text));
    }

    private static void note(Severity severity, SourcedValue cell, String message) {
        cell.problems().add(severity, cell.line(), cell.at(), message);
    }

    private static boolean attempt(SourcedValue cell, Runnable writing) {
        try {
            writing.run();
            return true;
        } catch (IllegalArgumentException invalid) {
            cell.refuse(Severity.ERROR, String.valueOf(invalid.getMessage()));
            return false;
        }
    }
}
