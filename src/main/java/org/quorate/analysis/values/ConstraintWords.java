package org.quorate.analysis.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.CibRule;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Resolution;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.model.TicketConstraint;
import org.quorate.model.Topology;

/// Finds words of constraints and rules that Pacemaker's schema refuses.
///
/// Source: Pacemaker 2.1.5 and 3.0.2 xml/constraints-*.rng, rule-*.rng, score.rng
public final class ConstraintWords {

    private static final List<String> SCORES = List.of("a whole number", "INFINITY", "-INFINITY");
    private static final List<String> ROLES = List.of("Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave");
    private static final List<String> DISCOVERIES = List.of("always", "never", "exclusive");
    private static final List<String> ACTIONS = List.of("start", "promote", "demote", "stop");
    private static final List<String> KINDS = List.of("Mandatory", "Optional", "Serialize");
    private static final List<String> LOSSES = List.of("stop", "demote", "fence", "freeze");
    private static final List<String> COMPARISONS = List.of("eq", "ne", "lt", "lte", "gt", "gte", "defined", "not_defined");
    private static final List<String> TIME_UNITS = List.of("years", "months", "weeks", "hours", "minutes", "seconds", "monthdays",
            "weekdays", "yeardays", "yearsdays", "weekyears", "moon");
    private static final String OF_COLOCATIONS = "score-attribute(-mangle)?|influence|node-attribute|(with-)?rsc(-role|-instance)?";
    private static final String OF_ORDERS = "symmetrical|require-all|kind|(first|then)(-action|-instance)?";

    private final List<Unread> unread = new ArrayList<>();

    private ConstraintWords() {
    }

    static List<Unread> unread(Topology topology) {
        ConstraintWords words = new ConstraintWords();
        topology.all(Constraint.class).forEach(words::look);
        Cluster cluster = topology.cluster();
        Stream.of(cluster.properties(), cluster.resourceDefaults(), cluster.operationDefaults())
                .forEach(sets -> words.rulesOfSets(List.of(), "the cluster", sets));
        topology.all(ClusterElement.class)
                .forEach(owner -> Resolution.sets(owner).forEach(sets -> words.rulesOfSets(List.of(owner.id()), owner.name(), sets)));
        return words.unread;
    }

    private void rulesOfSets(List<ElementId> subject, String owner, List<NvSet> sets) {
        sets.forEach(set -> set.rule().ifPresent(rule -> rule(subject, owner, rule)));
    }

    private void rule(List<ElementId> subject, String owner, CibRule rule) {
        List<Choice> choices = new ArrayList<>();
        rule.withNested().forEach(each -> choices.add(new Choice("boolean-op", each.booleanOp(), List.of("and", "or"))));
        rule.all(CibRule.NodeExpression.class).forEach(test -> {
            choices.add(new Choice("operation", Optional.of(test.operation()), COMPARISONS));
            choices.add(new Choice("type", test.type(), List.of("string", "integer", "number", "version")));
            choices.add(new Choice("value-source", test.valueSource(), List.of("literal", "param", "meta")));
        });
        rule.dates().forEach(date -> {
            choices.add(new Choice("date", Optional.of(date.operation()), List.of("lt", "gt", "in_range", "date_spec")));
            date.spec().ifPresent(spec -> spec.parts().keySet()
                    .forEach(unit -> choices.add(new Choice("date_spec", Optional.of(unit), TIME_UNITS))));
        });
        for (Choice choice : choices) {
            choice.value().filter(value -> !choice.allowed().contains(value)).ifPresent(value -> unread.add(PacemakerWords
                    .unread(subject, "a rule of " + owner, choice.option(), value, PacemakerWords.expected(value, choice.allowed()))));
        }
    }

    private record Choice(String option, Optional<String> value, List<String> allowed) {
    }

    /// The names of its attributes that no schema takes in a constraint of its kind.
    public static Stream<String> refusedOptions(Constraint constraint) {
        return switch (constraint) {
            case LocationConstraint each -> others(each.foreign(), "rsc|rsc-pattern|role|node|resource-discovery|domain");
            case ColocationConstraint each -> others(each.foreign(), OF_COLOCATIONS);
            case ColocationSetConstraint each -> others(each.foreign(), OF_COLOCATIONS);
            case OrderConstraint each -> others(each.foreign(), OF_ORDERS);
            case OrderSetConstraint each -> others(each.foreign(), OF_ORDERS);
            case TicketConstraint each -> others(each.foreign(), "rsc|rsc-role|ticket|loss-policy");
        };
    }

    private static Stream<String> others(Foreign foreign, String known) {
        return foreign.attributes().keySet().stream().filter(name -> !name.matches("id|description|score|xml.*|" + known));
    }

    private void look(Constraint constraint) {
        for (ResourceSet set : constraint.resourceSets()) {
            flag(constraint, "sequential", set.option("sequential"));
            flag(constraint, "require-all", set.option("require-all"));
            word(constraint, "role", set.option("role"), ROLES);
            word(constraint, "action", set.option("action"), ACTIONS);
        }
        switch (constraint) {
            case LocationConstraint location -> {
                word(location, "role", location.role(), ROLES);
                word(location, "discovery", location.discovery(), DISCOVERIES);
                if (location.place() instanceof LocationConstraint.OnNode(String _, Score score)) {
                    score(location, Optional.of(score));
                }
                for (CibRule rule : location.rules()) {
                    word(location, "role", rule.role(), ROLES);
                    score(location, rule.score().map(Score::new));
                    rule(List.of(location.id()), location.name(), rule);
                }
            }
            case ColocationConstraint colocation -> {
                word(colocation, "role", colocation.role(), ROLES);
                word(colocation, "withRole", colocation.withRole(), ROLES);
                score(colocation, colocation.score());
            }
            case ColocationSetConstraint sets -> score(sets, sets.score());
            case OrderConstraint order -> {
                word(order, "firstAction", order.firstAction(), ACTIONS);
                word(order, "thenAction", order.thenAction(), ACTIONS);
                word(order, "kind", order.kind(), KINDS);
                orderFlags(order, order.symmetrical(), order.foreign());
            }
            case OrderSetConstraint sets -> {
                word(sets, "kind", sets.kind(), KINDS);
                orderFlags(sets, sets.symmetrical(), sets.foreign());
            }
            case TicketConstraint ticket -> word(ticket, "lossPolicy", ticket.lossPolicy(), LOSSES);
        }
    }

    private void word(Constraint constraint, String option, Optional<String> value, List<String> known) {
        value.ifPresent(text -> PacemakerWords.unknown(text, known).or(() -> PacemakerWords.inOtherCase(text, known))
                .ifPresent(expected -> add(constraint, option, text, expected)));
    }

    private void score(Constraint constraint, Optional<Score> score) {
        score.filter(each -> each.value().isEmpty())
                .ifPresent(each -> add(constraint, "score", each.text(), PacemakerWords.expected(each.text(), SCORES)));
    }

    private void orderFlags(Constraint order, Optional<String> symmetrical, Foreign foreign) {
        flag(order, "symmetrical", symmetrical);
        flag(order, "require-all", Optional.ofNullable(foreign.attributes().get("require-all")));
    }

    private void flag(Constraint constraint, String option, Optional<String> value) {
        value.ifPresent(text -> PacemakerWords.misspeltSchemaFlag(text).ifPresent(expected -> add(constraint, option, text, expected)));
    }

    private void add(Constraint constraint, String option, String value, String expected) {
        unread.add(PacemakerWords.unread(List.of(constraint.id()), constraint.name(), option, value, expected));
    }
}
