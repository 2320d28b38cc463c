package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.Severity;
import org.quorate.model.Topology;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Turns cells as people write them into values of the host table. An empty cell gives no value, so it removes nothing.
final class CellReader {

    private static final Pattern CPU_COUNT = Pattern.compile("(?i)(?:(\\d) ?[x×*] ?)?(\\d{1,4})(?:[.,]00?)? ?(?:c|v?cores?|v?cpus?)?");
    private static final Pattern CPU_MODEL = Pattern.compile("(?i)xeon|epyc|intel|amd|ryzen|opteron|gold|silver|ghz|\\b[ei]\\d-|%");
    private static final Pattern WITH_PORT = Pattern.compile(
            "(?i)(\\p{L}.{0,80}?)(?:[ ,/:(-]{1,3}(?:port|outlet|plug) ?| ?[:/#] ?| (?=[a-z-]{2,20}\\d+/))([a-z-]{0,20}\\d[\\d/]*)\\)?");
    /// A rack after an optional site, and before an optional position: `DC1 / Rack 4 / U12`.
    private static final Pattern LOCATION = Pattern.compile(
            "(?i)(?:(.{1,80}?)[ ,/-]{1,3})?((?:rack|cabinet)[ -]?(?:[a-z]{0,2}-?\\d+|[a-z])|(?<=[,/] ?)R\\d{1,2})"
                    + "(?:[ ,/-]{1,3}U ?[\\d-]+)?");
    private static final Pattern DECORATED_ADDRESS = Pattern.compile("(?:https?://)?([^/\\s]+) ?(?:/\\d{0,3})?");

    private final ColumnMapping mapping;
    private final SheetProblems problems;
    private final RackNames racks;
    private final CellLists lists;
    private final List<Line> rows;
    private final Map<Integer, List<Line>> rowsByNumber;
    private final boolean isExport;
    private final Map<Integer, MemoryColumn> sizes = new HashMap<>();
    private final Map<Integer, Map<String, Set<String>>> namesByText = new HashMap<>();

    /// @param rows those that are imported
    CellReader(ColumnMapping mapping, List<Line> rows, boolean onlyVms, Topology topology, SheetProblems problems) {
        this.mapping = mapping;
        this.rows = rows;
        rowsByNumber = rows.stream().collect(Collectors.groupingBy(Line::number));
        this.problems = problems;
        isExport = Origin.of(mapping.sheet()) != Origin.OTHER;
        lists = new CellLists(mapping.sheet(), topology);
        racks = new RackNames(mapping, topology);
        mapping.positions(MachineField.MEMORY).forEach(at -> sizes.put(at, new MemoryColumn(mapping, at, rows, onlyVms, problems)));
    }

    /// The values of a row, except its name and role.
    Map<MachineColumn, SourcedValue> values(Line line) {
        Map<MachineColumn, SourcedValue> values = new LinkedHashMap<>();
        // The PDUs of a row decide whether its lists of outlets and feeds fit.
        List<Integer> afterPdus = new ArrayList<>();
        for (int at = 0; at < line.cells().size(); at++) {
            Target target = mapping.targets().get(at);
            if (target.column().filter(column -> column.field().isPerSupply()).isPresent() && !target.is(MachineField.PDU)) {
                afterPdus.add(at);
            } else {
                readCell(line, at, values);
            }
        }
        afterPdus.forEach(at -> readCell(line, at, values));
        values.forEach((column, value) -> lists.reportAmbiguous(value, column.field()));
        return values;
    }

    private void readCell(Line line, int at, Map<MachineColumn, SourcedValue> values) {
        Target target = mapping.targets().get(at);
        if (target.column().isEmpty() || target.is(MachineField.NAME) || target.is(MachineField.ROLE) || !isReadable(line, at)
                || !line.hasValue(at)) {
            return;
        }
        MachineColumn column = target.column().get();
        SourcedValue cell = new SourcedValue(isAmount(target) ? line.amount(at) : line.cell(at), line, at, problems);
        List<String> list = lists.values(cell, column.field());
        if (mayHoldPassword(target, cell.text())) {
            problems.add(Severity.ERROR, line, at, "This cell may contain a password. Keep only the user name or the address in it.");
        } else if (list.size() == 1) {
            readValue(cell, column, values);
        } else if (SupplyLists.fits(mapping, cell, column.field(), list, values)) {
            for (int supply = 0; supply < list.size(); supply++) {
                if (!TableWords.BUNDLED.isUnknown(list.get(supply))) {
                    readValue(cell.withText(list.get(supply)), new MachineColumn(column.field(), supply), values);
                }
            }
        }
    }

