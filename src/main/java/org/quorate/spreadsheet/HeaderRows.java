package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// A header of one row, or of two: `iLO` above `IP` and `User`, or `RAM` above `GB`.
///
/// @param first the index of its first row among the lines
/// @param line  one title per column
record HeaderRows(int first, int last, Line line) {

    private static final Pattern UNIT = Pattern.compile("(?i)\\W?[mgt]i?b\\W?");

    static HeaderRows around(List<Line> lines, int at) {
        Line found = lines.get(at);
        if (at + 1 < lines.size() && continues(found, lines.get(at + 1))) {
            return new HeaderRows(at, at + 1, joined(found, lines.get(at + 1)));
        }
        if (at > 0 && groups(lines.get(at - 1), found)) {
            return new HeaderRows(at - 1, at, joined(lines.get(at - 1), found));
        }
        return new HeaderRows(at, at, found);
    }

    private static boolean continues(Line upper, Line lower) {
        String first = lower.cell(upper.start());
        return !TableFinder.hasNumber(lower) && (first.isEmpty() || first.equals(upper.cell(upper.start())))
                && belongTogether(upper, lower);
    }

    private static boolean groups(Line upper, Line lower) {
        boolean isTitle = upper.filled() == 1 && upper.start() <= lower.start();
        return !isTitle && belongTogether(upper, lower);
    }

    private static boolean belongTogether(Line upper, Line lower) {
        boolean formHeader =
                IntStream.range(0, lower.cells().size()).filter(at -> upper.hasValue(at) && TableWords.key(lower.cell(at)).length() > 1)
                        .anyMatch(at -> TableWords.BUNDLED.header(upper.cell(at) + " " + lower.cell(at)).isPresent());
        return lower.number() == upper.number() + 1
                && (formHeader || upper.has(Mark.MERGED) || lower.texts().anyMatch(UNIT.asMatchPredicate()));
    }

    private static Line joined(Line upper, Line lower) {
        List<String> titles = new ArrayList<>();
        String group = "";
        for (int at = 0; at < Math.max(upper.cells().size(), lower.cells().size()); at++) {
            group = upper.is(at, Mark.MERGED) ? group : upper.cell(at);
            titles.add(title(group, lower.cell(at), lower));
        }
        return lower.withCells(titles);
    }

    /// A group such as `Hardware` adds nothing to the header below it.
    private static String title(String group, String own, Line lower) {
        if (own.isEmpty() || group.equals(own) || UNIT.matcher(own).matches() && TableWords.key(group).endsWith(TableWords.key(own))) {
            return group;
        }
        String both = (group + " " + own).strip();
        boolean needsGroup = TableWords.BUNDLED.header(both).isPresent() || Collections.frequency(lower.cells(), own) > 1
                || UNIT.matcher(own).matches() || TableWords.BUNDLED.isSecret(group) || Word.BMC.occursIn(group) && !Word.BMC.occursIn(own);
        return needsGroup ? both : own;
    }
}
