package org.quorate.compose;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Node;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;

/// Creates the palette items that configure a node: a location constraint, a fencing level or node attributes. The drop target
/// specifies the node or the resource. Whatever it leaves open gets the first suitable value, which the user changes in the inspector.
final class NewNodeSetting {

    /// Source: Pacemaker Explained, "Fencing Topologies"
    private static final int LAST_LEVEL = 9;

    private final Draft draft;
    private final Fresh fresh;

    NewNodeSetting(Draft draft) {
        this.draft = draft;
        fresh = draft.fresh();
    }

    /// Never replaces a constraint.
    Verdict location(Optional<Element> onto) {
        Optional<Node> target = onto.flatMap(draft::nodeOf);
        Optional<Resource> placed = onto.flatMap(draft::placedWith);
        if (onto.isPresent() && target.isEmpty() && placed.isEmpty()) {
            return Verdict.refused("Drop a location constraint on a resource or a node");
        }
        Optional<Resource> resource = placed.or(() -> draft.facts().resources().topLevel().flatMap(each -> draft.placedWith(each).stream())
                .findFirst());
        List<Node> nodes = placed.isEmpty() && target.isPresent() ? List.of(target.get()) : draft.facts().nodes().all();
        if (resource.isEmpty() || nodes.isEmpty()) {
            return Verdict.refused("Add a resource and a node before you add a location constraint");
        }
        Location location = new Location(draft, resource.get().name(), fresh);
        String node = nodes.stream().map(Node::name).filter(name -> location.onNode(name).findAny().isEmpty()).findFirst()
                .orElse(nodes.getFirst().name());
        LocationConstraint constraint = location.preference(node);
        return Verdict.of(Offer.adding("Add location constraint " + constraint.name(),
                "%s will prefer %s (score %s)".formatted(resource.get().name(), node, Location.PREFERENCE.text()), List.of(constraint)));
    }

    /// Adds the next level of a node, with a device that can fence the node and is in none of its levels, if there is one.
    Verdict level(Optional<Element> onto) {
        Optional<Primitive> device = onto.flatMap(each -> draft.find(each.id(), Primitive.class)).filter(Primitive::isFenceDevice);
        Stream<Node> candidates = onto.isPresent() && device.isEmpty() ? onto.flatMap(draft::nodeOf).stream()
                : draft.facts().nodes().all().stream();
        return candidates.filter(node -> node.kind() != Node.Kind.GUEST && device.stream().allMatch(each -> fences(each, node))).findFirst()
                .map(node -> level(node, device))
                .orElseGet(() -> Verdict.refused("Drop a fencing level on a cluster node, a remote node or one of their fence devices"));
    }

    private Verdict level(Node node, Optional<Primitive> wanted) {
        FencingLevel.Target target = new FencingLevel.NodeTarget(node.name());
        List<FencingLevel> present = draft.all(FencingLevel.class).filter(level -> level.target().equals(target)).toList();
        int index = 1 + present.stream().flatMap(level -> Numbers.integer(level.index()).stream()).reduce(0, Math::max);
        List<Primitive> able = draft.topology().fenceDevices().filter(device -> fences(device, node)).toList();
        Optional<Primitive> device = wanted
                .or(() -> able.stream().filter(each -> present.stream().noneMatch(level -> level.devices().contains(each.name())))
                        .findFirst())
                .or(() -> able.stream().findFirst());
        if (device.isEmpty()) {
            return Verdict.refused("Add a fence device for " + node.name() + " before you add a fencing level");
        }
        if (index > LAST_LEVEL) {
            return Verdict.refused(node.name() + " already has fencing level " + LAST_LEVEL + ", the highest that Pacemaker supports");
        }
        String name = fresh.wanted("fl-" + node.name() + "-" + index);
        return Verdict.of(Offer.adding("Add fencing level " + name,
                "Level %d of %s uses %s".formatted(index, node.name(), device.get().name()),
                List.of(new FencingLevel(fresh.id(FencingLevel.class, name), name, target, Integer.toString(index),
                        List.of(device.get().name()), Foreign.NONE))));
    }

    private boolean fences(Primitive device, Node node) {
        return draft.facts().fencing().device(device.name())
                .filter(each -> each.targets().isEmpty() || each.targets().contains(node.name())).isPresent();
    }

    /// A cluster node holds its attributes itself.
    Verdict attributes(Optional<Element> onto) {
        Stream<Node> candidates = onto.isPresent() ? onto.flatMap(draft::nodeOf).stream() : draft.facts().nodes().all().stream();
        return candidates.filter(node -> !node.isClusterNode() && draft.topology().named(RemoteNodeEntry.class, node.name()).isEmpty())
                .map(Node::name).findFirst()
                .map(name -> Verdict.of(Offer.adding("Add node attributes of " + name, name + " gets node attributes and utilization",
                        List.of(new RemoteNodeEntry(fresh.id(RemoteNodeEntry.class, name), name, List.of(), List.of(), Foreign.NONE)))))
                .orElseGet(() -> Verdict.refused(
                        "Drop node attributes on a remote or guest node that has none. Edit those of other nodes in the inspector"));
    }
}