    private void readValue(SourcedValue cell, MachineColumn column, Map<MachineColumn, SourcedValue> values) {
        MachineColumn outlet = new MachineColumn(MachineField.OUTLET, column.index());
        Matcher port = WITH_PORT.matcher(cell.text());
        Matcher location = LOCATION.matcher(cell.text());
        if (column.field() == MachineField.PDU && hasOwnPort(cell) && port.matches() && !mapping.targets().contains(Target.of(outlet))) {
            values.put(column, cell.withText(port.group(1)));
            values.put(outlet, cell.withText(port.group(2)));
        } else if (column.field() == MachineField.SITE && location.matches() && mapping.position(MachineField.RACK) < 0) {
            Optional<String> site = Optional.ofNullable(location.group(1));
            site.ifPresent(name -> values.put(column, cell.withText(name)));
            values.put(MachineColumn.of(MachineField.RACK), cell.withText((site.orElse("") + " " + location.group(2)).strip()));
        } else {
            text(cell, column.field()).ifPresent(text -> values.putIfAbsent(column, cell.withText(text)));
        }
    }

    /// Reports the doubts about the name of a row; false if the cell does not give one name.
    boolean isOneName(Line line, int at) {
        if (!isReadable(line, at)) {
            return false;
        }
        SourcedValue name = new SourcedValue(line.cell(at), line, at, problems);
        if (lists.values(name, MachineField.NAME).size() > 1) {
            name.refuse(Severity.WARNING, "The cell lists several names, so the row is not imported. Give each its own row.");
            return false;
        }
        lists.reportAmbiguous(name, MachineField.NAME);
        return true;
    }

    /// An empty cell or a dash needs no message.
    private void reportPlaceholder(Line line, int at, Target target) {
        String text = line.cell(at);
        boolean isRole = target.is(MachineField.ROLE) && TableWords.BUNDLED.role(text).isPresent();
        if (isRole || !Word.UNKNOWN.matches(text) && !text.matches("\\?+")) {
            return;
        }
        if (target.isName()) {
            problems.note(Severity.WARNING, line, at, "looks like a placeholder, but is imported as a name.");
        } else if (Word.ABSENT.matches(text)) {
            problems.cell(Severity.INFO, line, at, "This word is read as an empty cell.");
        } else {
            problems.cell(Severity.WARNING, line, at, "The cell has a placeholder. Enter the value when it is known.");
        }
    }

    /// Reports the doubts about a cell; false if it gives no value.
    boolean isReadable(Line line, int at) {
        CellDetails details = at >= 0 && isAmount(mapping.targets().get(at)) ? line.details(at).asAmount() : line.details(at);
        List<Mark> doubts = details.marks().stream().filter(mark -> !mark.message().isEmpty()).sorted().toList();
        Optional<Mark> voiding = doubts.stream().filter(Mark::voidsValue).findFirst();
        if (voiding.isPresent()) {
            problems.cell(voiding.get().severity(), line, at, voiding.get().message());
            return false;
        }
        if (at < 0) {
            return true;
        }
        Target target = mapping.targets().get(at);
        reportPlaceholder(line, at, target);
        if (mayHoldPassword(target, line.cell(at))) {
            return true;
        }
        if (target.isOwnAddress() && line.is(at, Mark.DITTO) && isRepeated(new SourcedValue(line.cell(at), line, at, problems))) {
            problems.cell(Severity.WARNING, line, at, "The cell repeats the address of the row above, but each machine needs its own.");
            return false;
        }
        doubts.forEach(mark -> problems.note(mark.severity(), line, at, mark.message()));
        if (line.is(at, Mark.ROUNDED)) {
            problems.note(target.is(MachineField.MEMORY) ? Severity.INFO : Severity.WARNING, line, at,
                    isAmount(target) ? "is rounded, and is read with all its decimals." : "is rounded, and is imported as shown.");
        }
        return true;
    }

    private static boolean isAmount(Target target) {
        return target.is(MachineField.CPUS) || target.is(MachineField.MEMORY);
    }

    private Optional<String> text(SourcedValue cell, MachineField field) {
        String text = cell.text();
        if (isExport && text.equals("0") && (field == MachineField.CPUS || field == MachineField.MEMORY)) {
            return skipped(cell, "The size is unknown.");
        }
        return switch (field) {
            case MEMORY -> Objects.requireNonNull(sizes.get(cell.at())).size(cell.line());
            case CPUS -> cpus(cell);
            case RACK -> Optional.of(racks.of(cell.line(), problems));
            case ADDRESS, BMC_ADDRESS, PDU_ADDRESS -> address(cell, field);
            case RUNS_ON -> namesHost(text) ? Optional.of(TableWords.withoutRemark(text)) : skipped(cell, "The cell names no host.");
            case WATCHDOG, PDU -> isAnswer(text) ? skipped(cell, "The cell names no device.") : Optional.of(text);
            case FEED -> isAnswer(text) && text.length() > 1 || Word.SEVERAL.matches(text)
                    ? skipped(cell, "The cell names no feed. Enter the names, such as A+B.") : Optional.of(text);
            case SWITCH, BOND_SWITCH, BMC_SWITCH -> Optional.of(withoutPort(cell));
            default -> Optional.of(text);
        };
    }

    private static Optional<String> skipped(SourcedValue cell, String reason) {
        cell.refuse(Severity.WARNING, reason);
        return Optional.empty();
    }

