package org.quorate.export;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.LeftOut;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.text.Names;

/// Finds the fence devices and fencing levels of the nodes in a partial export.
final class NodeFencing {
    private NodeFencing() {
    }

    /// The node's levels with their devices or, without levels, the devices that may fence it. A guest node needs no device, because
    /// Pacemaker fences it by stopping its VM.
    static List<Element> of(Facts facts, Node node) {
        List<Fencing.Step> steps =
                facts.fencing().steps(node.name()).stream().filter(step -> node.kind() != Node.Kind.GUEST || step.level().isPresent())
                        .toList();
        return Stream.<Element>concat(
                steps.stream().flatMap(step -> step.devices().stream())
                        .flatMap(name -> facts.topology().named(Primitive.class, name).stream()),
                steps.stream().flatMap(step -> step.level().stream())).distinct().toList();
    }

    /// A warning for each selected node that the selection does not bring the fencing for.
    static List<LeftOut> missing(Facts facts, Collection<ElementId> selected) {
        return facts.nodes().all().stream().filter(node -> selected.contains(node.element()))
                .flatMap(node -> warning(facts, node, selected).map(text -> LeftOut.of(node.element(), text)).stream()).toList();
    }

    private static Optional<String> warning(Facts facts, Node node, Collection<ElementId> selected) {
        List<Element> needed = of(facts, node);
        List<String> absent = needed.stream().filter(element -> !selected.contains(element.id())).map(Element::name).toList();
        if (!absent.isEmpty()) {
            return Optional.of("This export omits the fencing of %s: %s. Unless the cluster already has it, %s cannot be fenced as "
                    .formatted(node.name(), Names.listed(absent), node.name()) + "designed. Use --with-needs to include it.");
        }
        if (node.kind() == Node.Kind.GUEST || !needed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(facts.fencing().isByWatchdog(node)
                ? "%s is fenced only by its watchdog. This export does not include SBD or %s.".formatted(node.name(), facts.sbd().option())
                : "%s has no fence device in the design, so this export has none either.".formatted(node.name()));
    }
}
