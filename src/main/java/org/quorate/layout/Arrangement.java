package org.quorate.layout;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.simulate.Placement;

/// Where every visible box lies.
public final class Arrangement {

    private static final double ENDLESS = 1e9;

    private final Containment containment;
    private final Map<BoxId, Placed> boxes;
    private final Map<BoxId, BoxId> hidden;
    private final Map<BoxId, List<Placed>> children;
    private final Map<BoxId, Double> tops;
    private final Rect bounds;

    /// @param boxes  in the order in which they are painted: each after the one around it
    /// @param hidden boxes inside folded or compact ones, with that one
    /// @param tops   of each place, where the contents below its switches and trunks begin
    Arrangement(Containment containment, Map<BoxId, Placed> boxes, Map<BoxId, BoxId> hidden, Map<BoxId, Double> tops) {
        this.tops = Map.copyOf(tops);
        this.containment = containment;
        this.boxes = new LinkedHashMap<>(boxes);
        this.hidden = Map.copyOf(hidden);
        this.children = boxes.values().stream().filter(placed -> placed.kind() != Kind.ROOT).collect(Collectors.groupingBy(Placed::parent));
        this.bounds = boxes.values().stream().filter(placed -> placed.kind() != Kind.ROOT).map(Placed::bounds).reduce(Rect::union)
                .orElse(new Rect(0, 0, 0, 0));
    }

    /// Every visible box, each after the one around it. The first is the root.
    public Collection<Placed> boxes() {
        return java.util.Collections.unmodifiableCollection(boxes.values());
    }

    /// Of everything visible.
    public Rect bounds() {
        return bounds;
    }

    /// The same without the fence devices that are behind a shield. No other box moves.
    ///
    /// @param shown the devices that are shown anyway
    public Arrangement showing(Set<ElementId> shown, boolean listsNetworks) {
        Map<BoxId, Placed> kept = new DeviceFilter(this, shown).boxes();
        kept.values().removeIf(placed -> placed.kind() == Kind.NETWORK && !listsNetworks);
        return kept.size() == boxes.size() ? this : new Arrangement(containment, kept, hidden, tops);
    }

    /// Where resources are drawn in normal operation.
    public Placement placement() {
        return containment.placement();
    }

    /// Whether cards have room for the labels of their ports; see [LabelledLayout].
    public boolean labelsPorts() {
        return containment.labelsPorts();
    }

    /// Whether it omits boxes of the design.
    public boolean isExcerpt() {
        return containment.isExcerpt();
    }

    Containment containment() {
        return containment;
    }

    /// Whether a box is inside of a folded or compact one.
    boolean isHidden(BoxId id) {
        return hidden.containsKey(id);
    }

    /// A visible box.
    public Optional<Placed> find(BoxId id) {
        return Optional.ofNullable(boxes.get(id));
    }

    /// The visible box that shows an element: its own, that of what stands for it, or the closed one around it. Empty for
    /// what is drawn as a link (constraints, fencing levels) or not at all.
    public Optional<Placed> show(ElementId element) {
        return containment.standIn(element).flatMap(this::visible);
    }

    /// A box, or the closed one around it.
    public Optional<Placed> visible(BoxId id) {
        return find(hidden.getOrDefault(id, id));
    }

    /// The boxes of all instances of an element, visible or not. Most elements have one.
    public List<BoxId> instances(ElementId element) {
        List<BoxId> instances = containment.instances().get(element);
        return instances == null ? containment.standIn(element).stream().toList() : List.copyOf(instances);
    }

    /// Whether a box is a promoted instance, or the group or bundle replica around one.
    public boolean isPromoted(BoxId id) {
        return containment.promoted().contains(id);
    }

    public Optional<Rect> bounds(ElementId element) {
        return show(element).map(Placed::bounds);
    }

    /// The boxes directly inside a box, in the order in which they are painted.
    public List<Placed> children(BoxId parent) {
        return children.getOrDefault(parent, List.of());
    }

    /// The room of a container for what stands in it, between its heading and switches and what stands at its foot. The canvas has
    /// no end.
    public Rect inner(BoxId container) {
        Placed around = boxes.get(container);
        if (around.kind() == Kind.ROOT) {
            return new Rect(-ENDLESS, -ENDLESS, 2 * ENDLESS, 2 * ENDLESS);
        }
        Rect bounds = around.bounds();
        double top = Math.max(top(container), bounds.y() + Sizes.HEADER);
        double foot = children(container).stream().filter(child -> child.kind() == Kind.TRAY || child.kind() == Kind.PDU && around.kind() == Kind.RACK).mapToDouble(child -> child.bounds().y() - Sizes.BAR_GAP)
                .min().orElse(bounds.bottom() - Sizes.PADDING);
        double left = around.kind() == Kind.RACK ? Sizes.GUTTER : Sizes.PADDING;
        return new Rect(bounds.x() + left, top, bounds.width() - left - Sizes.PADDING, foot - top);
    }

    /// Where the contents of a place begin, below its switches and trunks.
    double top(BoxId place) {
        return tops.getOrDefault(place, Double.NEGATIVE_INFINITY);
    }

    /// Whether a box is in the row of switches at the top of its place.
    public boolean isInSwitchRow(Placed placed) {
        return (placed.kind() == Kind.SWITCH || placed.kind() == Kind.STORAGE) && placed.bounds().y() < top(placed.parent());
    }

    /// The position relative to the box around it, as a [Spot] has it.
    public Point relative(Placed placed) {
        Rect around = boxes.get(placed.parent()).bounds();
        return new Point(placed.bounds().x() - around.x(), placed.bounds().y() - around.y());
    }
}
