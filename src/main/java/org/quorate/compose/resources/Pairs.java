package org.quorate.compose.resources;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.agents.SecretParameters;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Value;

/// Reads and writes options as pcs takes them: `ip=10.0.0.5 options="ro noatime"`.
///
/// Secrets, shared values and sets with a rule are neither shown nor changed.
final class Pairs {

    private static final String NAME = "[^\\s=\"']+";
    private static final Pattern PAIR =
            Pattern.compile("\\G\\s*(" + NAME + ")=(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*)'|(?![\"'])(\\S*))(?=\\s|$)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\\"nrt])");

    private Pairs() {
    }

    /// The values that a table can show, in their order.
    static Map<String, String> shown(List<NvSet> sets) {
        Map<String, String> pairs = new LinkedHashMap<>();
        sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).filter(name -> name.matches(NAME)).forEach(name -> NvSet
                .text(sets, name).filter(text -> !SecretParameters.isSecret(name, text)).ifPresent(text -> pairs.put(name, text)));
        return pairs;
    }

    /// Whether an option has a value that a table cannot show.
    static boolean isHidden(List<NvSet> sets, String name) {
        return NvSet.names(sets, name) && !shown(sets).containsKey(name);
    }

    /// @param text empty: the option is removed
    /// @throws IllegalArgumentException if the value is a secret, or would replace a hidden one
    static List<NvSet> with(List<NvSet> sets, String name, Optional<String> text) {
        if (text.filter(value -> SecretParameters.isSecret(name, value)).isPresent() || isHidden(sets, name)) {
            throw new IllegalArgumentException("Set " + name + " in the inspector.");
        }
        return NvSet.with(sets, name, text.map(Value::of));
    }

    static String write(Map<String, String> pairs) {
        return pairs.entrySet().stream().map(pair -> pair.getKey() + "=" + quoted(pair.getValue())).collect(Collectors.joining(" "));
    }

    private static String quoted(String value) {
        return value.matches("(?![\"'])\\S*") && value.equals(value.strip()) ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t")
                        + '"';
    }

    /// @throws IllegalArgumentException if the text is not a list of pairs
    static Map<String, String> read(String text) {
        Map<String, String> pairs = new LinkedHashMap<>();
        Matcher pair = PAIR.matcher(text);
        int end = 0;
        while (pair.find()) {
            String value = pair.group(2) != null ? unescaped(pair.group(2)) : pair.group(3) != null ? pair.group(3) : pair.group(4);
            if (pairs.put(pair.group(1), value) != null) {
                throw new IllegalArgumentException("Specify " + pair.group(1) + " only once.");
            }
            end = pair.end();
        }
        if (end < text.length()) {
            throw new IllegalArgumentException("Enter name=value pairs, separated by spaces. Quote a value that contains a space.");
        }
        return pairs;
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(switch (escape.group(1)) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            default -> escape.group(1);
        }));
    }

    /// Hides the secrets in a text that was rejected, so that no message repeats them.
    static String masked(String name, String text) {
        return SecretParameters.isSecret(name, text) ? "…" : text;
    }
}
