package org.quorate.analysis.expressions;

import java.time.Instant;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.values.Durations;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.Score;

/// Evaluates the rules of a CIB, for the scheduler and for the facts.
///
/// Source: lib/pengine/rules.c (`pe_eval_expr`), lib/pacemaker/pcmk_sched_location.c (`generate_location_rule`)
public final class RuleEvaluator {

    private final @Nullable DateExpressions dates;

    public enum Result {
        FALSE, UNKNOWN, TRUE;

        static Result of(boolean holds) {
            return holds ? TRUE : FALSE;
        }
    }

    /// Without a time, date expressions have an unknown result.
    public RuleEvaluator(@Nullable Instant now) {
        dates = now == null ? null : new DateExpressions(now);
    }

    /// Whether a rule is known to hold. The caller resolves references; one that remains never holds.
    public boolean holds(CibRule rule, RuleContext context) {
        return evaluate(rule, context) == Result.TRUE;
    }

    /// The score that a location rule gives to a node; empty if it does not match. A node without the `score-attribute` is banned.
    public OptionalInt score(CibRule rule, RuleContext context) {
        RuleContext.Values node = context.node();
        if (node == null || !holds(rule, context)) {
            return OptionalInt.empty();
        }
        boolean isFixed = rule.score().isPresent() || rule.scoreAttribute().isEmpty();
        String score = isFixed ? rule.score().orElse("0") : node.get(rule.scoreAttribute().orElseThrow());
        return OptionalInt.of(score == null ? -Score.LIMIT : new Score(score).orZero());
    }

    /// Whether the result of a location rule can differ between resources.
    public static boolean dependsOnResource(CibRule rule) {
        return rule.attributes().anyMatch(name -> name.contains("%"))
                || rule.all(CibRule.NodeExpression.class).anyMatch(test -> test.valueSource().isPresent());
    }

    public Result evaluate(CibRule rule, RuleContext context) {
        if (rule.reference().isPresent()) {
            return Result.FALSE;
        }
        Result deciding = Result.of(rule.isOr());
        Result result = Result.of(!rule.isOr());
        for (CibRule.Expression expression : rule.expressions()) {
            Result next = evaluate(expression, context);
            if (next == deciding) {
                return next;
            }
            if (next == Result.UNKNOWN) {
                result = next;
            }
        }
        return result;
    }

    private Result evaluate(CibRule.Expression expression, RuleContext context) {
        return switch (expression) {
            case CibRule.NestedRule(CibRule nested) -> evaluate(nested, context);
            case CibRule.NodeExpression test -> ifKnown(context.node(), node -> AttributeComparison.holds(test.operation(),
                    node.get(test.attribute()), comparedValue(test, context), test.type().orElse(null)));
            case CibRule.DateExpression test -> ifKnown(dates, now -> now.holds(test));
            case CibRule.ResourceExpression test -> ifKnown(context.agent(), agent -> matches(test.agent(), agent));
            case CibRule.OperationExpression test -> ifKnown(context.action(), action -> test.name().equals(action.name())
                    && test.interval().stream().allMatch(text -> Durations.millis(text).orElse(0L) == action.interval()));
            case CibRule.ForeignExpression _ -> Result.UNKNOWN;
        };
    }

    private static <T> Result ifKnown(@Nullable T subject, Predicate<T> test) {
        return subject == null ? Result.UNKNOWN : Result.of(test.test(subject));
    }

    private static boolean matches(CibRule.AgentPattern pattern, AgentName agent) {
        return pattern.standard().stream().allMatch(agent.standard()::equals) && pattern.type().stream().allMatch(agent.type()::equals)
                && (pattern.provider().isEmpty() || pattern.provider().equals(agent.provider()));
    }

    private static @Nullable String comparedValue(CibRule.NodeExpression test, RuleContext context) {
        String value = test.value().orElse("");
        return switch (test.valueSource().orElse("literal").toLowerCase(Locale.ROOT)) {
            case "param" -> context.parameters().get(value);
            case "meta" -> context.meta().get(value);
            default -> value.isEmpty() ? null : value;
        };
    }
}
