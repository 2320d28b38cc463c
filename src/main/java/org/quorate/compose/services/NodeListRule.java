package org.quorate.compose.services;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.Fresh;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.ByRules;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.Score;

/// A location constraint with one rule: `-INFINITY` where `#uname` is none of the listed nodes.
record NodeListRule(LocationConstraint constraint, CibRule rule) {

    private static final String UNAME = "#uname";

    /// Empty if the constraint has any other form.
    static Optional<NodeListRule> of(LocationConstraint constraint) {
        if (constraint.role().isPresent() || constraint.discovery().isPresent() || !ConstraintList.isPlain(constraint.foreign())
                || !(constraint.place() instanceof ByRules(List<CibRule> rules)) || rules.size() != 1) {
            return Optional.empty();
        }
        CibRule rule = rules.getFirst();
        boolean fits = rule.score().filter(score -> new Score(score).orZero() <= -Score.LIMIT).isPresent() && rule.role().isEmpty()
                && rule.scoreAttribute().isEmpty() && rule.booleanOp().orElse("and").equals("and") && !rule.expressions().isEmpty()
                && rule.expressions().stream().allMatch(expression -> node(expression).isPresent());
        return fits ? Optional.of(new NodeListRule(constraint, rule)) : Optional.empty();
    }

    static LocationConstraint create(String resource, List<String> nodes, Fresh fresh) {
        String name = fresh.wanted(ConstraintNames.location(resource));
        CibRule rule = new CibRule(Optional.empty(), Optional.of(Score.MINUS_INFINITY.text()), Optional.empty(), Optional.of("and"),
                Optional.empty(), nodes.stream().map(NodeListRule::expression).toList());
        return new LocationConstraint(fresh.id(LocationConstraint.class, name), name, new Named(resource), Optional.empty(),
                new ByRules(List.of(rule)), Optional.empty(), Foreign.NONE);
    }

    List<String> nodes() {
        return rule.expressions().stream().flatMap(expression -> node(expression).stream()).toList();
    }

    /// Lists other nodes. The expressions of nodes that stay keep their ids.
    LocationConstraint listing(List<String> wanted) {
        List<String> present = nodes();
        return constraint.withPlace(new ByRules(List.of(rule.withExpressions(Stream.concat(
                rule.expressions().stream().filter(expression -> node(expression).filter(wanted::contains).isPresent()),
                wanted.stream().filter(node -> !present.contains(node)).map(NodeListRule::expression)).toList()))));
    }

    private static CibRule.Expression expression(String node) {
        return NodeExpression.of(UNAME, "ne", node);
    }

    private static Optional<String> node(CibRule.Expression expression) {
        return expression instanceof NodeExpression test && test.attribute().equals(UNAME) && test.operation().equals("ne")
                && test.valueSource().isEmpty() && test.type().orElse("string").equals("string") ? test.value() : Optional.empty();
    }
}
