package org.quorate.analysis.failover;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.model.CibRule;
import org.quorate.model.LocationConstraint;

/// What location constraints make of a node whose agents tell that it has lost its network.
public final class ConnectionLoss {

    private final Facts facts;
    private final Set<String> zero;

    public ConnectionLoss(Facts facts) {
        this.facts = facts;
        zero = facts.primitives(AgentTrait.CONNECTIVITY)
                .flatMap(each -> facts.agent(each).attributes().keySet().stream()).collect(Collectors.toSet());
    }

    /// By how much a constraint changes the score of a node then, at most; empty: not known.
    public Optional<Long> weight(LocationConstraint location) {
        if (!(location.place() instanceof LocationConstraint.ByRules(List<CibRule> rules))
                || rules.stream().flatMap(CibRule::dates).findAny().isPresent()
                || ToldAttributes.asked(location).anyMatch(facts.toldAttributes().unknown()::contains)) {
            return Optional.empty();
        }
        return facts.nodes().all().stream()
                .map(node -> rules.stream().mapToLong(rule -> change(rule, node)).sum())
                .max(Comparator.naturalOrder());
    }

    private long change(CibRule rule, Node node) {
        RuleEvaluator rules = new RuleEvaluator(null);
        RuleContext connected = RuleContext.ofNode(name -> facts.preferences().attribute(node, name));
        RuleContext lost = RuleContext.ofNode(name -> zero.contains(name) ? "0" : facts.preferences().attribute(node, name));
        return Math.abs(rules.score(rule, connected).orElse(0) - rules.score(rule, lost).orElse(0));
    }
}
