package org.quorate.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Warns of slips in a profile's agent descriptions that are no syntax errors, and corrects those whose meaning is clear.
public final class DescriptionSlips {

    private static final Pattern AGENT_NAME =
            Pattern.compile("(?:stonith:)?/.*/|(?:ocf:[\\w.-]+:|(?:stonith:)?(?:external/|rhcs/)?)[\\w.+-]+"
                    + "|(?:systemd|service|lsb|upstart|nagios|storage):[^\\s*]+");
    /// Their words can include commas and the names of verbs.
    private static final Pattern FREE_TEXT = Pattern.compile("(?s)(?:rejoins|called|plug|runs|replication\\s+assumes)\\s.*");
    private static final String NEXT_VERB = "(?=(?:" + String.join("|", Verb.ofProfiles()) + ")\\s+(?!if\\s|unless\\s)\\S)";
    private static final Pattern WRONG_SEPARATOR = Pattern.compile("(?:,\\s*+(?:and )?|\\.\\s++| and |\\n\\s*+|(?<=})\\s++)" + NEXT_VERB);
    private static final Pattern ADDRESS_STATEMENT =
            Pattern.compile("(?s)(?:owns|provides|uses)\\s+address\\s+(.+?)(?:\\s(?:if|unless)\\s.*)?");
    /// One word, with a placeholder or written out.
    private static final Pattern ADDRESS = Pattern.compile("[^\\s,$]*[{.:][^\\s,]*");

    private DescriptionSlips() {
    }

    /// Returns the key of a description, with its agent names in the usual spelling.
    public static String names(String written, Consumer<String> warn) {
        if (written.contains("/,") || written.endsWith("/")) {
            return written;
        }
        List<String> names = Stream.of(written.strip().split("[,;\\s]+")).map(DescriptionSlips::spelling).toList();
        String corrected = String.join(", ", names);
        if (!corrected.equals(written)) {
            warn.accept("%s is read as %s. Use that spelling.".formatted(written, corrected));
        }
        names.stream().filter(name -> !AGENT_NAME.matcher(name).matches()).forEach(name -> warn.accept(
                "%s cannot match an agent, so its description is ignored. Use TYPE, CLASS:TYPE, ocf:PROVIDER:TYPE or /PATTERN/."
                        .formatted(name)));
        return corrected;
    }

    /// `crm_mon` prints two colons after the class.
    private static String spelling(String name) {
        String[] parts = name.split(":+", 2);
        return parts.length == 1 ? name : parts[0].toLowerCase(Locale.ROOT) + ":" + parts[1];
    }

    /// Returns the usable statements of a description that has no syntax errors.
    public static String statements(String written, Consumer<String> warn) {
        List<String> usable = new ArrayList<>();
        for (String statement : written.split(";", -1)) {
            for (String part : separated(statement.strip(), warn)) {
                fault(part).ifPresentOrElse(fault -> warn.accept("\"%s\" is ignored. %s".formatted(part, fault)), () -> usable.add(part));
            }
        }
        return String.join("; ", usable);
    }

    /// Whether a description that has no syntax errors has a statement with this verb.
    public static boolean uses(String written, Verb verb) {
        return AgentStatement.parseAll(statements(written, _ -> {}), Verb.ofProfiles()).stream().anyMatch(each -> each.verb() == verb);
    }

    private static List<String> separated(String statement, Consumer<String> warn) {
        if (FREE_TEXT.matcher(statement).matches()) {
            return List.of(statement);
        }
        List<String> parts = WRONG_SEPARATOR.splitAsStream(statement.replaceFirst("}[,.]$", "}")).map(String::strip).toList();
        if (!parts.equals(List.of(statement))) {
            warn.accept("The text is read as \"%s\". Separate statements only with semicolons.".formatted(String.join("; ", parts)));
        }
        if (statement.matches("(?:targets|unique|harmless)(?: +[\\w-]+,)+ *[\\w-]*") && parts.size() == 1) {
            warn.accept("The commas in \"%s\" are ignored. Separate parameters with spaces.".formatted(statement));
            return List.of(statement.replace(',', ' '));
        }
        return parts;
    }

    private static Optional<String> fault(String statement) {
        try {
            AgentDescriptions.bundled().with(Map.of("", statement));
        } catch (IllegalArgumentException malformed) {
            return Optional.ofNullable(malformed.getMessage());
        }
        Matcher address = ADDRESS_STATEMENT.matcher(statement);
        return address.matches() && !ADDRESS.matcher(address.group(1).strip()).matches()
                ? Optional.of("Expected one address, or one parameter in braces, such as {ip}.")
                : Optional.empty();
    }
}
