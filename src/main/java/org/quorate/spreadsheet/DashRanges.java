package org.quorate.spreadsheet;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.address.IpAddress;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.RangeRow;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.text.NameRanges;
import org.quorate.text.NameSpan;

/// Decides whether a cell such as `node01-node03` is a range or one name. A range is returned with `..` for its dash.
final class DashRanges {

    private final ColumnMapping mapping;
    private final Predicate<String> exists;
    private final SheetProblems problems;
    private final int nameAt;
    private final int pairAt;
    /// The columns with an address that belongs to one machine.
    private final List<Integer> addressColumns;

    DashRanges(ColumnMapping mapping, Predicate<String> exists, SheetProblems problems) {
        this.mapping = mapping;
        this.exists = exists;
        this.problems = problems;
        nameAt = mapping.namePosition();
        pairAt = mapping.pairPosition();
        addressColumns = IntStream.range(0, mapping.targets().size())
                .filter(at -> mapping.targets().get(at).isOwnAddress()).boxed().toList();
    }

    boolean occurIn(Line line) {
        return span(line, nameAt).isPresent() || hasAddressRange(line);
    }

    /// The name is a range only if an address of its row is one too.
    String name(Line line) {
        Optional<NameSpan> span = span(line, nameAt);
        if (span.isPresent() && hasAddressRange(line)) {
            return span.get().text();
        }
        if (span.isPresent() && span.get().size() > 1) {
            // Many real names have the short form, such as r1-12.
            problems.note(span.get().isShort() ? Severity.INFO : Severity.WARNING, line, nameAt,
                    "is read as one name, because its row has no range of addresses. For several machines, write a range such as "
                            + "node01..node03.");
        }
        return line.cell(nameAt);
    }

    /// Machines share racks and switches, but not addresses, outlets and partners.
    ///
    /// @param count the number of names in the row
    String value(Line line, int at, int count) {
        Optional<NameSpan> span = span(line, at).filter(found -> found.size() == count || isOfAddresses(found));
        if (span.isEmpty()) {
            return line.cell(at);
        }
        if (at == pairAt) {
            // Beside a partner, each name starts a pair of its own. Otherwise the names are the members of one pair.
            return mapping.targets().contains(Target.PARTNER) ? span.get().text() : line.cell(at);
        }
        if (isOfAddresses(span.get()) || addressColumns.contains(at) || is(at, MachineField.OUTLET)
                || mapping.targets().get(at).equals(Target.PARTNER)) {
            return span.get().text();
        }
        problems.note(Severity.WARNING, line, at,
                "is read as one value for all names of its row. To give each its own, write a range such as R1..R3.");
        return line.cell(at);
    }

    private boolean hasAddressRange(Line line) {
        for (int at : addressColumns) {
            if (RangeRow.hasRange(line.cell(at)) || span(line, at).filter(DashRanges::isOfAddresses).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private Optional<NameSpan> span(Line line, int at) {
        String cell = line.cell(at);
        return NameRanges.dashed(cell).filter(_ -> !NameRanges.occurIn(cell) && !exists.test(cell));
    }

    private static boolean isOfAddresses(NameSpan span) {
        return IpAddress.parse(span.name(span.first())).isPresent();
    }

    private boolean is(int at, MachineField field) {
        return mapping.targets().get(at).is(field);
    }
}
