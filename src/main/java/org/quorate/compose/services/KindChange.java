package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// A node that gets another `#kind`, and the location rules that treat it differently for that.
///
/// @param facts those after the change
public record KindChange(Node old, Node now, Facts facts) {

    /// Whether the new kind of node can run a resource. A VM does not follow a node out of the cluster nodes.
    public boolean suits(Resource resource) {
        return now.isClusterNode() || facts.resources().primitives(resource)
                .noneMatch(each -> each.machine().isPresent() || each.guestNode().isPresent());
    }

    /// A rule that depends on the time or on the resource counts if one of its tests has another result.
    public boolean affects(LocationConstraint constraint) {
        return constraint.rules().stream().filter(rule -> !adapted(rule).equals(rule)).anyMatch(
                rule -> holds(rule, old) != holds(rule, now) || rule.dates().findAny().isPresent() || RuleEvaluator.dependsOnResource(
                        rule));
    }

    /// Makes effective constraints treat the node as before, and all other nodes too. A reused rule changes where it is defined.
    public Edit adapting(List<LocationConstraint> effective) {
        List<String> names = effective.stream().map(LocationConstraint::name).toList();
        List<String> ruleIds = effective.stream().flatMap(each -> each.rules().stream()).flatMap(rule -> rule.id().stream()).toList();
        return Edit.of("", design -> Edit.put("", design.topology().all(LocationConstraint.class)
                .filter(each -> names.contains(each.name()) || each.rules().stream().anyMatch(rule -> ruleIds.contains(rule.id().orElse(
                        ""))))
                .map(each -> each.withPlace(new LocationConstraint.ByRules(each.rules().stream().map(this::adapted).toList()))).toList())
                .apply(design));
    }

    /// `#kind ne remote` becomes `#kind ne remote and #uname ne play1`, and `#kind eq remote` becomes `#kind eq remote or #uname eq play1`.
    private CibRule adapted(CibRule rule) {
        List<CibRule.Expression> expressions = new ArrayList<>();
        for (CibRule.Expression expression : rule.expressions()) {
            CibRule alone = CibRule.of("0", expression);
            if (expression instanceof CibRule.NestedRule(CibRule nested)) {
                expressions.add(new CibRule.NestedRule(adapted(nested)));
            } else if (holds(alone, old) == holds(alone, now)) {
                expressions.add(expression);
            } else {
                boolean held = holds(alone, old);
                Optional<String> operator = Optional.of(held ? "or" : "and");
                List<CibRule.Expression> pair = List.of(expression, NodeExpression.of("#uname", held ? "eq" : "ne", now.name()));
                if (rule.expressions().size() == 1) {
                    return new CibRule(rule.id(), rule.score(), rule.scoreAttribute(), operator, rule.role(), pair);
                }
                CibRule inner = new CibRule(Optional.empty(), Optional.of("0"), Optional.empty(), operator, Optional.empty(), pair);
                expressions.addAll(rule.isOr() == held ? pair : List.of(new CibRule.NestedRule(inner)));
            }
        }
        return rule.withExpressions(expressions);
    }

    private boolean holds(CibRule rule, Node node) {
        return new RuleEvaluator(null).holds(rule, RuleContext.ofNode(name -> switch (name) {
            case "#kind" -> node.kindAttribute();
            case "#uname" -> now.name();
            default -> facts.nodes().attribute(now.name(), name).orElse(null);
        }));
    }
}
