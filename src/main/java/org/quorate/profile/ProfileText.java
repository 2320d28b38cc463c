package org.quorate.profile;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.DescriptionSlips;
import org.quorate.agents.Verb;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.Severity;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.Harm;
import org.quorate.rules.Rules;

/// A profile as text.
final class ProfileText {

    private enum Level {
        ERROR,
        WARNING,
        INFO,
        OFF
    }

    private record Written(Optional<String> quorate, Map<String, Level> severities, List<HouseRule> rules, Map<String, String> agents) {
    }

    private static final Form<Map<String, Condition>> CONDITIONS = Forms.map(Optional::of, key -> key, new ConditionForm(), Style.FLOW);

    private static final Form<Harm> HARM =
            Forms.scalar("one of " + Stream.of(Harm.values()).map(Harm::word).collect(Collectors.joining(", ")),
                    Harm::parse, harm -> Scalar.text(harm.word()), Schema.TEXT);

    private static final RecordForm<HouseRule> RULE = RecordForm.of(HouseRule.class, "a rule", "A custom rule.",
            Field.required("id", Forms.scalar("an id such as SHOP-1", ProfileText::id, Scalar::text, Schema.TEXT),
                    "The rule id.").as("rule"),
            Field.withDefault("severity", Forms.word(Severity.class), Severity.WARNING, "The severity of its findings."),
            Field.optional("harm", HARM, "The impact of a violation."),
            Field.required("says", Forms.TEXT, "The requirement, as one sentence."),
            Field.withDefault("why", Forms.TEXT, "", "The reason for the rule."),
            Field.required("subjects", Forms.word(Subjects.class), "The type of object to check.").as("for"),
            Field.withDefault("where", CONDITIONS, Map.of(), "Conditions that select the objects to check."),
            Field.required("require", CONDITIONS, "Conditions that each selected object must meet."));

    private static final RecordForm<Written> PROFILE = RecordForm.of(Written.class, "a profile",
            "A team's custom rules, severities and agent descriptions.",
            Field.optional("quorate", Forms.TEXT, "The format version."),
            Field.withDefault("severities", Forms.map(Optional::of, key -> key, Forms.word(Level.class), Style.FLOW), Map.of(),
                    "Severity overrides, by rule id."),
            Field.list("rules", RULE, "Custom rules."),
            Field.withDefault("agents", Forms.map(Optional::of, key -> key, Forms.TEXT, Style.FLOW), Map.of(),
                    "Descriptions of custom agents."));

    private ProfileText() {
    }

