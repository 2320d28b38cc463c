package org.quorate.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.AgentTrait;
import org.quorate.model.CibRule;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;

/// What location constraints make of a node whose agents tell that it has lost its network.
public final class ConnectionLoss {

    private final Facts facts;
    private final RuleMatch connected;
    private final RuleMatch lost;

    public ConnectionLoss(Facts facts) {
        this.facts = facts;
        Set<String> zero = facts.primitives(AgentTrait.CONNECTIVITY)
                .flatMap(each -> facts.agent(each).attributes().keySet().stream()).collect(Collectors.toSet());
        ToldAttributes told = facts.toldAttributes();
        connected = new RuleMatch(facts.nodes(), told, facts.topology().cluster());
        lost = new RuleMatch(facts.nodes(), name -> zero.contains(name) ? Optional.of("0") : told.byAgent(name),
                facts.topology().cluster());
    }

    /// By how much a constraint changes the score of a node then, at most; empty: not known.
    public Optional<Long> weight(LocationConstraint location) {
        if (!(location.place() instanceof LocationConstraint.ByRules(List<CibRule> rules))
                || rules.stream().flatMap(CibRule::dates).findAny().isPresent()
                || ToldAttributes.asked(location).anyMatch(facts.toldAttributes().unknown()::contains)) {
            return Optional.empty();
        }
        return facts.nodes().all().stream()
                .map(node -> rules.stream().mapToLong(rule -> Math.abs(score(connected, rule, node) - score(lost, rule, node))).sum())
                .max(Comparator.naturalOrder());
    }

    private static int score(RuleMatch match, CibRule rule, Node node) {
        return !match.matches(rule, node) ? 0 : rule.score().or(() -> rule.scoreAttribute().flatMap(name -> match.attribute(node, name)))
                .map(text -> new Score(text).orZero()).orElse(0);
    }
}
