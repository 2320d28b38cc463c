package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Header;
import org.quorate.spreadsheet.TableWords.Word;

/// Proposes the meaning of each column from its header and, where a header has several meanings, from its values.
final class ColumnRecognition {

    private static final Target NAME = Target.of(MachineField.NAME);
    private static final Target ROLE = Target.of(MachineField.ROLE);
    private static final Target RUNS_ON = Target.of(MachineField.RUNS_ON);
    /// Added to the rank of a column whose values do not suit its header.
    private static final int UNSUITABLE = 1000;

    private final Sheet sheet;
    private final List<String> titles;
    private final List<Line> rows;
    private final List<Target> targets = new ArrayList<>();

    /// @param skipped the positions of the columns that get no meaning
    ColumnRecognition(Sheet sheet, Set<Integer> skipped) {
        this.sheet = sheet;
        titles = sheet.headersWithout(skipped);
        rows = sheet.rows().stream().filter(row -> !Remarks.isRemark(sheet, row, row.start())).toList();
    }

    ColumnMapping mapping() {
        positions().forEach(at -> targets.add(byValues(at, byHeader(at))));
        multiplyCores();
        List<Integer> outranked = positions().filter(at -> positions().anyMatch(other -> outranks(other, at))).boxed().toList();
        outranked.forEach(at -> targets.set(at, Target.IGNORE));
        if (!targets.contains(NAME) && targets.indexOf(RUNS_ON) == sheet.header().start()) {
            targets.set(targets.indexOf(RUNS_ON), NAME);
        }
        if (targets.contains(NAME) && !targets.contains(RUNS_ON)) {
            positions().filter(this::namesHostsOfVms).findFirst().ifPresent(at -> targets.set(at, RUNS_ON));
        }
        return new ColumnMapping(sheet, targets);
    }

    private IntStream positions() {
        return IntStream.range(0, titles.size());
    }

    private Stream<String> values(int at) {
        return rows.stream().filter(row -> row.hasValue(at)).map(row -> row.cell(at));
    }

    private boolean hasOnly(int at, Predicate<String> test) {
        return values(at).findAny().isPresent() && values(at).allMatch(test);
    }

    private Target byHeader(int at) {
        return TableWords.BUNDLED.header(titles.get(at)).filter(header -> header.field() != MachineField.FENCING)
                .map(header -> new MachineColumn(header.field(), header.index().orElseGet(() -> index(header.field(), at))))
                .filter(column -> column.index() < MachineColumn.MOST).map(Target::of).orElse(Target.IGNORE);
    }

    /// A repeated header is for the next link or power supply. Without a number of its own, an outlet, feed or switch belongs to the PDU
    /// or address before it.
    private int index(MachineField field, int at) {
        if (!field.isPerLink() && !field.isPerSupply()) {
            return 0;
        }
        int repeated = (int) titles.subList(0, at).stream().filter(titles.get(at)::equalsIgnoreCase).count();
        MachineField leader = field.isPerLink() ? MachineField.ADDRESS : MachineField.PDU;
        return targets.reversed().stream().filter(target -> target.is(leader) && field != leader).findFirst().flatMap(Target::column)
                .map(MachineColumn::index).filter(index -> !targets.contains(Target.of(new MachineColumn(field, index))))
                .filter(index -> index <= repeated || targets.getLast().column().filter(last -> last.index() == index).isPresent())
                .orElse(repeated);
    }

    private Target byValues(int at, Target target) {
        String title = titles.get(at);
        if (Word.KIND_HEADER.matches(TableWords.withoutRemark(title))) {
            if (target.isUsed()) {
                return hasOnlyKinds(at) ? Target.KIND : target;
            }
            if (values(at).anyMatch(text -> RowKinds.ofCell(title, text).equals(Optional.of(MachineKind.VM)))) {
                return Target.KIND;
            }
        }
        if (!target.isUsed() && Word.ROLE_HEADER.matches(title) && values(at).anyMatch(ColumnRecognition::isClearRole)) {
            return ROLE;
        }
        if (target.is(MachineField.OUTLET) && hasOnly(at, CellReader::hasPort)) {
            Target pdu = Target.of(new MachineColumn(MachineField.PDU, target.column().orElseThrow().index()));
            return targets.contains(pdu) ? target : pdu;
        }
        return target.column().filter(column -> hasOtherMeaning(at, column.field())).isPresent() ? Target.IGNORE : target;
    }

