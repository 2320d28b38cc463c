package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.services.Location;
import org.quorate.fencing.LevelFactory;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.text.Names;

/// Creates the palette items that configure a node: a location constraint, a fencing level or node attributes. The drop target
/// specifies the node or the resource. Whatever it leaves open gets the first suitable value, which the user changes in the inspector.
final class NewNodeSetting {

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
                .filter(each -> target.map(Node::isClusterNode).orElse(true)
                        || draft.facts().resources().primitives(each).noneMatch(draft.facts()::runsOnClusterNodesOnly))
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

    /// Adds the next level of a node, with a device that can fence the node and is in none of its levels.
    Verdict level(Optional<Element> onto) {
        Optional<Primitive> device = onto.flatMap(each -> draft.find(each.id(), Primitive.class)).filter(draft.topology()::isFenceDevice);
        Stream<Node> candidates = onto.isPresent() && device.isEmpty() ? onto.flatMap(draft::nodeOf).stream()
                : draft.facts().nodes().all().stream();
        return candidates.filter(node -> node.kind() != Node.Kind.GUEST && device.stream().allMatch(each -> fences(each, node))).findFirst()
                .map(node -> level(node, device))
                .orElseGet(() -> Verdict.refused("Drop a fencing level on a cluster node, a remote node or one of their fence devices"));
    }

    private Verdict level(Node node, Optional<Primitive> wanted) {
        List<FencingLevel> present = draft.facts().fencing().levels(node.name());
        List<String> unused = draft.topology().fenceDevices().filter(device -> fences(device, node)).map(Primitive::name)
                .filter(name -> present.stream().noneMatch(level -> level.devices().contains(name))).toList();
        // Without levels, the other devices become the earlier levels.
        Optional<String> device = (present.isEmpty() ? unused.reversed() : unused).stream()
                .filter(name -> wanted.map(Primitive::name).orElse(name).equals(name)).findFirst();
        if (device.isEmpty()) {
            return Verdict.refused("Add %s fence device for %s before you add a fencing level"
                    .formatted(present.isEmpty() ? "a" : "another", node.name()));
        }
        if (!FencingBuilder.hasRoom(draft.facts(), node)) {
            return noRoom(node);
        }
        List<String> pdus = draft.facts().fencing().covering(node.name()).filter(each -> each.agent() == FenceAgent.OUTLET)
                .map(FenceDevice::name).toList();
        List<String> devices = pdus.contains(device.get()) ? pdus : List.of(device.get());
        UnaryOperator<Design> adding = design -> new FencingBuilder(design).addLevel(node, devices).build();
        FencingLevel level = Facts.of(adding.apply(draft.design()).topology()).fencing().levels(node.name()).stream()
                .filter(each -> each.devices().equals(devices)).findFirst().orElseThrow();
        return Verdict.of(new Offer("Level %s of %s uses %s".formatted(level.index(), node.name(), Names.listed(devices)),
                Edit.of("Add fencing level " + level.name(), adding), List.of(level.id())));
    }

    static Verdict noRoom(Node node) {
        return Verdict.refused(node.name() + " already has fencing level " + LevelFactory.LAST + ", the highest that Pacemaker supports");
    }

    private boolean fences(Primitive device, Node node) {
        return draft.facts().fencing().device(device.name())
                .filter(each -> each.enabled() && each.agent() != FenceAgent.PRETENCE && each.reach(node.name()) != FenceDevice.Reach.NO)
                .isPresent();
    }

    /// A cluster node holds its attributes itself.
    Verdict attributes(Optional<Element> onto) {
        Stream<Node> candidates = onto.isPresent() ? onto.flatMap(draft::nodeOf).stream() : draft.facts().nodes().all().stream();
        return candidates.filter(node -> !node.isClusterNode() && draft.topology().named(RemoteNodeEntry.class, node.name()).isEmpty())
                .map(Node::name).findFirst()
                .map(name -> Verdict.of(Offer.adding("Add node attributes of " + name, name + " gets node attributes and utilization",
                        List.of(RemoteNodeEntry.empty(fresh.id(RemoteNodeEntry.class, name), name)))))
                .orElseGet(() -> Verdict.refused(
                        "Drop node attributes on a remote or guest node that has none. Edit those of other nodes in the inspector"));
    }
}
