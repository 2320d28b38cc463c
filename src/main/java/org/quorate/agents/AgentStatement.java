package org.quorate.agents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.CibBoolean;

/// One fact about an agent: a verb, its words, and the conditions under which it applies.
record AgentStatement(Verb verb, List<String> words, List<Condition> conditions) {

    private static final Pattern GROUP = Pattern.compile("\\$(\\d)");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    /// `if NAME=PATTERN`, `if NAME` for a Boolean, or the same with `unless`.
    record Condition(boolean expected, String parameter, Optional<AgentPattern> pattern) {

        /// Whether it holds for each value that the parameter can have.
        boolean holds(ResourceValues values) {
            return isAlways(expected, values);
        }

        /// Whether it fails for each value that the parameter can have. With a secret, it neither holds nor fails.
        boolean fails(ResourceValues values) {
            return isAlways(!expected, values);
        }

        private boolean isAlways(boolean outcome, ResourceValues values) {
            return matches(values.value(parameter), values) == outcome && values.hidden().apply(parameter).stream()
                    .allMatch(value -> value.isPresent() && matches(value, values) == outcome);
        }

        private boolean matches(Optional<String> value, ResourceValues values) {
            return value.filter(text -> !text.isEmpty())
                    .filter(text -> pattern.map(form -> form.matches(text, values.agent())).orElseGet(() -> CibBoolean.isTrue(text)))
                    .isPresent();
        }
    }

    /// Parses statements that semicolons separate.
    ///
    /// @throws IllegalArgumentException with a sentence for users
    static List<AgentStatement> parseAll(String text, List<String> verbs) {
        List<AgentStatement> statements = new ArrayList<>();
        for (String each : text.split(";", -1)) {
            if (!each.isBlank()) {
                statements.add(parse(List.of(SPACES.split(each.strip(), -1)), verbs));
            }
        }
        return statements;
    }

    private static AgentStatement parse(List<String> all, List<String> verbs) {
        require(all.getFirst(), verbs);
        Verb verb = Verb.valueOf(all.getFirst().toUpperCase(Locale.ROOT).replace('-', '_'));
        int end = 1;
        while (end < all.size() && !isConjunction(all.get(end))) {
            end++;
        }
        List<String> words = all.subList(1, end);
        if (words.size() < verb.least()) {
            throw new IllegalArgumentException("\"%s\" is incomplete.".formatted(String.join(" ", all)));
        }
        switch (verb) {
            case IS -> words.forEach(word -> require(word, verb.choices()));
            case CUTS, CLOUD, SNMP, LOOKS_UP -> require(String.join(" ", words), verb.choices());
            case TAKES, OWNS, PROVIDES, USES, SCORE, RECORDS, TARGET_LIST, TIMING -> require(words.getFirst(), verb.choices());
            case CONNECTS -> {
                require(words.getFirst(), verb.choices());
                Traffic.validatePorts(words.get(1));
            }
            case REPLICATION -> {
                require(words.getFirst(), verb.choices());
                if (words.getFirst().equals("mode")) {
                    require(String.join(" ", words.subList(1, words.size())), List.of("synchronous", "asynchronous"));
                } else if (words.getFirst().equals("restart-needs")) {
                    require(String.join(" ", words.subList(1, words.size())), Verb.words(RestartNeed.values()));
                }
            }
            case PLUG -> AgentPattern.of(words.getFirst());
            default -> {
            }
        }
        words.stream().skip(verb == Verb.PLUG ? 1 : 0).forEach(ResourceValues::validate);
        return new AgentStatement(verb, words, conditions(all.subList(end, all.size())));
    }

    private static List<Condition> conditions(List<String> words) {
        List<Condition> conditions = new ArrayList<>();
        for (int i = 0; i < words.size(); i += 2) {
            if (!isConjunction(words.get(i)) || i + 1 == words.size()) {
                throw new IllegalArgumentException(
                        "\"%s\" is not a condition. Use if NAME=PATTERN or unless NAME=PATTERN.".formatted(String.join(" ", words)));
            }
            String[] sides = words.get(i + 1).split("=", 2);
            conditions.add(new Condition(words.get(i).equals("if"), sides[0],
                    sides.length == 1 ? Optional.empty() : Optional.of(AgentPattern.of(sides[1]))));
        }
        return List.copyOf(conditions);
    }

    private static boolean isConjunction(String word) {
        return word.equals("if") || word.equals("unless");
    }

    static void require(String word, List<String> choices) {
        if (!choices.contains(word)) {
            throw new IllegalArgumentException("\"%s\" is not valid here. Use one of: %s.".formatted(word, String.join(", ", choices)));
        }
    }

    /// Returns the words of a statement that applies. `$1` becomes the first group of the last condition's pattern, and so on.
    List<String> wordsWithGroups(ResourceValues values) {
        Condition last = conditions.isEmpty() ? null : conditions.getLast();
        boolean hasGroups = (verb == Verb.REPLACES || verb == Verb.GRACE || verb == Verb.LEASE)
                && words.stream().anyMatch(word -> word.contains("$"));
        if (!hasGroups || last == null || last.pattern().isEmpty()) {
            return words;
        }
        Matcher whole = Pattern.compile(last.pattern().get().text()).matcher(values.value(last.parameter()).orElse(""));
        if (!last.expected() || !whole.matches()) {
            return words;
        }
        return words.stream().map(word -> GROUP.matcher(word).replaceAll(reference -> group(whole, reference.group(1)))).toList();
    }

    private static String group(Matcher whole, String digit) {
        int number = Integer.parseInt(digit);
        String text = number <= whole.groupCount() ? whole.group(number) : null;
        return text == null ? "" : Matcher.quoteReplacement(text);
    }

    /// Returns the parameter values that meet its conditions; empty unless each condition names exactly one.
    Map<String, String> requiredValues() {
        Map<String, String> required = new LinkedHashMap<>();
        for (Condition condition : conditions) {
            String value = condition.pattern().map(AgentPattern::text).orElse("true");
            if (!condition.expected() || !value.matches("[\\w-]+")) {
                return Map.of();
            }
            required.put(condition.parameter(), value);
        }
        return required;
    }

    boolean mentions(String parameter) {
        boolean listsParameters = verb == Verb.HARMLESS || verb == Verb.UNIQUE || verb == Verb.TARGETS || verb == Verb.READS_ON;
        return listsParameters && words.contains(parameter)
                || words.stream().flatMap(ResourceValues::parametersIn).anyMatch(parameter::equals)
                || conditions.stream().anyMatch(condition -> condition.parameter().equals(parameter));
    }

    /// Whether it applies, or that is not known.
    boolean mayApply(ResourceValues values) {
        for (Condition condition : conditions) {
            if (condition.fails(values)) {
                return false;
            }
        }
        return true;
    }

    /// Whether it is known to apply.
    boolean applies(ResourceValues values) {
        for (Condition condition : conditions) {
            if (!condition.holds(values)) {
                return false;
            }
        }
        return true;
    }
}
