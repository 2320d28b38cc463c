package org.quorate.app.panel.inspector.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.CibImport;
import org.quorate.cib.XmlText;
import org.quorate.export.pcs.command.RuleWords;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.Part;
import org.quorate.importing.draft.RuleExpression;
import org.quorate.importing.pcs.command.PcsInterpreter;
import org.quorate.importing.pcs.command.Refusal;
import org.quorate.model.CibRule;
import org.quorate.model.Components;
import org.quorate.model.LocationConstraint;

/// A location rule in pcs syntax: the words after `pcs constraint location RESOURCE rule`.
///
/// @param discovery `resource-discovery`, which pcs accepts among the options of the rule
public record TypedRule(CibRule rule, Optional<String> discovery) {

    private static final int MAX_LENGTH = 10_000;
    private static final Set<String> OPTIONS = Set.of("score", "score-attribute", "role", "resource-discovery", "id");

    /// Empty unless the constraint has one rule, and pcs can express it.
    public static Optional<TypedRule> of(LocationConstraint constraint) {
        return constraint.rules().size() == 1 ? of(constraint.rules().getFirst(), constraint.discovery()) : Optional.empty();
    }

    static Optional<TypedRule> of(CibRule rule, Optional<String> discovery) {
        return RuleWords.LOCATION.limit(rule).isEmpty() ? Optional.of(new TypedRule(rule, discovery)) : Optional.empty();
    }

    /// @throws IllegalArgumentException with a sentence, if pcs would refuse the rule
    static TypedRule parse(String text) {
        require(text.length() <= MAX_LENGTH, "The rule is longer than the limit of %d characters.".formatted(MAX_LENGTH));
        List<String> words = List.of(text.strip().replaceFirst("^rule\\s+", "").split("\\s+", -1));
        require(!words.getFirst().equals("pcs"), "Enter only the words after 'rule', or use Edit > Paste pcs or crm commands.");
        List<String> options = words.stream().takeWhile(word -> word.contains("=") && OPTIONS.contains(word.split("=", 2)[0])).toList();
        LocationConstraint constraint = read(options, expression(words.subList(options.size(), words.size())));
        CibRule rule = constraint.rules().getFirst();
        RuleWords.LOCATION.limit(rule).ifPresent(part -> require(false, "pcs does not support " + part + "."));
        require(constraint.discovery().orElse("always").matches("always|never|exclusive"),
                "resource-discovery must be always, never or exclusive.");
        return new TypedRule(rule, constraint.discovery());
    }

    /// Removes the quoting that a shell needs, and checks the syntax.
    private static String expression(List<String> words) {
        String expression = String.join(" ", words).replace("\\", "").replaceFirst("^['\"]([^'\"]*)['\"]$", "$1");
        require(!expression.isEmpty(), "Add a condition, such as #kind eq remote.");
        require(!words.getFirst().contains("="), "The options are score, score-attribute, role and resource-discovery. Compare with eq.");
        try {
            RuleExpression.read(Part.named("rule"), expression);
        } catch (IllegalArgumentException malformed) {
            throw invalid(malformed.getMessage());
        }
        return expression;
    }

    private static LocationConstraint read(List<String> options, String expression) {
        List<String> command = new ArrayList<>(List.of("constraint", "location", "regexp%typed", "rule"));
        command.addAll(options);
        command.add(expression);
        try {
            PcsInterpreter pcs = PcsInterpreter.forWholeCib();
            pcs.apply(1, command);
            CibDraft draft = new CibDraft();
            pcs.writeTo(draft);
            return (LocationConstraint) CibImport.parts("", XmlText.of(draft.cib(Map.of())), false).elements().getFirst();
        } catch (Refusal refusal) {
            throw invalid(refusal.reason());
        } catch (UnusableFileException unusable) {
            throw invalid("a CIB cannot contain this text");
        }
    }

    private static IllegalArgumentException invalid(@Nullable String reason) {
        return new IllegalArgumentException("Invalid rule: " + reason + ".");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    String text() {
        List<String> words = new ArrayList<>();
        discovery.ifPresent(value -> words.add("resource-discovery=" + value));
        rule.role().ifPresent(value -> words.add("role=" + value));
        rule.score().ifPresent(value -> words.add("score=" + value));
        rule.scoreAttribute().ifPresent(value -> words.add("score-attribute=" + value));
        words.addAll(RuleWords.condition(rule));
        return String.join(" ", words);
    }

    /// Puts this rule in place of the only rule of a constraint.
    public LocationConstraint in(LocationConstraint constraint) {
        return constraint.withPlace(new LocationConstraint.ByRules(List.of(replacing(constraint.rules().getFirst()))))
                .withDiscovery(discovery);
    }

    /// The rule and its unchanged conditions keep their CIB ids, which the text does not show.
    CibRule replacing(CibRule old) {
        List<CibRule.Expression> unused = new ArrayList<>(old.expressions());
        List<CibRule.Expression> conditions = new ArrayList<>();
        for (CibRule.Expression typed : rule.expressions()) {
            Optional<CibRule.Expression> same = unused.stream().filter(each -> words(each).equals(words(typed))).findFirst();
            same.ifPresent(unused::remove);
            conditions.add(same.orElse(typed));
        }
        return Components.with(rule.withExpressions(conditions), "id", rule.id().or(old::id));
    }

    private static List<String> words(CibRule.Expression condition) {
        return RuleWords.condition(CibRule.of("0", condition));
    }
}