    /// @param standard the rules that there are without the profile
    /// @throws UnusableFileException with every problem that was found, each with its line and column
    static Profile parse(String name, String text, Rules standard) throws UnusableFileException {
        Problems problems = new Problems();
        Optional<Node> root = YamlReader.read(text, problems).map(YamlReader.Document::root);
        Optional<Written> written = root.flatMap(tree -> read(tree, standard, problems));
        if (problems.areFatal() || written.isEmpty()) {
            throw new UnusableFileException(name, problems.errors());
        }
        Map<String, String> severities = written.get().severities().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().name().toLowerCase(Locale.ROOT)));
        Map<String, String> agents = agents(root.orElseThrow(), problems);
        return new Profile(severities, List.copyOf(written.get().rules()), agents, problems.warnings());
    }

    /// Returns the descriptions of a valid profile, without their slips.
    private static Map<String, String> agents(Node root, Problems problems) {
        Map<String, String> agents = new LinkedHashMap<>();
        if (root instanceof Mapping profile && profile.value("agents").orElse(null) instanceof Mapping described) {
            for (Entry entry : described.entries()) {
                if (entry.value() instanceof Scalar text) {
                    String names = DescriptionSlips.names(entry.name(), slip -> problems.warning(entry.key().place(), slip));
                    String statements = DescriptionSlips.statements(text.text(), slip -> problems.warning(text.place(), slip));
                    agents.merge(names, statements, (earlier, later) -> earlier + "; " + later);
                }
            }
        }
        return agents;
    }

    private static Optional<Written> read(Node root, Rules standard, Problems problems) {
        Reading reading = new Reading(problems);
        Set<String> known = new HashSet<>(standard.ids());
        if (root instanceof Mapping mapping && mapping.value("rules").orElse(root) instanceof Sequence rules) {
            rules.items().stream().filter(Mapping.class::isInstance).map(Mapping.class::cast)
                    .forEach(rule -> check(rule, known, standard, reading));
        }
        if (root instanceof Mapping mapping && mapping.value("severities").orElse(root) instanceof Mapping severities
                && severities != root) {
            severities.entries().stream().filter(entry -> !known.contains(entry.name())).forEach(entry -> reading.problem(entry.key(),
                    "Rule %s does not exist.%s".formatted(entry.name(), Similar.hint(entry.name(), known))));
        }
        return read(root, reading);
    }

    private static Optional<Written> read(Node root, Reading reading) {
        if (root instanceof Mapping mapping) {
            mapping.value("quorate").filter(version -> !isReadable(version)).ifPresent(version -> reading.problem(version,
                    "Unsupported profile format. Use quorate: %d, or remove the line.".formatted(FormatVersion.CURRENT)));
            int format = mapping.value("quorate").filter(ProfileText::isReadable)
                    .map(version -> Integer.parseInt(((Scalar) version).text())).orElse(FormatVersion.CURRENT);
            mapping.value("agents").filter(Mapping.class::isInstance).map(Mapping.class::cast)
                    .ifPresent(agents -> agents.entries().forEach(agent -> checkAgent(agent, format, reading)));
        }
        return PROFILE.read(root, "The profile", reading);
    }

    private static boolean isReadable(Node version) {
        return version instanceof Scalar number && number.text().matches("[0-9]{1,6}")
                && Integer.parseInt(number.text()) <= FormatVersion.CURRENT;
    }

    private static void checkAgent(Entry agent, int format, Reading reading) {
        if (agent.value() instanceof Scalar statements) {
            try {
                AgentDescriptions.bundled().with(Map.of(agent.name(), statements.text()));
                if (format < FormatVersion.OF_HARMLESS_PARAMETERS && DescriptionSlips.uses(statements.text(), Verb.HARMLESS)) {
                    reading.problem(statements, "harmless requires format version %1$d. Set 'quorate: %1$d' in the first line."
                            .formatted(FormatVersion.OF_HARMLESS_PARAMETERS));
                }
            } catch (IllegalArgumentException malformed) {
                reading.problem(statements, "%s: %s".formatted(agent.name(), malformed.getMessage()));
            }
        }
    }

    /// What the form cannot know: which ids are taken, and which keys the subjects have.
    private static void check(Mapping rule, Set<String> known, Rules standard, Reading reading) {
        rule.value("rule").filter(Scalar.class::isInstance).map(Scalar.class::cast).ifPresent(id -> {
            if (!known.add(id.text())) {
                reading.problem(id, "Rule id %s is already in use. Choose another id.".formatted(id.text()));
            } else if (standard.ids().stream().anyMatch(other -> family(other).equals(family(id.text())))) {
                reading.problem(id, "The prefix of %s is reserved for built-in rules. Use a different prefix.".formatted(id.text()));
            }
        });
        Optional<Subjects> subjects = rule.value("for").flatMap(word -> Stream.of(Subjects.values())
                .filter(each -> word instanceof Scalar scalar && each.word().equals(scalar.text())).findFirst());
        subjects.ifPresent(of -> Stream.of("where", "require").flatMap(key -> rule.value(key).stream()).filter(Mapping.class::isInstance)
                .flatMap(conditions -> ((Mapping) conditions).entries().stream()).filter(entry -> !of.has(entry.name()))
                .forEach(entry -> unknown(entry, of, reading)));
    }

    private static void unknown(Entry entry, Subjects subjects, Reading reading) {
        String rest = entry.name().substring(entry.name().indexOf('.') + 1);
        reading.problem(entry.key(), "Unknown key %s for %s. Valid keys: %s.%s".formatted(entry.name(), subjects.word(),
                subjects.keys().stream().map(key -> key.endsWith(".") ? key + "NAME" : key).collect(Collectors.joining(", ")),
                Similar.hint(entry.name(), subjects.keys().stream().map(key -> key.endsWith(".") ? key + rest : key).toList())));
    }

    private static String family(String id) {
        return id.replaceFirst("-.*", "");
    }

    private static Optional<String> id(String text) {
        return Optional.of(text).filter(id -> id.matches("[A-Z][A-Z0-9]{0,19}-[0-9]{1,4}"));
    }
}
