package org.quorate.spreadsheet;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;

/// Gives one unit to all sizes of a column that have none.
final class MemoryColumn {

    private static final String MIB = "MiB";
    private static final String GIB = "GiB";
    private static final Pattern NUMBER = Pattern.compile("\\d[\\d.,'\\h]*");
    private static final Pattern PLAIN = Pattern.compile("\\d+(?:[.,]\\d+)?");
    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}(?:[.,'\\h]\\d{3}){1,3}");
    /// From these numbers on, a size can be in MiB.
    private static final int DOUBTFUL_FOR_HOSTS = 2048;
    private static final int DOUBTFUL_FOR_VMS = 512;
    /// From these numbers on, a size is not in GiB.
    private static final int MIB_FOR_HOSTS = 16_384;
    private static final int MIB_FOR_VMS = 2048;
    private static final int LEAST_MIB = 256;
    /// Larger numbers can be KiB or bytes.
    private static final int MOST_MIB = 4_000_000;

    private final int at;
    private final Optional<String> unit;

    MemoryColumn(ColumnMapping mapping, int at, List<Line> rows, boolean onlyVms, SheetProblems problems) {
        this.at = at;
        String title = mapping.sheet().title(at);
        Optional<String> stated = mapping.targets().get(at).unit().or(() -> TableWords.unit(title))
                .or(() -> Optional.of(MIB).filter(_ -> Origin.of(mapping.sheet()) == Origin.RVTOOLS));
        List<Line> bare = rows.stream().filter(row -> PLAIN.matcher(row.amount(at)).matches()).toList();
        DoubleSummaryStatistics sizes = bare.stream().mapToDouble(row -> Double.parseDouble(row.amount(at).replace(',', '.')))
                .summaryStatistics();
        unit = stated.or(() -> bare.isEmpty() ? Optional.of(GIB) : likelyUnit(sizes, onlyVms));
        if (unit.isEmpty()) {
            problems.add(Severity.ERROR, bare.getFirst(), at, ("The numbers in %1$s can mean MiB or GiB, so none can be imported. "
                    + "Map the column with its unit, or add the unit to the header, as in \"%1$s (MiB)\".").formatted(title));
        } else if (stated.isEmpty() && !bare.isEmpty()) {
            problems.add(Severity.INFO, mapping.sheet().header(), at, "%s has no unit, and is read as %s.".formatted(title, unit.get()));
        }
    }

    private static Optional<String> likelyUnit(DoubleSummaryStatistics sizes, boolean onlyVms) {
        if (sizes.getMax() < DOUBTFUL_FOR_HOSTS && !(onlyVms && sizes.getMin() >= DOUBTFUL_FOR_VMS)) {
            return Optional.of(GIB);
        }
        boolean isMib =
                sizes.getMin() >= LEAST_MIB && sizes.getMax() >= (onlyVms ? MIB_FOR_VMS : MIB_FOR_HOSTS) && sizes.getMax() < MOST_MIB;
        return Optional.of(MIB).filter(_ -> isMib);
    }

    /// The size as the Memory column of the host table takes it; empty if its unit is unknown.
    Optional<String> size(Line row) {
        // With a fourth decimal, the point cannot be taken for a thousands separator.
        String text = row.is(at, Mark.DECIMAL) ? row.amount(at).replaceFirst("(\\.\\d{3,6})\\d*", "$10") : row.amount(at);
        if (!NUMBER.matcher(text).matches()) {
            return Optional.of(text);
        }
        boolean hasThousands = unit.equals(Optional.of(MIB)) && GROUPED.matcher(text).matches();
        String number = hasThousands ? text.replaceAll("\\D", "") : text;
        return unit.map(each -> each.equals(GIB) ? number : number + " " + each);
    }
}
