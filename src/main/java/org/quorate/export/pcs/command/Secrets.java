package org.quorate.export.pcs.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The secrets of a configuration as environment variables, so that no script holds one.
///
/// @param variables by the name of the secret, `bmc-password`: `SECRET_BMC_PASSWORD`
/// @see org.quorate.cib.SecretPlaceholder
public record Secrets(Map<String, String> variables) {
    static final Secrets NONE = new Secrets(Map.of());

    private static final Pattern PLACEHOLDER = Pattern.compile("QUORATE-SECRET\\(([A-Za-z0-9][A-Za-z0-9._-]*)\\)");

    /// @param texts in which secrets are named
    static Secrets of(Stream<String> texts) {
        Map<String, String> variables = new LinkedHashMap<>();
        texts.flatMap(text -> PLACEHOLDER.matcher(text).results()).map(found -> found.group(1)).distinct().sorted().forEach(name -> {
            String variable = "SECRET_" + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
            String free = variable;
            for (int i = 2; variables.containsValue(free); i++) {
                free = variable + "_" + i;
            }
            variables.put(name, free);
        });
        return new Secrets(variables);
    }

    /// Whether a text names any secret.
    public static boolean hasPlaceholder(String text) {
        return PLACEHOLDER.matcher(text).find();
    }

    /// Returns a text with the name of each secret in the place of its placeholder.
    public static String withBareNames(String text) {
        return PLACEHOLDER.matcher(text).replaceAll("$1");
    }

    public List<String> names() {
        return List.copyOf(variables.values());
    }

    /// Returns `NAME=VARIABLE` for each secret.
    public List<String> assignments() {
        return variables.entrySet().stream().map(secret -> secret.getKey() + "=" + secret.getValue()).toList();
    }

    /// One argument of a command, with the variable in the place of each secret.
    String word(String text) {
        return expanded(text, ShellQuoting::word);
    }

    /// The same for XML, which may span lines.
    public String xml(String text) {
        return expanded(text, ShellQuoting::block);
    }

    public boolean isIn(String text) {
        return PLACEHOLDER.matcher(text).results().anyMatch(found -> variables.containsKey(found.group(1)));
    }

    private String expanded(String text, UnaryOperator<String> quoted) {
        if (!isIn(text)) {
            return quoted.apply(text);
        }
        StringBuilder result = new StringBuilder();
        Matcher matcher = PLACEHOLDER.matcher(text);
        int start = 0;
        while (matcher.find()) {
            result.append(literal(text.substring(start, matcher.start()), quoted))
                    .append("\"$%s\"".formatted(variables.get(matcher.group(1))));
            start = matcher.end();
        }
        return result.append(literal(text.substring(start), quoted)).toString();
    }

    private static String literal(String text, UnaryOperator<String> quoted) {
        return text.isEmpty() ? "" : quoted.apply(text);
    }
}
