package org.quorate.spreadsheet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.Role;
import org.quorate.text.DataFile;

/// Recognises the headers, roles and placeholders that `words.txt` lists.
final class TableWords {

    private static final Pattern OTHER_THAN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern WITH_UNIT = Pattern.compile("(.+?)(?:in)?([mgt])i?b");

    static final TableWords BUNDLED = new TableWords();

    private final Map<String, Header> headers = new HashMap<>();
    private final Map<String, Role> roles = new HashMap<>();
    private final Set<String> unknown = new HashSet<>();
    private final Set<String> secrets = new HashSet<>();
    private final Set<String> totals = new HashSet<>();

    /// @param index empty: the header has no link number or supply letter
    record Header(MachineField field, Optional<Integer> index) {}

    private TableWords() {
        DataFile.lines(TableWords.class, "words.txt")
                .map(line -> line.split(":? ", 3)).forEach(parts -> Stream.of(parts[2].split(", ", -1)).forEach(word -> {
                    switch (parts[0]) {
                        case "header" -> addHeader(MachineField.valueOf(parts[1]), word);
                        case "role" -> roles.put(key(word), Role.valueOf(parts[1]));
                        case "secret" -> secrets.add(key(word));
                        default -> (parts[1].equals("TOTAL") ? totals : unknown).add(key(word));
                    }
                }));
    }

    private void addHeader(MachineField field, String word) {
        boolean numbered = word.contains("%") || word.contains("#");
        for (int index = 0; index < (numbered ? MachineColumn.MOST : 1); index++) {
            for (String mark : List.of(Integer.toString(index + 1), Character.toString('a' + index))) {
                headers.putIfAbsent(key(word.replace("%", Integer.toString(index)).replace("#", mark)),
                        new Header(field, Optional.of(index).filter(_ -> numbered)));
            }
        }
    }

    /// The letters and digits of a text, in lower case.
    static String key(String text) {
        return OTHER_THAN_WORDS.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }

    Optional<Header> header(String text) {
        Matcher unit = WITH_UNIT.matcher(key(text));
        return Optional.ofNullable(headers.get(key(text))).or(() -> Optional.ofNullable(unit.matches() ? headers.get(unit.group(1)) : null)
                .filter(header -> header.field() == MachineField.MEMORY));
    }

    /// The unit of sizes that a header names, such as `MiB` in `RAM (MB)`.
    static Optional<String> unit(String header) {
        Matcher unit = WITH_UNIT.matcher(key(header));
        return unit.matches() ? Optional.of(unit.group(2).toUpperCase(Locale.ROOT) + "iB") : Optional.empty();
    }

    Optional<Role> role(String text) {
        return Optional.ofNullable(roles.get(key(text)));
    }

    boolean isUnknown(String cell) {
        return key(cell).isEmpty() || unknown.contains(key(cell));
    }

    boolean isSecret(String header) {
        return Stream.of(header.split("\\P{L}+")).anyMatch(word -> SecretParameters.isSecret(word) || secrets.contains(key(word)));
    }

    boolean isTotal(String name) {
        return totals.contains(key(name));
    }
}
