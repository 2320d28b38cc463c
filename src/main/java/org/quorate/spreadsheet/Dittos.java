package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.compose.hosts.MachineField;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Replaces ditto marks, and words such as `same`, with the value above them.
final class Dittos {

    private static final Pattern SIGN = Pattern.compile("[-–— ]{0,3}(?:[\"“”„〃″»^↑]{1,2}|['’´`,]{2}|//)[-–— ]{0,3}");

    private Dittos() {
    }

    static List<Line> resolved(Line header, List<Line> rows) {
        List<Line> resolved = new ArrayList<>();
        Optional<Line> above = Optional.empty();
        for (Line row : rows) {
            Line line = row;
            for (int at = 0; at < row.cells().size(); at++) {
                if (row.filled() > 1 && isDitto(row.value(at), header.cell(at))) {
                    line = repeated(line, at, above);
                }
            }
            resolved.add(line);
            if (line.filled() > 1 && !Remarks.isTotal(line, line.start()) && !line.cells().equals(header.cells())) {
                above = Optional.of(line);
            }
        }
        return resolved;
    }

    /// Any word can be the name of a machine.
    private static boolean isDitto(String text, String title) {
        return SIGN.matcher(text).matches() || Word.DITTO.matches(text) && !TableWords.BUNDLED.means(title, MachineField.NAME);
    }

    private static Line repeated(Line line, int at, Optional<Line> above) {
        return above.filter(row -> !row.value(at).isEmpty()).map(row -> line.withCell(at, row.cell(at), row.details(at).with(Mark.DITTO)))
                .orElseGet(() -> line.withCell(at, line.cell(at), CellDetails.NONE.with(Mark.NOTHING_ABOVE)));
    }
}
