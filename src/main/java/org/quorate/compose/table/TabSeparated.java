package org.quorate.compose.table;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads and writes the text that spreadsheets put on the clipboard.
///
/// This is not CSV: a spreadsheet quotes only cells with a tab or line break, and other cells can begin with a quotation mark.
final class TabSeparated {

    private static final Pattern CELL = Pattern.compile("\\G(?:\"((?:[^\"]++|\"\")*+)\"|([^\t\r\n]*+))(\t|\r\n|\r|\n|\\z)");

    /// A spreadsheet would evaluate such a text. Numbers and scores such as -INFINITY call nothing.
    private static final Pattern FORMULA = Pattern.compile("(?s)'*(?:[=@].*|[+-].*[^\\w.].*)");

    private TabSeparated() {
    }

    static List<List<String>> read(String text) {
        List<List<String>> rows = new ArrayList<>();
        List<String> row = new ArrayList<>();
        Matcher cell = CELL.matcher(text);
        while (cell.find() && (cell.start() < text.length() || !row.isEmpty())) {
            String value = cell.group(1) == null ? cell.group(2) : cell.group(1).replace("\"\"", "\"");
            row.add(value.startsWith("'") && FORMULA.matcher(value).matches() ? value.substring(1) : value);
            if (!cell.group(3).equals("\t")) {
                rows.add(row);
                row = new ArrayList<>();
            }
        }
        return rows;
    }

    static String write(List<List<String>> rows) {
        return rows.stream().map(row -> row.stream().map(TabSeparated::written).collect(Collectors.joining("\t")))
                .collect(Collectors.joining("\n"));
    }

    private static String written(String value) {
        String text = FORMULA.matcher(value).matches() ? "'" + value : value;
        return text.startsWith("\"") || text.matches("(?s).*[\t\r\n].*") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
