package org.quorate.drawing.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.drawing.state.AbsentVoters;
import org.quorate.drawing.state.Shield;
import org.quorate.finding.Finding;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.ClusterLayout.Spot;
import org.quorate.layout.cluster.ClusterOutline;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.layout.cluster.ShownNodes;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.playback.FencingProgress;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Abbreviations;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The Cluster view of a design, laid out, with the state of each node. Immutable.
public final class ClusterDiagram implements LaidOut {

    private final Facts facts;
    private final ClusterChoices choices;
    private final Optional<Snapshot> step;
    private final Connections.Source source;
    private final ClusterLayout layout;
    private final LinkLines links;
    private final Optional<DeviceCard> device;
    private final Map<String, Shield> shields = new HashMap<>();
    private final Rect bounds;
    private final Abbreviations names;
    private final Set<String> absent;

    /// @param step the what-if step; empty for normal operation
    public ClusterDiagram(Facts facts, List<Finding> findings, ClusterChoices choices, Optional<Snapshot> step) {
        this.facts = facts;
        this.choices = choices;
        this.step = step;
        absent = step.map(AbsentVoters::at).orElseGet(() -> AbsentVoters.atStart(facts));
        source = step.isPresent() ? Connections.Source.WHAT_IF : Connections.of(facts).source();
        List<ShownNode> nodes = step.map(ShownNodes::at).orElseGet(() -> ShownNodes.of(facts, findings));
        Optional<Outage> outage = step.map(now -> now.outcome().after().outage(now.facts()));
        List<CorosyncLink> corosync = CorosyncLink.of(facts, outage);
        layout = ClusterLayout.of(ClusterOutline.of(facts, nodes, choices), corosync.size(), boxWidth(facts, nodes));
        names = new Abbreviations(nodes.stream().map(ShownNode::name).toList());
        links = new LinkLines(corosync, layout);
        device = DeviceCard.of(facts, layout, links, outage);
        facts.nodes().all().forEach(node -> shields.putIfAbsent(node.name(), Shield.of(node, facts)));
        step.ifPresent(now -> now.targets().forEach(target -> shields.computeIfPresent(target.fencing().node(),
                (_, shield) -> shield.at(FencingProgress.of(now, target), target.progress() == Snapshot.Progress.SETTLED))));
        bounds = Stream.concat(layout.bands().stream(), device.stream().map(card -> card.bounds().grown(2)))
                .reduce(new Rect(0, 0, links.right() + 2, 0), Rect::union);
    }

    Abbreviations names() {
        return names;
    }

    /// Small clusters have room for wider boxes.
    private static double boxWidth(Facts facts, List<ShownNode> nodes) {
        double widest = nodes.stream().mapToDouble(each -> switch (each.node().kind()) {
            case CLUSTER -> Sketch.width(each.name(), Sketch.NAME) + 54;
            case REMOTE -> Sketch.width(each.name(), Sketch.NAME) + 46;
            case GUEST -> Sketch.width(each.name(), Sketch.TEXT) + 54;
        }).max().orElse(0);
        return Math.clamp(Math.ceil(widest), facts.nodes().clusterNodes().size() <= 4 ? 164 : 112, 240);
    }

    public Facts facts() {
        return facts;
    }

    public ClusterChoices choices() {
        return choices;
    }

    public ClusterLayout layout() {
        return layout;
    }

    public Connections.Source source() {
        return source;
    }

    public Optional<DeviceCard> device() {
        return device;
    }

    public List<CorosyncLink> links() {
        return links.links();
    }

    LinkLines linkLines() {
        return links;
    }

    public Stream<NodeBox> boxes() {
        return layout.spots().stream().map(Spot::box);
    }

    /// Returns the partitions of a what-if step, once corosync has formed them.
    public List<PartitionOutcome> partitions() {
        return step.filter(Snapshot::isCounted).map(now -> now.outcome().partitions()).orElse(List.of());
    }

    /// Returns the votes that a member contributes.
    public int votes(ShownNode member) {
        return absent.contains(member.name()) ? 0 : facts.votes().nodes().getOrDefault(member.name(), 0);
    }

    /// A bundle replica is fenced like a guest of its holder.
    public Shield shield(ShownNode node) {
        return Optional.ofNullable(shields.get(node.name())).or(() -> node.holder().map(shields::get).map(Shield::ofGuest))
                .orElseGet(() -> new Shield(Shield.State.UNKNOWN, List.of(), "unknown"));
    }

