package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import tools.jackson.databind.JsonNode;

/// Collects the parts of an answer that a script can rely on, as lines of `calls.txt`. Sentences and predicted values are omitted.
final class AnswerPromises {

    private static final Pattern OPTION = Pattern.compile("(?<= )(--[a-z-]+|-[a-zA-Z])\\b");
    private static final Pattern SETTING = Pattern.compile("(?<=[ (])[A-Z]+(_[A-Z]+)+(?==)");
    private static final Pattern FUNCTIONS = Pattern.compile("(?m)^FUNCTIONS=\\((.*)\\)$");
    /// From the id of a rule to the last choice, which accepts the finding.
    private static final Pattern QUESTION = Pattern.compile("(?s)\\b([A-Z]+-\\d+) .*?\n +a ");
    /// Columns with sentences, estimates or paths, of which only the name and position are promised.
    private static final Set<String> FREE_COLUMNS = Set.of("missing", "title", "text", "learn", "minutes", "design");
    /// These columns identify a row, with the first one. A position would not, because a later release may add rows.
    private static final Set<String> KEY_COLUMNS = Set.of("source", "destination");
    /// A later release may know more.
    private static final Set<String> NO_VALUE = Set.of("", "unknown");
    /// The further columns of a score have the sentences of the lesson's goals as their names.
    private static final int FIXED_LESSON_COLUMNS = 5;
    /// The values that come from the cells of a table. Defaults, such as the operations of a resource, may be improved.
    private static final Pattern IMPORTED = Pattern.compile("\\.topology\\..*|\\.cluster\\.(nodes|corosync\\.links|quorumDevice).*"
            + "|\\.cluster\\.resources.*\\.(agent|machine|ip|username|server|remote-node|remote-addr)");

    private final Set<String> lines = new TreeSet<>();

    AnswerPromises(int exitCode) {
        lines.add("exit " + exitCode);
    }

    Set<String> lines() {
        return lines;
    }

    void addOptions(String help) {
        OPTION.matcher(help).results().forEach(option -> lines.add("option " + option.group()));
    }

    void addSettings(String help) {
        SETTING.matcher(help).results().forEach(setting -> lines.add("setting " + setting.group()));
    }

    void addSettingsOfHeader(String script) {
        script.lines().takeWhile(line -> line.startsWith("#")).forEach(this::addSettings);
    }

    void addFunctions(String changeScript) {
        FUNCTIONS.matcher(changeScript).results().flatMap(list -> Stream.of(list.group(1).split(" ")))
                .forEach(function -> lines.add("function " + function));
    }

    void addFields(JsonNode answer) {
        addFields("", answer);
    }

    /// The keys of `placement`, of `found.nodes` and of the sets by node and service are names of the design, and no fields.
    static String pathOf(String parent, String key) {
        boolean isName = parent.matches(".*\\.(placement|found\\.nodes|cutSets\\.\\w+)");
        return parent + "." + (isName ? "NAME" : key);
    }

    private void addFields(String path, JsonNode value) {
        if (value.isArray()) {
            value.forEach(item -> addFields(path + "[]", item));
        } else if (value.isObject()) {
            value.forEachEntry((key, part) -> addFields(pathOf(path, key), part));
        } else if (!value.isNull()) {
            lines.add("field " + path + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
        }
        // A field that was null may get a value.
        if (!path.isEmpty() && !value.isObject()) {
            lines.add("field " + path);
        }
    }

    /// A call should name its rules, so that a new rule adds no question.
    void addQuestions(String dialogue) {
        List<String> rules = QUESTION.matcher(dialogue).results().map(question -> question.group(1)).toList();
        lines.add("questions " + String.join(" ", rules));
    }

    /// Adds the position and name of each column, and its value in each row, which shows its meaning.
    void addTable(String prefix, List<List<String>> rows) {
        List<String> header = rows.getFirst();
        for (int index = 0; index < header.size(); index++) {
            String column = String.format(Locale.ROOT, "%scolumn %02d %s", prefix, index + 1, header.get(index));
            lines.add(column);
            if (FREE_COLUMNS.contains(header.get(index))) {
                continue;
            }
            for (List<String> row : rows.subList(1, rows.size())) {
                if (index < row.size() && !NO_VALUE.contains(row.get(index))) {
                    lines.add(column + " [" + rowKey(header, row) + "] = " + row.get(index));
                }
            }
        }
    }

    private static String rowKey(List<String> header, List<String> row) {
        StringJoiner key = new StringJoiner(", ");
        for (int index = 0; index < Math.min(header.size(), row.size()); index++) {
            String name = header.get(index);
            if (index == 0 && !FREE_COLUMNS.contains(name) || KEY_COLUMNS.contains(name)) {
                key.add(row.get(index));
            }
        }
        return key.toString();
    }

    void addLessonTable(List<List<String>> rows) {
        addTable("", rows.stream().map(row -> row.subList(0, Math.min(row.size(), FIXED_LESSON_COLUMNS))).toList());
    }

    void addWorkbook(Path file) throws IOException {
        try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                addTable("sheet " + sheet.getName() + " ", sheet.read().stream().map(AnswerPromises::cells).toList());
            }
        }
    }

    private static List<String> cells(Row row) {
        return row.stream().map(cell -> cell == null ? "" : cell.getText()).toList();
    }

    /// Adds the place in the design that each cell of an imported table has reached.
    void addImportedValues(JsonNode design) {
        addImportedValues("", design);
    }

    private void addImportedValues(String path, JsonNode value) {
        if (value.isArray()) {
            for (int index = 0; index < value.size(); index++) {
                addImportedValues(path + "[" + index + "]", value.get(index));
            }
        } else if (value.isObject()) {
            value.forEachEntry((key, part) -> addImportedValues(path + "." + key, part));
        } else if (IMPORTED.matcher(path).matches()) {
            lines.add("value " + path + " = " + value.asString());
        }
    }
}
