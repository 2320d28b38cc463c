package org.quorate.app.panel.inspector.rule;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibRule;
import org.quorate.model.Score;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Describes the nodes that a location rule matches now, and the assumptions behind that answer.
final class RuleMatches {

    private static final int NAMED = 6;

    private RuleMatches() {
    }

    static String of(CibRule rule, Facts facts) {
        if (RuleEvaluator.dependsOnResource(rule)) {
            return "The matching nodes depend on the resource.";
        }
        List<String> nodes = facts.preferences().matching(rule).stream().map(Node::name).toList();
        boolean bans = rule.role().isEmpty() && rule.score().filter(score -> new Score(score).orZero() <= -Score.LIMIT).isPresent();
        String verb = bans ? "Bans" : "Matches";
        List<String> sentences = new ArrayList<>();
        sentences.add(nodes.isEmpty() ? verb + " no node now." : "%s %d of %s now: %s.".formatted(verb, nodes.size(),
                Count.of(facts.nodes().all().size(), "node"), Names.listed(nodes, NAMED)));
        for (String attribute : rule.attributes().distinct().toList()) {
            facts.toldAttributes().byAgent(attribute)
                    .ifPresent(value -> sentences.add("Assumes that the agent sets %s to %s.".formatted(attribute, value)));
            if (facts.preferences().values(attribute).isEmpty()) {
                sentences.add("Nothing in the design sets %s, so it is assumed to be undefined.".formatted(attribute));
            }
        }
        return String.join(" ", sentences);
    }
}
