package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.drop.NewRoles;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.TableEdit;
import org.quorate.compose.table.TableEdit.Rejection;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;

/// The hosts or the VMs of a design, one per row. Nodes and quorum devices without a machine are listed too.
public final class MachineTable implements DesignTable {

    private static final int USUAL_COUNT = 2;

    private final Design design;
    private final Facts facts;
    private final MachineKind kind;
    private final Lazy<Inventory> inventory;
    private final Lazy<List<MachineRow>> rows;
    private final Lazy<List<MachineColumn>> fields = new Lazy<>(this::findFields);
    private final Lazy<List<Column>> columns = new Lazy<>(() -> fields().stream().map(this::heading).toList());
    private final Lazy<Conflicts> conflicts;
    private final Map<Integer, Cell> fencing = new ConcurrentHashMap<>();

    private MachineTable(Design design, Facts facts, MachineKind kind) {
        this.design = design;
        this.facts = facts;
        this.kind = kind;
        inventory = new Lazy<>(() -> new Inventory(design, facts));
        rows = new Lazy<>(() -> inventory.get().rows(kind).stream().map(id -> new MachineRow(inventory.get(), kind, id)).toList());
        conflicts = new Lazy<>(() -> new Conflicts(rows.get(), fields()));
    }

    public static MachineTable of(Design design, Facts facts, MachineKind kind) {
        return new MachineTable(design, facts, kind);
    }

    public static MachineTable hosts(Design design, Facts facts) {
        return of(design, facts, MachineKind.HOST);
    }

    public static MachineTable vms(Design design, Facts facts) {
        return of(design, facts, MachineKind.VM);
    }

    /// What each of the columns holds.
    public List<MachineColumn> fields() {
        return fields.get();
    }

    private List<MachineColumn> findFields() {
        int supplies = design.topology().all(Host.class).mapToInt(host -> host.supplies().size()).max().orElse(0);
        return MachineColumn.all(kind, Math.clamp(Links.of(facts).count(), USUAL_COUNT, MachineColumn.MOST),
                Math.clamp(supplies, USUAL_COUNT, MachineColumn.MOST));
    }

    @Override
    public List<Column> columns() {
        return columns.get();
    }

    private Column heading(MachineColumn column) {
        MachineField field = column.field();
        boolean severalSites = field == MachineField.SITE && design.topology().all(Site.class).count() > 1;
        boolean hasZones = field == MachineField.ZONE && design.topology().all(VirtualMachine.class).anyMatch(VirtualMachine::isInZone);
        return new Column(column.id(), field == MachineField.OUTLET ? "Outlet" : column.title(), field.width(),
                field == MachineField.FENCING ? Content.RESULT : field.isNumber() ? Content.NUMBER : Content.TEXT,
                field.isOptional() && !severalSites && !hasZones);
    }

    @Override
    public int rowCount() {
        return rows.get().size();
    }

    /// The stored value of a cell, also of a column that this table does not have yet.
    public String text(int row, MachineColumn column) {
        return rows.get().get(row).text(column);
    }

    /// The name of a row's cluster node or remote node, which can differ from that of its machine.
    public Optional<String> nodeName(int row) {
        return rows.get().get(row).fencedNode();
    }

    public Role role(int row) {
        return rows.get().get(row).role();
    }

    /// The node that a managed VM prefers.
    public Optional<String> preferredNode(int row) {
        return PreferredNode.of(rows.get().get(row));
    }

    @Override
    public Cell cell(Position at) {
        MachineRow row = rows.get().get(at.row());
        MachineColumn column = fields().get(at.column());
        if (column.field() == MachineField.FENCING) {
            return fencing.computeIfAbsent(at.row(),
                    _ -> FencingCell.of(row, conflicts.get().of(row, MachineColumn.of(MachineField.BMC_ADDRESS)).isPresent()));
        }
        String text = row.text(column);
        if (row.lock(column).isPresent()) {
            return Cell.readOnly(text, State.INACTIVE);
        }
        boolean missing = text.isEmpty() && column.field() == MachineField.OUTLET && row.pdu(column.index()).isPresent();
        return new Cell(text, missing ? State.MISSING : conflicts.get().of(row, column).isPresent() ? State.ERROR : State.PLAIN, true,
                column.field().hint());
    }

