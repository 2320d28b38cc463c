package org.quorate.importing.pcs.command;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.finding.Similar;
import org.quorate.text.DataFile;

/// Refuses the options and values that pcs refuses on any cluster. They are listed in `options.txt`.
public final class PcsOptions {

    private static final List<Row> ROWS = DataFile.lines(PcsOptions.class, "options.txt").map(line -> line.split(" +", 3))
            .map(words -> new Row(words[0], words[1], words.length > 2 ? words[2] : "(?s).*")).toList();

    private record Row(String section, String names, String values) {

        boolean isAdvice() {
            return names.equals("?");
        }
    }

    private PcsOptions() {
    }

    /// Returns the options of a section, such as `totem`. An empty value removes an option, and is always valid.
    ///
    /// @throws Refusal if one of them is invalid
    public static Map<String, String> checked(String section, Map<String, String> options) {
        List<Row> rows = ROWS.stream().filter(row -> row.section().equals(section)).toList();
        options.forEach((name, value) -> {
            Row option = rows.stream().filter(row -> !row.isAdvice() && name.matches(row.names())).findFirst()
                    .orElseThrow(() -> new Refusal("pcs has no " + section + " option %s" + advice(rows, names(section), name), name));
            if (!value.isEmpty()) {
                checkValue(name, value, option.values());
            }
        });
        return options;
    }

    static List<String> names(String section) {
        return ROWS.stream().filter(row -> row.section().equals(section) && !row.isAdvice())
                .flatMap(row -> Pattern.compile("\\|").splitAsStream(row.names())).toList();
    }

    private static String advice(List<Row> rows, List<String> known, String name) {
        Optional<String> general = rows.stream().filter(Row::isAdvice).map(Row::values).findFirst();
        return Similar.to(name, known).map("did you mean %s?"::formatted).or(() -> general).map(" (%s)"::formatted).orElse("");
    }

    private static void checkValue(String name, String value, String valid) {
        String[] range = valid.split("\\.\\.", -1);
        if (range.length == 1) {
            Refusal.unless(value.matches(valid), "%s must be one of " + valid.replace("|", ", "), name);
            return;
        }
        boolean isOpen = range[1].isEmpty();
        boolean fits = value.matches("\\+?\\d+") && new BigInteger(value).compareTo(new BigInteger(range[0])) >= 0
                && (isOpen || new BigInteger(value).compareTo(new BigInteger(range[1])) <= 0);
        Refusal.unless(fits, "%s must be an integer from " + range[0] + (isOpen ? " upwards" : " to " + range[1]), name);
    }
}