    private Optional<String> cpus(SourcedValue cell) {
        Matcher count = CPU_COUNT.matcher(cell.text());
        if (!count.matches()) {
            return Optional.of(cell.text());
        }
        int socketsAt = mapping.targets().indexOf(Target.SOCKETS);
        boolean isPerSocket = socketsAt >= 0 && !Word.VIRTUAL_CPUS.matches(mapping.sheet().title(cell.at()));
        String sockets = Objects.requireNonNullElse(count.group(1), isPerSocket ? cell.line().amount(socketsAt) : "1");
        long cores = Long.parseLong(count.group(2));
        return CellValues.wholeNumber(sockets).map(number -> Long.toString(number * cores))
                .or(() -> skipped(cell, "The number of sockets is unknown."));
    }

    private String withoutPort(SourcedValue cell) {
        Matcher port = WITH_PORT.matcher(cell.text());
        if (!hasOwnPort(cell) || !port.matches()) {
            return cell.text();
        }
        problems.note(Severity.INFO, cell.line(), cell.at(), "is imported without the port of the switch.");
        return port.group(1);
    }

    /// A word that several machines share, such as `iDRAC9`, is not the address of one of them.
    private Optional<String> address(SourcedValue cell, MachineField field) {
        String text = cell.text();
        boolean isSharedWord = field != MachineField.PDU_ADDRESS && text.matches("(?!localhost)\\p{L}[^.:-]*") && isRepeated(cell);
        if (isAnswer(text) || Word.STATE.matches(TableWords.withoutRemark(text)) || Word.BMC.matches(text) || isSharedWord) {
            return skipped(cell, "This word is not an address, so the address stays unknown.");
        }
        Matcher address = DECORATED_ADDRESS.matcher(text);
        boolean isDecorated = address.matches() && (text.startsWith("http") || IpAddress.parse(address.group(1)).isPresent());
        String plain = isDecorated ? address.group(1) : text;
        int sharing = field == MachineField.PDU_ADDRESS ? 1 : machinesWith(cell);
        if (sharing > 1) {
            cell.refuse(Severity.ERROR, "The row has %d machines, and each needs its own address. Write a range such as %s."
                    .formatted(sharing, AddressLists.exampleRange(plain, sharing)));
            return Optional.empty();
        }
        if (isDecorated && text.matches(".*/\\d+")) {
            problems.note(Severity.INFO, cell.line(), cell.at(), "is imported without its prefix length.");
        }
        return Optional.of(plain);
    }

    /// How many machines get their value from this cell. There are several if the name of its row is a range.
    private int machinesWith(SourcedValue cell) {
        List<Line> expanded = rowsByNumber.getOrDefault(cell.line().number(), List.of());
        return (int) expanded.stream().filter(row -> row.cell(cell.at()).equals(cell.text())).count();
    }

    /// Machines share devices, but not ports.
    private boolean hasOwnPort(SourcedValue cell) {
        return hasPort(cell.text()) && !isRepeated(cell);
    }

    /// Whether several machines have the text of a cell.
    private boolean isRepeated(SourcedValue cell) {
        return namesByText.computeIfAbsent(cell.at(), this::namesByText).getOrDefault(cell.text(), Set.of()).size() > 1;
    }

    private Map<String, Set<String>> namesByText(int at) {
        int nameAt = mapping.position(MachineField.NAME);
        Map<String, Set<String>> names = new HashMap<>();
        for (Line row : rows) {
            String name = row.hasValue(nameAt) ? row.cell(nameAt) : "line " + row.number();
            names.computeIfAbsent(row.cell(at), _ -> new HashSet<>()).add(name);
        }
        return names;
    }

    private static boolean isAnswer(String text) {
        return text.length() > 1 && (Word.YES.matches(text) || Word.NO.matches(text)) || text.matches("[ynx]|[YN]");
    }

    /// Whether a cell has a login such as `admin/secret`.
    static boolean mayHoldPassword(Target target, String text) {
        return target.is(MachineField.BMC_USER) && text.matches("(?s).*[/:,;|(\\v].*")
                || target.is(MachineField.BMC_ADDRESS) && text.matches("(?s).*(@|\\p{L} ?/ ?[^/\\s]).*");
    }

    static boolean namesHost(String text) {
        return !isAnswer(text) && !Word.STATE.matches(TableWords.withoutRemark(text)) && !isProduct(text);
    }

    static boolean isProduct(String text) {
        return Stream.of(TableWords.withoutRemark(text).split(" ", -1)).anyMatch(Word.HYPERVISOR::matches);
    }

    static boolean isCpuModel(String text) {
        return CPU_MODEL.matcher(text).find();
    }

    /// Whether a cell has a device and its port, as in `pdu-a:3`. `PDU #3` is only a device.
    static boolean hasPort(String text) {
        Matcher port = WITH_PORT.matcher(text);
        return port.matches() && !Word.EQUIPMENT.matches(port.group(1)) && !port.group(2).matches("(?i)(pdu|sw).*");
    }
}