    @Override
    public Optional<String> note(Position at) {
        MachineRow row = rows.get().get(at.row());
        MachineColumn column = fields().get(at.column());
        return column.field() == MachineField.FENCING ? Optional.empty() : row.lock(column).or(() -> conflicts.get().of(row, column));
    }

    @Override
    public List<String> choices(Position at) {
        return switch (fields().get(at.column()).field()) {
            case ROLE -> kind.roles().stream().map(Role::title).toList();
            case RUNS_ON -> names(Host.class);
            case RACK -> names(Rack.class);
            case SITE, ZONE -> names(Site.class);
            case SWITCH, BMC_SWITCH -> names(Switch.class);
            case PDU -> names(Pdu.class);
            case FEED -> names(PowerFeed.class);
            case WATCHDOG -> List.of("/dev/watchdog", "softdog");
            default -> List.of();
        };
    }

    private List<String> names(Class<? extends Element> type) {
        return design.topology().all(type).map(Element::name).toList();
    }

    @Override
    public Optional<String> nextName() {
        return Optional.of(new NewRoles(design, facts).nextName(
                rows.get().stream().filter(row -> row.role() != Role.QUORUM_DEVICE).map(MachineRow::name),
                kind == MachineKind.HOST ? "host1" : "vm1"));
    }

    @Override
    public TableEdit<DesignTable> with(List<Value> values) {
        Map<Integer, Map<MachineColumn, String>> byRow = new TreeMap<>();
        values.stream().filter(value -> !isResult(value)).forEach(
                value -> byRow.computeIfAbsent(value.at().row(), _ -> new HashMap<>()).put(fields().get(value.at().column()),
                        value.text()));
        byRow.entrySet().removeIf(row -> row.getKey() >= rowCount() && row.getValue().values().stream().allMatch(String::isEmpty));
        List<Integer> numbers = new ArrayList<>();
        List<MachineEdit.Row> entered = new ArrayList<>();
        List<Rejection> rejections = new ArrayList<>();
        Predicate<String> exists = RangeRow.namesIn(design.topology());
        int added = 0;
        for (Map.Entry<Integer, Map<MachineColumn, String>> each : byRow.entrySet()) {
            int number = each.getKey();
            Map<MachineColumn, String> texts = each.getValue();
            if (number < rowCount()) {
                entered.add(new MachineEdit.Row(Optional.of(rows.get().get(number).id()), texts));
                numbers.add(number);
                continue;
            }
            for (var row : RangeRow.expand(texts, exists, (column, reason) -> rejections.add(rejection(number, column, texts, reason)))) {
                if (++added > RangeRow.MOST_ROWS) {
                    return new TableEdit<>(this, List.of(rejection(number, MachineColumn.of(MachineField.NAME), texts,
                            "This row exceeds the limit of %d new rows, so nothing was changed. Enter fewer rows."
                                    .formatted(RangeRow.MOST_ROWS))));
                }
                entered.add(new MachineEdit.Row(Optional.empty(), row));
                numbers.add(number);
            }
        }
        MachineEdit edit = MachineEdit.of(design, facts, kind, entered, MachineEdit.Source.TABLE);
        edit.refused().forEach(
                each -> rejections.add(rejection(numbers.get(each.row()), each.column(), entered.get(each.row()).values(), each.reason())));
        return new TableEdit<>(edit.design().equals(design) ? this : of(edit.design(), Facts.of(edit.design().topology()), kind),
                rejections).assuming(edit.assumed());
    }

    private Rejection rejection(int row, MachineColumn column, Map<MachineColumn, String> texts, String reason) {
        return new Rejection(new Position(row, fields().indexOf(column)), texts.getOrDefault(column, ""), reason);
    }

    /// Copied rows include their Fencing cell, which is no reason to reject them.
    private boolean isResult(Value value) {
        return fields().get(value.at().column()).field() == MachineField.FENCING;
    }

    @Override
    public Design design() {
        return design;
    }

    @Override
    public String noun() {
        return kind.noun();
    }

    @Override
    public List<ElementId> objects(int number) {
        MachineRow row = rows.get().get(number);
        return Stream.<Optional<? extends Element>>of(row.machine(), row.member(), row.bmcDevice()).flatMap(Optional::stream)
                .map(Element::id).toList();
    }
}
