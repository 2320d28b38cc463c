package org.quorate.app.panel.inspector.rule;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;

/// The words that can complete a rule at the cursor.
///
/// @param prefix the part of the word that is already typed
record RuleCompletion(String prefix, List<String> words) {

    private static final List<String> COMPARISONS = List.of("eq", "ne", "lt", "lte", "gt", "gte");
    private static final List<String> TYPES = List.of("string", "integer", "number", "version");
    private static final List<String> JOINTS = List.of("and", "or");
    private static final List<String> KEYWORDS = List.of("defined", "not_defined", "date", "date-spec");
    private static final List<String> DATE_PARTS = List.of("hours=", "weekdays=", "monthdays=", "months=", "weeks=", "years=");
    private static final List<String> OPTIONS = List.of("score=-INFINITY", "score=INFINITY", "score=100", "score-attribute=",
            "role=Promoted", "role=Unpromoted", "resource-discovery=never", "resource-discovery=exclusive");

    /// @param text up to the cursor
    static RuleCompletion of(String text, Facts facts) {
        List<String> typed = new ArrayList<>(List.of(text.split("[\\s()]+", -1)));
        String prefix = typed.removeLast();
        typed.remove("");
        return new RuleCompletion(prefix,
                after(typed, facts).stream().filter(word -> word.regionMatches(true, 0, prefix, 0, prefix.length())).toList());
    }

    /// The word that Tab inserts. Empty if no word is begun or the word is complete, as `lt` is beside `lte`. A number is always complete.
    Optional<String> forTab() {
        boolean isComplete = prefix.matches("|(.*=)?\\d+") || words.contains(prefix);
        return isComplete ? Optional.empty() : words.stream().findFirst();
    }

    private static List<String> after(List<String> typed, Facts facts) {
        List<String> expression = typed.stream().dropWhile(word -> word.contains("=")).toList();
        List<String> condition = expression.reversed().stream().takeWhile(word -> !JOINTS.contains(word)).toList().reversed();
        if (!condition.isEmpty()) {
            return within(condition, facts);
        }
        List<String> starts = both(attributes(facts), KEYWORDS);
        if (!expression.isEmpty()) {
            return starts;
        }
        boolean hasScore = typed.stream().anyMatch(word -> word.startsWith("score"));
        return hasScore ? both(starts, OPTIONS.stream().filter(option -> !option.startsWith("score")).toList()) : both(OPTIONS, starts);
    }

    private static List<String> within(List<String> condition, Facts facts) {
        boolean isSecondWord = condition.size() == 1;
        return switch (condition.getFirst()) {
            case "defined", "not_defined" -> isSecondWord ? attributes(facts) : JOINTS;
            case "date-spec" -> isSecondWord ? DATE_PARTS : both(DATE_PARTS, JOINTS);
            case "date" -> isSecondWord ? List.of("gt", "lt", "in_range") : List.of();
            default -> isSecondWord ? COMPARISONS : afterComparison(condition, facts);
        };
    }

    private static List<String> afterComparison(List<String> condition, Facts facts) {
        boolean needsValue = condition.size() == 2 || TYPES.contains(condition.getLast());
        return needsValue ? facts.preferences().values(condition.getFirst()) : JOINTS;
    }

    private static List<String> attributes(Facts facts) {
        Set<String> names = new LinkedHashSet<>(List.of("#uname", "#kind"));
        facts.topology().all(Primitive.class).forEach(primitive -> names.addAll(facts.agent(primitive).attributes().keySet()));
        facts.nodes().all().stream().flatMap(node -> facts.nodes().attributes(node.name()).stream())
                .forEach(set -> set.pairs().forEach(pair -> names.add(pair.name())));
        return List.copyOf(names);
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
