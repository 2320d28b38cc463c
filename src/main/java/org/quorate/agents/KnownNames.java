package org.quorate.agents;

import java.util.HashSet;
import java.util.Set;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterElement;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Nv;
import org.quorate.model.Topology;

/// The names in a design. They are collected at the first question, because most designs have only declared parameters.
final class KnownNames {

    private final Topology topology;
    private final Set<String> names = new HashSet<>();
    private final Set<String> usedAttributes = new HashSet<>();

    KnownNames(Topology topology) {
        this.topology = topology;
    }

    /// Whether the cluster, an object or a guest node has this name, or a rule asks for it.
    boolean isName(String text) {
        collectOnce();
        return names.contains(text);
    }

    /// Whether a node attribute decides placement or fencing.
    boolean isUsedAttribute(String name) {
        collectOnce();
        return usedAttributes.contains(name);
    }

    private void collectOnce() {
        if (!names.isEmpty()) {
            return;
        }
        names.add(topology.cluster().name());
        Components.records(topology.cluster()).forEach(this::collect);
        for (Element element : topology.elements()) {
            names.add(element.name());
            if (element instanceof ClusterElement) {
                Components.records(element).forEach(this::collect);
            }
        }
    }

    private void collect(Record part) {
        switch (part) {
            case CibRule rule -> rule.scoreAttribute().ifPresent(usedAttributes::add);
            case CibRule.NodeExpression expression -> {
                usedAttributes.add(expression.attribute());
                expression.value().ifPresent(names::add);
            }
            case FencingLevel.AttributeTarget target -> usedAttributes.add(target.attribute());
            case ColocationConstraint colocation -> colocation.nodeAttribute().ifPresent(usedAttributes::add);
            case Nv pair when pair.name().equals("remote-node") -> pair.text().ifPresent(names::add);
            default -> {
            }
        }
    }
}
