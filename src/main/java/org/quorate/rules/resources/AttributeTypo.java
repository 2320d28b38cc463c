package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.NearestName;

/// A node attribute that nearly has the name and value that a location rule requires.
///
/// @param present  the attribute as the node has it
/// @param required the comparison in the rule
public record AttributeTypo(LocationConstraint constraint, NodeExpression required, String node, Nv present) {

    /// Returns the misspelt attributes of the nodes that a resource may not use. What any rule mentions is meant as it is written.
    public static List<AttributeTypo> excluding(Facts facts, Resource resource) {
        List<AttributeTypo> typos = new ArrayList<>();
        for (LocationConstraint constraint : facts.locations().of(resource)) {
            for (NodeExpression required : constraint.rules().stream().flatMap(AttributeTypo::requirements).toList()) {
                facts.nodes().all().stream().filter(node -> !facts.locations().allows(resource, node))
                        .forEach(node -> misspelt(facts, node, required)
                                .ifPresent(present -> typos.add(new AttributeTypo(constraint, required, node.name(), present))));
            }
        }
        return typos;
    }

    /// A rule requires a value if it admits the nodes that have it, or bans the others.
    private static Stream<NodeExpression> requirements(CibRule rule) {
        boolean bans = rule.score().map(score -> new Score(score).orZero() < 0).orElse(false);
        return rule.all(NodeExpression.class).filter(each -> each.operation().equals(bans ? "ne" : "eq") && each.value().isPresent()
                && each.valueSource().isEmpty() && !each.attribute().startsWith("#"));
    }

    private static Optional<Nv> misspelt(Facts facts, Node node, NodeExpression required) {
        String value = required.value().orElseThrow();
        List<NvSet> sets = facts.nodes().attributes(node.name());
        boolean hasName = NvSet.names(sets, required.attribute());
        for (Nv pair : sets.stream().flatMap(set -> set.pairs().stream()).toList()) {
            String text = pair.text().orElse("");
            boolean isNear = hasName ? pair.name().equals(required.attribute()) && !text.equalsIgnoreCase(value) && isTypoOf(text, value)
                    : text.equalsIgnoreCase(value) && isTypoOf(pair.name(), required.attribute());
            if (isNear && !isMentioned(facts, pair.name(), hasName ? Optional.of(text) : Optional.empty())) {
                return Optional.of(pair);
            }
        }
        return Optional.empty();
    }

    private static boolean isTypoOf(String written, String meant) {
        return NearestName.certain(written, List.of(meant)).isPresent();
    }

    private static boolean isMentioned(Facts facts, String attribute, Optional<String> value) {
        return facts.topology().all(LocationConstraint.class).flatMap(each -> each.rules().stream())
                .flatMap(rule -> rule.all(NodeExpression.class))
                .anyMatch(each -> each.attribute().equals(attribute) && (value.isEmpty() || each.value().equals(value)));
    }

    public String text() {
        return "%s requires %s, but %s has %s.".formatted(constraint.name(), wanted(), node, written());
    }

    public String written() {
        return present.name() + "=" + present.text().orElse("");
    }

    public String wanted() {
        return required.attribute() + "=" + required.value().orElseThrow();
    }

    public Edit correction() {
        return Edit.of("Change %s to %s on %s".formatted(written(), wanted(), node), design -> {
            List<Element> changed = new ArrayList<>();
            design.topology().named(ClusterNode.class, node).ifPresent(each -> changed.add(each.withAttributes(corrected(each
                    .attributes()))));
            design.topology().named(RemoteNodeEntry.class, node)
                    .ifPresent(each -> changed.add(each.withAttributes(corrected(each.attributes()))));
            return Edit.put("", changed).apply(design);
        });
    }

    private List<NvSet> corrected(List<NvSet> sets) {
        List<NvSet> added = NvSet.with(sets, required.attribute(), required.value().map(Value::of));
        return present.name().equals(required.attribute()) ? added : NvSet.with(added, present.name(), Optional.empty());
    }
}
