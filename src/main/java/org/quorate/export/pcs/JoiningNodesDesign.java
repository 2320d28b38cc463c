package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.fencing.DeviceDelays;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// The intermediate design while cluster nodes join: the earlier design, the later design's fencing, and a rule that keeps the new nodes
/// empty. A new node can then be fenced from its first start, and runs no resource before its attributes and constraints exist.
final class JoiningNodesDesign {
    /// not `joining`, which the guarded script leaves behind when it is stopped while remote nodes join
    /// The runner's `has_joining_rule` looks for this id.
    static final String RULE = "joining-nodes";

    private JoiningNodesDesign() {
    }

    /// @param names of cluster nodes that only the later design has
    static Design meanwhile(Design before, Design after, Set<String> names) {
        Topology wanted = after.topology();
        Set<FencingLevel.Target> targets = wanted.all(FencingLevel.class).map(FencingLevel::target).collect(Collectors.toSet());
        Elements elements = before.topology().elements().without(
                before.topology().all(FencingLevel.class).filter(level -> targets.contains(level.target())).map(Element::id).toList());
        Stream<Element> nodes = wanted.all(ClusterNode.class).filter(node -> names.contains(node.name()))
                .map(node -> node.withAttributes(List.of()).withUtilization(List.of()));
        for (Element element : Stream.concat(nodes, fencing(wanted).stream()).toList()) {
            elements = with(elements, element instanceof Primitive device ? withEarlierDelays(device, before.topology()) : element);
        }
        return before.withTopology(before.topology().withElements(with(elements, keptEmpty(elements, names))));
    }

    /// Until a third node has joined, two nodes can still race to fence each other.
    private static Primitive withEarlierDelays(Primitive device, Topology before) {
        return before.named(Primitive.class, device.name()).filter(earlier -> earlier.agent().equals(device.agent()))
                .map(earlier -> DeviceDelays.asIn(earlier, device)).orElse(device);
    }

    /// All of it: devices that several nodes share change together.
    private static List<Element> fencing(Topology topology) {
        Set<String> devices = topology.fenceDevices().map(Primitive::name).collect(Collectors.toSet());
        List<Element> all = new ArrayList<>();
        topology.fenceDevices().flatMap(device -> device.template().flatMap(name -> topology.named(Template.class, name)).stream())
                .forEach(all::add);
        topology.fenceDevices().forEach(all::add);
        topology.all(FencingLevel.class).forEach(all::add);
        topology.all(LocationConstraint.class)
                .filter(place -> place.subject() instanceof LocationConstraint.Named(String name) && devices.contains(name))
                .forEach(all::add);
        return all;
    }

    /// In place of what has its name. What has its id and another name stays, since others still refer to it by that name.
    private static Elements with(Elements elements, Element element) {
        Elements rest = elements.without(
                elements.of(element.getClass()).filter(other -> other.name().equals(element.name())).map(Element::id).toList());
        return rest.find(element.id())
                .map(renamed -> rest.with((Element) Components.with((Record) renamed, "id",
                        NaturalId.free(rest, renamed.getClass(), renamed.name()))))
                .orElse(rest).with(element);
    }

    private static LocationConstraint keptEmpty(Elements elements, Set<String> names) {
        List<CibRule.Expression> nodes =
                names.stream().<CibRule.Expression>map(name -> CibRule.NodeExpression.of("#uname", "eq", name)).toList();
        CibRule rule = new CibRule(Optional.empty(), Optional.empty(), Optional.of("-INFINITY"), Optional.empty(),
                Optional.of("or").filter(_ -> nodes.size() > 1), Optional.empty(), nodes);
        return new LocationConstraint(NaturalId.free(elements, LocationConstraint.class, RULE), RULE, new LocationConstraint.Pattern(".*"),
                Optional.empty(), new LocationConstraint.ByRules(List.of(rule)), Optional.of("never"), Foreign.NONE);
    }
}
