package org.quorate.app.view.canvas.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Containment;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.layout.PreviousPositions;
import org.quorate.layout.StoredPositions;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.simulate.Placement;
import org.quorate.simulate.found.InstanceTrouble;
import org.quorate.simulate.whatif.playback.Snapshot;

/// A design with its facts and its layout at 100 %. Immutable. What can be pointed at is in [DrawnBoxes].
public final class Picture {

    private final Design design;
    private final Facts facts;
    private final Arrangement arrangement;
    private final PreviousPositions seats;
    private final ZoomedArrangement full;
    private @Nullable Picture labelled;
    private @Nullable ZoomedArrangement recovered;

    private Picture(Design design, Facts facts, Arrangement arrangement, PreviousPositions seats, Optional<Picture> before) {
        this(design, facts, seats, before.map(earlier -> earlier.full.next(arrangement, design.topology(), facts))
                .orElseGet(() -> ZoomedArrangement.of(arrangement, design.topology(), facts)));
    }

    private Picture(Design design, Facts facts, PreviousPositions seats, ZoomedArrangement full) {
        this.design = design;
        this.facts = facts;
        this.arrangement = full.arrangement();
        this.seats = seats;
        this.full = full;
    }

    private static Picture arranged(Design design, Facts facts, Optional<Picture> earlier) {
        PreviousPositions before = earlier.map(picture -> picture.seats).orElse(PreviousPositions.NONE);
        Arrangement arrangement = Packing.arrange(Containment.of(design, facts, Placement.drawn(facts)), design.diagram(), before);
        return new Picture(design, facts, arrangement, before.after(arrangement, design.diagram()), earlier);
    }

    /// @param facts of the design
    public static Picture of(Design design, Facts facts) {
        return arranged(design, facts, Optional.empty());
    }

    /// The picture of a design that has come out of this one: what did not change stays where it is.
    public Picture next(Design changed, Facts changedFacts) {
        return arranged(changed, changedFacts, Optional.of(this));
    }

    /// The same with the labels of ports. The next picture follows from the positions without them.
    public synchronized Picture withPortLabels() {
        if (labelled == null) {
            labelled = new Picture(design, facts, seats, full.withPortLabels(design.diagram(), true));
        }
        return labelled;
    }

    /// The same with each resource on the node that it has at a what-if step.
    Picture at(Snapshot step) {
        return new Picture(design, facts, seats, afterRecovery().at(step));
    }

    /// Predictions begin after the pending actions of a status. A blocked resource stays on its node.
    private synchronized ZoomedArrangement afterRecovery() {
        if (recovered == null) {
            Placement planned = Placement.onceFenced(facts);
            Map<String, Optional<String>> nodes = new LinkedHashMap<>(planned.nodes());
            InstanceTrouble.blockedOn(facts.nodes().all().stream().map(Node::name).toList(), facts)
                    .forEach((instance, trouble) -> nodes.put(instance, Optional.of(trouble.node())));
            Placement start = new Placement(nodes, planned.idle(), planned.promoted());
            recovered = start.nodes().equals(Placement.drawn(facts).nodes()) ? full
                    : full.next(Packing.arrange(Containment.of(design, facts, start), design.diagram(), seats), design.topology(), facts);
        }
        return recovered;
    }

    /// The picture of a design that was shown before, as it was.
    Picture again(Past.Shown shown, Facts facts) {
        return new Picture(shown.design(), facts, shown.arrangement(), shown.seats(), Optional.of(this));
    }

    Past.Shown shown() {
        return new Past.Shown(design, arrangement, seats);
    }

    /// The same picture, after which everything is arranged anew.
    Picture loose() {
        return new Picture(design, facts, arrangement, PreviousPositions.NONE, Optional.of(this));
    }

    /// Whether resources are drawn where they will run only once there is a fence device.
    public boolean waitsForFencing() {
        return !facts.fencing().hasMeans() && Placement.assumesFencing(facts);
    }

    public Design design() {
        return design;
    }

    /// The design from which elements are copied: it has the positions that are shown inside of them.
    public Design toCopy(Collection<ElementId> ids) {
        return design.withDiagram(StoredPositions.inside(ids, arrangement, design.diagram()));
    }

    public Facts facts() {
        return facts;
    }

    public Arrangement arrangement() {
        return arrangement;
    }

    /// Where everything stands as seen at a zoom.
    public ZoomedArrangement seen(View view) {
        return full.at(view);
    }

    /// The box around a box that stands for an element; empty where that is the whole drawing.
    public Optional<Placed> around(Placed placed) {
        Optional<Placed> parent = arrangement.find(placed.parent()).filter(box -> box.kind() != Box.Kind.ROOT);
        boolean place = parent.isEmpty() || parent.get().id().element().isPresent() && parent.get().kind() != Box.Kind.FENCE_STRIP;
        return place ? parent : around(parent.get());
    }

    /// The elements that the boxes of these show, or those within them.
    public Set<ElementId> inside(Set<ElementId> ids) {
        return design().topology().elements().ids().stream()
                .filter(id -> Stream.iterate(arrangement.show(id), Optional::isPresent, placed -> placed.flatMap(this::around)).flatMap(Optional::stream)
                        .anyMatch(placed -> placed.id().element().filter(ids::contains).isPresent()))
                .collect(Collectors.toSet());
    }

    /// A box and everything visible inside of it, parents before children.
    public List<Placed> tree(BoxId id) {
        List<Placed> all = new ArrayList<>();
        arrangement.find(id).ifPresent(placed -> {
            all.add(placed);
            arrangement.children(id).forEach(child -> all.addAll(tree(child.id())));
        });
        return all;
    }
}
