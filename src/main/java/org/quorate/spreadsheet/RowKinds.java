package org.quorate.spreadsheet;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.Role;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Decides for each row of a table whether it describes a host or a VM.
final class RowKinds {

    private final TableChoices choices;
    private final Sheet sheet;
    private final int kindAt;
    private final int nameAt;
    private final int roleAt;
    private final int rackAt;
    private final List<Integer> placesOfVms;
    private final List<Integer> hardware;
    private final List<Integer> virtualCpus;
    private final boolean hasPhysicalCpus;
    private final RowMatcher hostsOfVms = new RowMatcher();
    /// The kind that each heading names, by its line.
    private final NavigableMap<Integer, MachineKind> headings = new TreeMap<>();
    private final MachineKind usual;

    /// From the weakest to the strongest.
    enum Evidence { NONE, IMPLIED, STATED }

    record Decision(MachineKind kind, Evidence evidence) {}

    RowKinds(TableChoices choices, List<Line> rows) {
        this.choices = choices;
        sheet = choices.sheet();
        ColumnMapping mapping = choices.mapping();
        kindAt = mapping.targets().indexOf(Target.KIND);
        nameAt = mapping.position(MachineField.NAME);
        roleAt = mapping.position(MachineField.ROLE);
        rackAt = mapping.position(MachineField.RACK);
        placesOfVms = positions(mapping, MachineField.RUNS_ON, MachineField.ZONE);
        hardware = positions(mapping, MachineField.BMC_ADDRESS, MachineField.PDU, MachineField.OUTLET, MachineField.FEED);
        virtualCpus = mapping.positions(MachineField.CPUS).stream().filter(at -> Word.VIRTUAL_CPUS.matches(sheet.title(at))).toList();
        hasPhysicalCpus = mapping.positions(MachineField.CPUS).size() > virtualCpus.size();
        int hostAt = mapping.position(MachineField.RUNS_ON);
        rows.stream().filter(row -> row.hasValue(hostAt)).forEach(row -> hostsOfVms.add(row.cell(hostAt), row.number()));
        ofTitles(sheet).ifPresent(kind -> headings.put(0, kind));
        sheet.rows().stream().filter(row -> Remarks.isHeading(sheet, row))
                .forEach(row -> ofTitle(row.cell(row.start())).ifPresent(kind -> headings.put(row.number(), kind)));
        boolean hasHosts = kindAt >= 0 || hasPhysicalCpus && !virtualCpus.isEmpty() || rackAt >= 0 || !hardware.isEmpty()
                || rows.stream().anyMatch(this::runsVms);
        usual = hasHosts || placesOfVms.isEmpty() && virtualCpus.isEmpty() ? MachineKind.HOST : MachineKind.VM;
    }

    private static List<Integer> positions(ColumnMapping mapping, MachineField... fields) {
        return Stream.of(fields).flatMap(field -> mapping.positions(field).stream()).toList();
    }

    Decision of(Line row) {
        return stated(row).map(kind -> new Decision(kind, Evidence.STATED))
                .or(() -> implied(row).map(kind -> new Decision(kind, Evidence.IMPLIED))).orElse(new Decision(usual, Evidence.NONE));
    }

    private Optional<MachineKind> stated(Line row) {
        boolean isManaged = choices.role(row.value(roleAt)).flatMap(RoleChoice::role).filter(Role::isManaged).isPresent();
        boolean hasPlace = placesOfVms.stream()
                .anyMatch(at -> row.hasValue(at) && CellReader.namesHost(row.cell(at)) && !row.cell(at).equals(row.cell(nameAt)));
        boolean isVm = isManaged || hasPlace || Word.VM.matches(row.value(roleAt)) || Word.VM.matches(sheet.header().cell(nameAt));
        return ofCell(sheet.header().cell(kindAt), row.value(kindAt)).or(() -> when(isVm, MachineKind.VM));
    }

    private Optional<MachineKind> implied(Line row) {
        boolean hasHardware = hardware.stream().anyMatch(at -> row.hasValue(at) && !Word.NO.matches(row.cell(at)));
        if (runsVms(row) || Word.HOST.matches(row.value(roleAt))) {
            return Optional.of(MachineKind.HOST);
        }
        boolean hasVirtualCpus = virtualCpus.stream().anyMatch(row::hasValue);
        return choices.kind().or(() -> when(hasHardware, MachineKind.HOST))
                .or(() -> when(hasVirtualCpus && hasPhysicalCpus, MachineKind.VM))
                .or(() -> Optional.ofNullable(headings.floorEntry(row.number())).map(Map.Entry::getValue))
                .or(() -> when(row.hasValue(rackAt), MachineKind.HOST))
                .or(() -> when(hasVirtualCpus, MachineKind.VM));
    }

    private static Optional<MachineKind> when(boolean holds, MachineKind kind) {
        return holds ? Optional.of(kind) : Optional.empty();
    }

    private boolean runsVms(Line row) {
        return !hostsOfVms.rows(row.cell(nameAt)).isEmpty();
    }

    /// Reads a cell such as `Physical`, `KVM guest`, or `yes` below `Virtual`.
    static Optional<MachineKind> ofCell(String header, String text) {
        if (Word.YES.matches(text) || Word.NO.matches(text)) {
            return ofTitle(header).map(kind -> (kind == MachineKind.VM) == Word.YES.matches(text) ? MachineKind.VM : MachineKind.HOST);
        }
        if (Word.HOST.occursIn(text) || text.equalsIgnoreCase("p")) {
            return Optional.of(MachineKind.HOST);
        }
        return Optional.of(MachineKind.VM).filter(_ -> Word.VM.occursIn(text) || text.equalsIgnoreCase("v"));
    }

    /// The kind that the heading of a table or the name of its sheet gives.
    static Optional<MachineKind> ofTitles(Sheet sheet) {
        boolean isPlainHeading = Word.VM.matches(sheet.heading()) || Word.HOST.matches(sheet.heading());
        return ofTitle(isPlainHeading ? sheet.heading() : sheet.source().name()).or(() -> ofTitle(sheet.heading()));
    }

    /// Empty for a sentence, and for a title with both kinds, such as `Servers and VMs`.
    private static Optional<MachineKind> ofTitle(String text) {
        String title = TableWords.withoutRemark(text);
        boolean namesVms = Word.VM.occursIn(title);
        boolean namesSeveral = title.matches("(?is).*(\\b[au]nd\\b|[&+/,]).*") || title.split(" ", -1).length > 4;
        if (namesSeveral || namesVms == Word.HOST.occursIn(title)) {
            return Optional.empty();
        }
        return Optional.of(namesVms ? MachineKind.VM : MachineKind.HOST);
    }
}
