package org.quorate.export.ansible;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.pcs.StoredPasswords;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.model.ElementId;

/// YAML for Ansible as it grows: a design's text stays text in YAML and in Jinja, and each secret becomes a variable.
final class AnsibleText {
    private static final Pattern SECRET = Pattern.compile("QUORATE-SECRET\\(([^()]*)\\)");

    private final List<String> lines = new ArrayList<>();
    private final List<Origin> origins = new ArrayList<>();
    private final Secrets secrets;
    private final StoredPasswords stored;

    AnsibleText(Secrets secrets, StoredPasswords stored) {
        this.stored = stored;
        this.secrets = secrets;
    }

    /// A Jinja expression that Ansible is meant to evaluate.
    record Expression(String jinja) {
    }

    /// Lines of bash, in which Ansible evaluates nothing.
    record Script(String text) {
    }

    /// @param keysAndValues in turn; what is empty is left out when it is written
    static Map<String, Object> map(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            if (keysAndValues[i + 1] instanceof Optional<?> optional) {
                String key = (String) keysAndValues[i];
                optional.ifPresent(value -> map.put(key, value));
            } else if (!(keysAndValues[i + 1] instanceof List<?> list && list.isEmpty())) {
                map.put((String) keysAndValues[i], keysAndValues[i + 1]);
            }
        }
        return map;
    }

    void line(String line) {
        lines.add(line);
    }

    /// A key with its value; nothing where the value is empty.
    ///
    /// @param value a text, a number, a truth value, an [Expression], a [Script], a list, or a map
    void entry(String indentation, String key, Object value) {
        if (isEmpty(value)) {
            return;
        }
        if (value instanceof Script(String script)) {
            line(indentation + key + ": !unsafe |");
            script.lines().forEach(line -> line(line.isEmpty() ? "" : indentation + "  " + line));
        } else if (value instanceof List<?> list && !isShort(list)) {
            line(indentation + key + ":");
            list.forEach(item -> item(indentation + "  ", item));
        } else if (value instanceof Map<?, ?> map && !isShort(map)) {
            line(indentation + key + ":");
            map.forEach((name, inner) -> entry(indentation + "  ", (String) name, inner));
        } else {
            line(indentation + key + ": " + flow(value));
        }
    }

    /// An item, and the element that it says something of.
    record Of(ElementId element, Map<String, Object> value) {
    }

    void item(String indentation, Object item) {
        int first = lines.size() + 1;
        Object value = item instanceof Of of ? of.value() : item;
        if (value instanceof Map<?, ?> map && !isShort(map)) {
            map.forEach((name, inner) -> entry(indentation + "  ", (String) name, inner));
            String opening = lines.get(first - 1);
            lines.set(first - 1, indentation + "- " + opening.substring(indentation.length() + 2));
        } else {
            line(indentation + "- " + flow(value));
        }
        if (item instanceof Of of) {
            origins.add(new Origin(first, lines.size(), List.of(of.element())));
        }
    }

    private static boolean isEmpty(Object value) {
        return value instanceof List<?> list && list.isEmpty()
                || value instanceof Map<?, ?> map && map.values().stream().allMatch(AnsibleText::isEmpty);
    }

    /// what has nothing inside but texts stands on one line
    private static boolean isShort(Object value) {
        return (value instanceof Map<?, ?> map && map.values().stream().noneMatch(AnsibleText::needsLines))
                || (value instanceof List<?> list && list.stream().noneMatch(AnsibleText::needsLines));
    }

    private static boolean needsLines(Object value) {
        return value instanceof Map || value instanceof List || value instanceof Of || value instanceof Script;
    }

    private String flow(Object value) {
        return switch (value) {
            case Map<?, ?> map -> map.entrySet().stream().map(entry -> entry.getKey() + ": " + flow(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
            case List<?> list -> list.stream().map(this::flow).collect(Collectors.joining(", ", "[", "]"));
            case Boolean flag -> flag.toString();
            case Integer number -> number.toString();
            case Expression(String jinja) -> quoted("{{ " + jinja + " }}");
            default -> scalar(stored.filled(value.toString()));
        };
    }

    /// The name of the Ansible variable that holds a secret. Secrets whose names differ only in case or punctuation get different ones.
    private String variable(String secret) {
        return secrets.variables().getOrDefault(secret, secret).toLowerCase(Locale.ROOT);
    }

    /// Returns the variables that the user has to set.
    List<String> variablesToSupply() {
        return stored.toSupply(secrets).stream().map(variable -> variable.toLowerCase(Locale.ROOT)).toList();
    }

    /// Whether Jinja would evaluate a part of the text.
    static boolean looksLikeTemplate(String text) {
        return text.contains("{{") || text.contains("{%") || text.contains("{#");
    }

    private String scalar(String text) {
        if (!secrets.isIn(text)) {
            return (looksLikeTemplate(text) ? "!unsafe " : "") + quoted(text);
        }
        return quoted(SECRET.matcher(text).replaceAll(secret -> Matcher.quoteReplacement("{{ " + variable(secret.group(1)) + " }}")));
    }

    private static String quoted(String text) {
        StringBuilder result = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                result.append('\\').appendCodePoint(c);
            } else if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT || c == 0x2028 || c == 0x2029 || c == 0xFEFF) {
                result.append(c > 0xFFFF ? "\\U" : "\\u").append(HexFormat.of().withUpperCase().toHexDigits(c, c > 0xFFFF ? 8 : 4));
            } else {
                result.appendCodePoint(c);
            }
        });
        return result.append('"').toString();
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    List<Origin> origins() {
        return List.copyOf(origins);
    }
}
