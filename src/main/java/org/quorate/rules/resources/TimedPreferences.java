package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibRule;
import org.quorate.model.Element;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

/// Finds time-based location rules that cannot move their resource at any time, because its stickiness is too high.
/// A preference without a time is not reported: it chooses the first node, and stickiness is meant to prevent the failback.
final class TimedPreferences {

    private final Facts facts;
    /// The scores if every time-based rule is as favourable for a node as it can be, and as unfavourable.
    private final Facts highest;
    private final Facts lowest;

    private TimedPreferences(Facts facts) {
        this.facts = facts;
        highest = withFixedTime(true);
        lowest = withFixedTime(false);
    }

    static Stream<Problem> outweighed(Facts facts) {
        if (facts.topology().all(LocationConstraint.class).noneMatch(TimedPreferences::schedulesMove)) {
            return Stream.empty();
        }
        TimedPreferences timed = new TimedPreferences(facts);
        return facts.resources().topLevel().filter(whole -> whole instanceof Primitive || whole instanceof Group)
                .flatMap(whole -> timed.problem(whole).stream());
    }

    /// A rule that only expires, such as that of a move with a lifetime, schedules nothing.
    static boolean schedulesMove(LocationConstraint location) {
        return !location.isLeftByCommand() && location.rules().stream().flatMap(CibRule::dates)
                .anyMatch(date -> date.spec().isPresent() || date.start().isPresent());
    }

    private Optional<Problem> problem(Resource whole) {
        List<LocationConstraint> timed = facts.locations().of(whole).stream().filter(TimedPreferences::schedulesMove).toList();
        int stickiness = Stickiness.of(facts, whole);
        if (timed.isEmpty() || stickiness <= 0 || hasUnknownScores(whole) || hasScoresOfOthers(whole)) {
            return Optional.empty();
        }
        List<Node> nodes = highest.locations().allowed(whole);
        List<Node> affected = nodes.stream().filter(node -> score(highest, whole, node) != score(lowest, whole, node)).toList();
        int lead = 0;
        for (Node from : nodes) {
            int own = score(lowest, whole, from);
            int held = Score.add(own, stickiness);
            if (held < 0) {
                return Optional.empty();
            }
            for (Node to : affected.contains(from) ? nodes : affected) {
                int offered = to.equals(from) ? -Score.LIMIT : score(highest, whole, to);
                if (offered > held) {
                    return Optional.empty();
                }
                lead = Math.max(lead, offered - own);
            }
        }
        return lead == 0 ? Optional.empty() : Optional.of(describe(whole, timed.getFirst(), Math.min(lead, Score.LIMIT), stickiness));
    }

    private Problem describe(Resource whole, LocationConstraint location, int lead, int stickiness) {
        Problem problem = Problem.of("The time-based rule of %s never moves %s: it favours a node by %s, and the stickiness is %s."
                .formatted(location.name(), whole.name(), Stickiness.words(lead), Stickiness.words(stickiness)), location.id(), whole.id())
                .because("The rule applies only when the resource must start anyway.");
        long members = facts.resources().primitives(whole).count();
        Problem explained = members < 2 ? problem : problem.because("The stickiness is the sum over %d group members.".formatted(members));
        CibRule rule = location.rules().getFirst();
        int score = rule.score().map(Score::new).map(Score::orZero).orElse(0);
        long enough = score + 2L * stickiness - lead;
        if (location.rules().size() > 1 || score <= 0 || enough >= Score.LIMIT) {
            return explained;
        }
        CibRule raised = new CibRule(rule.id(), Optional.of(Long.toString(enough)), rule.scoreAttribute(), rule.booleanOp(), rule.role(),
                rule.expressions());
        return explained.choice(Remedy.change("Set the score of %s to %d".formatted(location.name(), enough), location.id(),
                LocationConstraint.class, each -> each.withPlace(new LocationConstraint.ByRules(List.of(raised)))));
    }

    /// Whether the stickiness depends on a rule, or a time-based score on an attribute.
    private boolean hasUnknownScores(Resource whole) {
        List<NvSet> sets = new ArrayList<>(facts.topology().cluster().resourceDefaults());
        sets.addAll(whole.metaAttributes());
        facts.resources().primitives(whole).forEach(member -> sets.addAll(member.metaAttributes()));
        return sets.stream().anyMatch(set -> set.rule().isPresent() && set.pair(Stickiness.OPTION).isPresent())
                || facts.locations().of(whole).stream().flatMap(location -> location.rules().stream())
                        .anyMatch(rule -> rule.dates().findAny().isPresent() && rule.scoreAttribute().isPresent());
    }

    /// Whether the preferences of colocated resources can add to those of this one.
    private boolean hasScoresOfOthers(Resource whole) {
        return facts.resources().topLevel().filter(other -> !other.equals(whole))
                .filter(other -> facts.colocations().areTied(whole.name(), other.name()))
                .anyMatch(other -> !highest.locations().preferred(other).isEmpty());
    }

    private static int score(Facts variant, Resource whole, Node node) {
        return variant.locations().score(whole, node).orElse(-Score.LIMIT);
    }

    private Facts withFixedTime(boolean isFavourable) {
        Topology topology = facts.topology();
        for (LocationConstraint location : facts.topology().all(LocationConstraint.class).toList()) {
            if (location.rules().stream().flatMap(CibRule::dates).findAny().isPresent()) {
                List<CibRule> rules = location.rules().stream().map(rule -> withDates(rule, isFavourable != isNegative(rule))).toList();
                Element fixed = location.withPlace(new LocationConstraint.ByRules(rules));
                topology = topology.withElements(topology.elements().with(fixed));
            }
        }
        return Facts.withoutFixes(topology, Optional.empty());
    }

    private static boolean isNegative(CibRule rule) {
        return rule.score().map(Score::new).map(Score::orZero).orElse(0) < 0;
    }

    /// Replaces each date expression by one that always holds, or never.
    private static CibRule withDates(CibRule rule, boolean hold) {
        CibRule.Expression constant = CibRule.NodeExpression.of("#uname", hold ? "defined" : "not_defined");
        return rule.withExpressions(rule.expressions().stream().map(expression -> switch (expression) {
            case CibRule.DateExpression _ -> constant;
            case CibRule.NestedRule(CibRule nested) -> new CibRule.NestedRule(withDates(nested, hold));
            default -> expression;
        }).toList());
    }
}
