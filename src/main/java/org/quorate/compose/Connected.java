package org.quorate.compose;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.SiteLink;

/// What elements are connected with by one link: power, network, fencing, constraints.
public final class Connected {

    private final Design design;
    private final Facts facts;

    private Connected(Design design, Facts facts) {
        this.design = design;
        this.facts = facts;
    }

    /// The elements themselves and those at the other ends of their links.
    public static Set<ElementId> with(Design design, Facts facts, Collection<ElementId> ids) {
        Connected connected = new Connected(design, facts);
        Set<ElementId> all = new LinkedHashSet<>(ids);
        for (Element element : design.topology().elements()) {
            Set<ElementId> ends = connected.ends(element);
            if (ends.stream().anyMatch(ids::contains)) {
                all.addAll(ends);
            }
        }
        return all;
    }

    /// The elements that one connects: by a constraint, a level or a link those that it names; otherwise itself and those.
    private Set<ElementId> ends(Element element) {
        Stream<ElementId> named = names(element).flatMap(this::find);
        boolean link = element instanceof Constraint || element instanceof FencingLevel || element instanceof SiteLink;
        Stream<ElementId> own = link ? Stream.empty() : Stream.of(machine(element));
        return Stream.of(own, named, ElementIds.within(element).filter(id -> !id.equals(element.id()))).flatMap(each -> each)
                .collect(Collectors.toSet());
    }

    private Stream<String> names(Element element) {
        return switch (element) {
            case Group group -> group.members().stream();
            case Clone clone -> Stream.of(clone.child());
            case LocationConstraint location -> Stream.concat(location.resources().stream(),
                    location.place() instanceof LocationConstraint.OnNode onNode ? Stream.of(onNode.node()) : Stream.empty());
            case Constraint constraint -> constraint.resources().stream();
            case FencingLevel level -> Stream.concat(level.devices().stream(),
                    level.target() instanceof FencingLevel.NodeTarget(String node) ? Stream.of(node) : Stream.empty());
            case Primitive device when facts.topology().isFenceDevice(device) ->
                    facts.fencing().device(device.name()).map(FenceDevice::targets).stream().flatMap(Set::stream);
            default -> Stream.empty();
        };
    }

    /// A node by its machine, anything else by its name.
    private Stream<ElementId> find(String name) {
        return facts.nodes().find(name).map(node -> node.machine().orElse(node.element())).map(Stream::of).orElseGet(
                () -> design.topology().all(org.quorate.model.Resource.class).filter(resource -> resource.name().equals(name))
                        .map(this::machine));
    }

    /// What is seen of a node or of the resource behind a machine is the machine.
    private ElementId machine(Element element) {
        return switch (element) {
            case ClusterNode node -> node.machine().orElse(node.id());
            case Primitive primitive -> primitive.machine().orElse(primitive.id());
            default -> element.id();
        };
    }
}