    /// Returns the worst state of a box's nodes.
    Shield shield(NodeBox box) {
        return box.nodes().stream().map(this::shield).max(Comparator.comparing(Shield::state)).orElseThrow();
    }

    /// Describes a box in one line.
    public String title(NodeBox box) {
        ShownNode first = box.first();
        String name = box.isFold() ? Count.of(box.nodes().size(), box.kind().term()) : first.name() + ", " + box.kind().term();
        String place = box.kind() == Node.Kind.CLUSTER ? ", " + Count.of(votes(first), "vote")
                : first.holder().map(holder -> " at " + holder).orElse(", not connected");
        return name + place + (first.activity() == NodeActivity.NORMAL ? "" : ": " + first.activity().label());
    }

    /// Describes a box with its fencing, or a fold with its nodes.
    public List<String> description(NodeBox box) {
        return Stream.concat(Stream.of(title(box)),
                box.isFold() ? Stream.of(Names.listed(box.names(), 24)) : shield(box).description().stream()).toList();
    }

    @Override
    public Rect bounds() {
        return bounds;
    }

    /// Returns the cluster nodes of one band, and then the failed nodes. That band is the first with a failed node, if there is one.
    @Override
    public List<Rect> landmarks() {
        List<Rect> failed = layout.spots().stream().filter(spot -> spot.box().first().activity().isFailed()).map(Spot::bounds).toList();
        List<Rect> members = layout.rows().stream().flatMap(row -> row.members().stream()).map(Spot::bounds).toList();
        List<Rect> bands = layout.bands().stream().filter(band -> members.stream().anyMatch(band::overlaps)).toList();
        Optional<Rect> band = bands.stream().filter(each -> failed.stream().anyMatch(each::overlaps)).findFirst()
                .or(() -> bands.stream().findFirst());
        Optional<Rect> core = band.flatMap(chosen -> members.stream().filter(chosen::overlaps).reduce(Rect::union));
        return Stream.concat(core.stream(), failed.stream()).toList();
    }

    @Override
    public Optional<Rect> boundsOf(Collection<ElementId> ids) {
        Set<ElementId> wanted = Set.copyOf(ids);
        return Stream.of(layout.spots().stream().filter(spot -> spot.box().shows(wanted)).map(Spot::bounds),
                device.filter(card -> wanted.contains(card.device().id())).map(DeviceCard::bounds).stream(),
                layout.frames().stream().filter(frame -> frame.place().id().filter(wanted::contains).isPresent())
                        .map(ClusterLayout.Frame::bounds))
                .flatMap(areas -> areas).reduce(Rect::union)
                .or(() -> links.wires().filter(wire -> wanted.containsAll(wire.ids())).map(Wire::bounds).findFirst());
    }

    /// Returns the topmost part at a point.
    ///
    /// @param reach how far from a line a click still hits it
    public Optional<ClusterTarget> at(double x, double y, double reach) {
        return layout.spots().stream().filter(spot -> spot.bounds().contains(x, y)).findFirst()
                .map(spot -> ClusterTarget.of(spot, NodeLook.shieldArea(spot).contains(x, y)))
                .or(() -> device.filter(card -> card.bounds().contains(x, y)).map(card -> ClusterTarget.of(List.of(card.device().id()))))
                .or(() -> wires().filter(wire -> wire.distance(x, y) <= reach).min(Comparator.comparingDouble(wire -> wire.distance(x, y)))
                        .map(this::target))
                .or(() -> layout.frames().stream().filter(frame -> frame.title().contains(x, y))
                        .flatMap(frame -> frame.place().id().stream())
                        .findFirst().map(id -> ClusterTarget.of(List.of(id))));
    }

    /// A link without a network selects its members, but must not fail them.
    private ClusterTarget target(Wire wire) {
        return facts.topology().find(wire.ids().getFirst(), ClusterNode.class).isPresent()
                ? new ClusterTarget(wire.ids(), Optional.empty(), Optional.empty(), false) : ClusterTarget.of(wire.ids());
    }

    private Stream<Wire> wires() {
        return Stream.of(connected().map(spot -> new Wire(spot.wire(), spot.box().elements())), links.wires(),
                device.stream().flatMap(card -> card.wires().stream())).flatMap(wires -> wires);
    }

    Stream<Spot> connected() {
        return layout.spots().stream().filter(spot -> !spot.wire().isEmpty() && !spot.box().isOutline());
    }
}