    private boolean hasOtherMeaning(int at, MachineField field) {
        String title = titles.get(at);
        return switch (field) {
            case CPUS -> hasOnly(at, CellReader::isCpuModel) || isSizeOfHost(at);
            case MEMORY -> isSizeOfHost(at);
            case RUNS_ON -> hasOnly(at, CellReader::isProduct);
            case PDU -> !mentionsPdu(title) && !hasOnly(at, ColumnRecognition::mentionsPdu);
            case ADDRESS -> Word.MANAGEMENT.occursIn(title) && !listsVms()
                    && titles.stream().noneMatch(other -> TableWords.BUNDLED.means(other, MachineField.BMC_ADDRESS));
            default -> false;
        };
    }

    private static boolean mentionsPdu(String text) {
        return TableWords.key(text).contains("pdu");
    }

    /// Whether a column is between those for a host and for its VM.
    private boolean isSizeOfHost(int at) {
        return (targets.contains(NAME) || targets.contains(RUNS_ON)) && positions().skip(at + 1L).anyMatch(this::namesVms);
    }

    /// Below the header `VM`, a table of hosts can also have a count, a list or an answer.
    private boolean namesVms(int at) {
        return Word.VM.matches(titles.get(at)) && TableWords.BUNDLED.means(titles.get(at), MachineField.NAME) && !hasOnlyKinds(at)
                && !hasOnly(at, text -> text.matches("\\d+|.*,.*"));
    }

    private boolean hasOnlyKinds(int at) {
        return hasOnly(at, text -> Stream.of(Word.YES, Word.NO, Word.VM, Word.HOST).anyMatch(word -> word.matches(text)));
    }

    /// Uses sockets and cores per socket, unless a column has the product. A product that was saved without its result is not needed.
    private void multiplyCores() {
        int sockets = positions()
                .filter(at -> Word.SOCKETS.matches(titles.get(at)) && hasOnly(at, text -> CellValues.wholeNumber(text).isPresent()))
                .findFirst().orElse(-1);
        int cores = positions().filter(at -> Word.CORES_PER_SOCKET.matches(titles.get(at))).findFirst().orElse(-1);
        List<Integer> products = positions()
                .filter(at -> at != sockets && targets.get(at).is(MachineField.CPUS) && !Word.VIRTUAL_CPUS.matches(titles.get(at))).boxed()
                .toList();
        boolean hasProduct =
                products.stream().anyMatch(at -> rows.stream().anyMatch(row -> row.hasValue(at) && !row.is(at, Mark.NO_RESULT)));
        if (sockets >= 0 && cores >= 0 && !hasProduct) {
            products.forEach(at -> targets.set(at, Target.IGNORE));
            targets.set(sockets, Target.SOCKETS);
            targets.set(cores, Target.of(MachineField.CPUS));
        }
    }

    /// A single word such as `remote` is a role only below a header that says so.
    private static boolean isClearRole(String text) {
        return text.contains(" ") && TableWords.BUNDLED.role(text).isPresent() || Word.EQUIPMENT.matches(text);
    }

    /// Two columns of the same rank with different values both stay, and the user decides.
    private boolean outranks(int one, int other) {
        Target target = targets.get(one);
        if (one == other || !target.isSameColumn(targets.get(other)) || ColumnMapping.complement(sheet, target, one, other)) {
            return false;
        }
        int order = Integer.compare(rank(one), rank(other));
        return order < 0 || order == 0 && one < other && rows.stream().allMatch(row -> row.cell(one).equalsIgnoreCase(row.cell(other)));
    }

    private int rank(int at) {
        String title = titles.get(at);
        boolean isNoName = targets.get(at).equals(NAME) && values(at).allMatch(text -> text.matches("[\\d.]+|.*[ ,].*"))
                && !namesVms(at);
        boolean isPreferred = Word.VIRTUAL_CPUS.matches(title) ? listsVms() : Word.CORES_PER_SOCKET.matches(title) && !listsVms();
        int rank = isPreferred ? 0 : TableWords.BUNDLED.header(title).map(Header::rank).orElse(UNSUITABLE + at);
        return isNoName || values(at).findAny().isEmpty() ? rank + 2 * UNSUITABLE : rank;
    }

    private boolean listsVms() {
        return RowKinds.ofTitles(sheet).equals(Optional.of(MachineKind.VM))
                || positions().anyMatch(this::namesVms);
    }

    private boolean namesHostsOfVms(int at) {
        if (targets.get(at).isUsed() || !Word.HOST_HEADER.matches(TableWords.withoutRemark(titles.get(at)))) {
            return false;
        }
        int nameAt = targets.indexOf(NAME);
        Set<String> names = values(nameAt).collect(Collectors.toSet());
        boolean repeatsName = rows.stream().allMatch(row -> (row.cell(at) + ".").startsWith(row.cell(nameAt) + "."));
        boolean hasVms = listsVms() || targets.contains(Target.KIND) || titles.stream().anyMatch(Word.VIRTUAL_CPUS::matches);
        return !repeatsName && (hasVms || values(at).anyMatch(names::contains));
    }
}
