package org.quorate.importing.ansible;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Recognises Ansible inventories, and converts the INI format to YAML.
public final class InventoryText {

    private static final Pattern YAML_GROUP = Pattern.compile("(?m)^[\\w.-]++:(?:\\s++|#.*+)++(?:\\{\\s*+)?(?:hosts|children|vars):");
    private static final Pattern SECTION = Pattern.compile("\\[([\\w.-]++)(?::(hosts|children|vars))?]\\s*+(?:#.*)?");
    private static final String VALUE = "(?:\"[^\"]*+\"|'[^']*+'|[^\\s\"']++)*+";
    private static final Pattern HOST_VARIABLE = Pattern.compile("(\\w++)=(" + VALUE + ")");
    private static final Pattern HOST = Pattern.compile("(\\w[\\w.:\\[\\]-]*+)((?:\\s++\\w++=" + VALUE + ")*+)\\s*+(?:#.*)?");
    private static final Pattern GROUP_VARIABLE = Pattern.compile("(\\w++)\\s*+=\\s*+(.*)");
    /// A Boolean, number, list or dictionary, which has the same form in YAML.
    private static final Pattern LITERAL = Pattern.compile("(?i)true|false|yes|no|[1-9]\\d*|\\[.*]|\\{(?![{%]).*}");

    private String group = "ungrouped";
    private String part = "hosts";
    private boolean hasSection;
    private boolean hasHost;

    private InventoryText() {
    }

    /// Whether a text is an INI inventory, or a YAML inventory without variables of the role.
    public static boolean is(String text) {
        return fromIni(text).isPresent() || (YAML_GROUP.matcher(text).find() && !HaClusterVariables.is(text) && hasOnlyGroups(text));
    }

    /// Converts each line of an INI inventory to one YAML document, so that line numbers stay valid. Other texts are unchanged.
    public static String asYaml(String text) {
        return fromIni(text).orElse(text);
    }

    private static boolean hasOnlyGroups(String text) {
        try {
            List<YamlNode> roots = YamlDocuments.parse(text).roots();
            return !new Inventory(roots, List.of()).hosts().isEmpty() && roots.stream().flatMap(root -> root.entries().values().stream())
                    .allMatch(entry -> Inventory.isGroup(entry.value()) || entry.value().isNull());
        } catch (UnreadableException notYaml) {
            return false;
        }
    }

    private static Optional<String> fromIni(String text) {
        InventoryText reader = new InventoryText();
        StringBuilder yaml = new StringBuilder();
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext();) {
            Optional<String> converted = reader.convert(lines.next().strip());
            if (converted.isEmpty()) {
                return Optional.empty();
            }
            yaml.append(converted.get()).append('\n');
        }
        return reader.hasSection && reader.hasHost ? Optional.of(yaml.toString()) : Optional.empty();
    }

    private Optional<String> convert(String line) {
        if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
            return Optional.of(line.replaceFirst(".+", "#"));
        }
        Matcher section = SECTION.matcher(line);
        if (section.matches()) {
            group = section.group(1);
            part = Objects.requireNonNullElse(section.group(2), "hosts");
            hasSection = true;
            return Optional.of(document(""));
        }
        if (part.equals("vars")) {
            return Optional.of(GROUP_VARIABLE.matcher(line)).filter(Matcher::matches).map(pair -> document(variable(pair)));
        }
        Matcher host = HOST.matcher(line);
        if (!host.matches()) {
            return Optional.empty();
        }
        hasHost = true;
        String variables = HOST_VARIABLE.matcher(host.group(2)).results().map(InventoryText::variable).collect(Collectors.joining(", "));
        return Optional.of(document("%s: {%s}".formatted(quoted(host.group(1)), variables)));
    }

    private String document(String entry) {
        return "--- {%s: {%s: {%s}}}".formatted(quoted(group), part, entry);
    }

    private static String variable(MatchResult pair) {
        String value = pair.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2");
        boolean isLiteral = pair.group(1).startsWith("ha_cluster") && LITERAL.matcher(value).matches();
        return quoted(pair.group(1)) + ": " + (isLiteral ? value : quoted(value));
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
