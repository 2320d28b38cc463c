package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Containment;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.whatif.playback.Snapshot;

/// What is drawn: a design with its facts, where things stand, and what was found.
public final class Scene {

    private final Design design;
    private final Facts facts;
    /// with all fence devices
    private final ZoomedArrangement whole;
    private final Arrangement arrangement;
    private final List<Finding> marked;
    /// the fence devices that the viewer has asked for
    private final ShownDevices asked;
    private final ShownDevices devices;
    private final Map<BoxId, List<Finding>> findings = new HashMap<>();
    private final Set<BoxId> concerned = new HashSet<>();
    private volatile ZoomedArrangement seen;

    /// @param facts    of the design's topology
    /// @param findings to be marked, each at the visible boxes of its subjects
    public Scene(Design design, Facts facts, Arrangement arrangement, List<Finding> findings) {
        this(design, facts, ZoomedArrangement.of(arrangement, design.topology(), facts), findings);
    }

    /// @param whole the arrangement at 100 %, whose lines the scene shares
    public Scene(Design design, Facts facts, ZoomedArrangement whole, List<Finding> findings) {
        this(design, facts, whole, findings, ShownDevices.NONE);
    }

    private Scene(Design design, Facts facts, ZoomedArrangement whole, List<Finding> findings, ShownDevices asked) {
        this.design = design;
        this.facts = facts;
        this.whole = whole;
        this.marked = List.copyOf(findings);
        this.asked = asked;
        this.devices = asked.with(findings, facts);
        this.seen = whole.showing(devices);
        this.arrangement = seen.arrangement();
        for (Finding finding : findings) {
            List<Placed> boxes = MarkedBoxes.concerned(finding, arrangement);
            boxes.forEach(box -> concerned.add(box.id()));
            MarkedBoxes.among(boxes).forEach(box -> this.findings.computeIfAbsent(box, _ -> new ArrayList<>()).add(finding));
        }
    }

    /// A design as the program arranges it, with nothing marked.
    public static Scene of(Design design) {
        return of(design, Optional.empty());
    }

    /// The same of a cluster that may have been seen running.
    public static Scene of(Design design, Optional<Observed> seen) {
        Facts facts = Facts.of(design.topology(), seen);
        return of(design, facts, StartState.of(facts).present());
    }

    /// The same with resources where they are said to be.
    public static Scene of(Design design, Facts facts, Placement placement) {
        Containment containment = Containment.of(design, facts, placement);
        return new Scene(design, facts, Packing.arrange(containment, design.diagram()), List.of());
    }

    /// The same with the labels of ports and the colours of networks. This comes before a what-if step.
    public Scene withPortLabels() {
        return new Scene(design, facts, whole.withPortLabels(design.diagram(), false), marked, asked);
    }

    /// The same for the Network overlay, which rather counts VMs and services than omits a label.
    public Scene withPortsFirst() {
        return new Scene(design, facts, whole.withPortLabels(design.diagram(), true), marked, asked);
    }

    /// The same with each resource on the node that it has at a what-if step.
    public Scene at(Snapshot step) {
        return new Scene(design, facts, whole.at(step), List.of());
    }

    /// The same, in which some boxes have their names at every level.
    public Scene naming(Collection<BoxId> boxes) {
        return new Scene(design, facts, whole.naming(boxes), marked, asked);
    }

    /// The same, which shows at each zoom only what another scene has room for too.
    public Scene matching(Scene other) {
        return new Scene(design, facts, whole.matching(other.seen), marked, asked);
    }

    /// The same with what was found marked.
    public Scene marking(List<Finding> found) {
        return new Scene(design, facts, whole, found, asked);
    }

    /// The same with these fence devices, beside those that have a finding or no target.
    public Scene showing(ShownDevices wanted) {
        return wanted.equals(asked) ? this : new Scene(design, facts, whole, marked, wanted);
    }

    /// The same with the fence devices that some links need, too.
    public Scene showing(LinkSet links) {
        return showing(asked.with(ShownDevices.of(links, facts)));
    }

    /// With the fence devices that are behind a shield.
    public Arrangement whole() {
        return whole.arrangement();
    }

    /// Whether the two differ in nothing but what was found.
    public boolean hasBoxesOf(Scene other) {
        return design == other.design && facts == other.facts && whole() == other.whole() && whole.changed() == other.whole.changed()
                && devices.equals(other.devices);
    }

    public Design design() {
        return design;
    }

    public Topology topology() {
        return design.topology();
    }

    public Facts facts() {
        return facts;
    }

    /// The cluster nodes whose votes do not count in this scene.
    public Set<String> absentVoters() {
        return whole.absentVoters();
    }

    /// The boxes that are drawn.
    public Arrangement arrangement() {
        return arrangement;
    }

    /// Where everything stands as seen at a zoom.
    public ZoomedArrangement seen(View view) {
        ZoomedArrangement present = seen.at(view);
        seen = present;
        return present;
    }

    /// The boxes at which something was found, also those that leave the mark to the first of their kind.
    public Set<BoxId> found() {
        return Set.copyOf(concerned);
    }

    /// The worst severity found at a box and at its contents that a view only counts. A finding about several of them counts once.
    public Optional<Map.Entry<Severity, Integer>> worst(Placed box, View view) {
        if (findings.isEmpty() || Summary.is(box)) {
            return Optional.empty();
        }
        if (view.isFull() || box.box().isOpenPlace() || box.box().children().isEmpty()) {
            return worst(box.id());
        }
        Set<BoxId> shown = seen(view).children(box).stream().map(Placed::id).collect(Collectors.toSet());
        Set<Finding> found = Collections.newSetFromMap(new IdentityHashMap<>());
        found.addAll(findings.getOrDefault(box.id(), List.of()));
        box.box().children().stream().filter(child -> !shown.contains(child.id())).flatMap(Box::all)
                .forEach(hidden -> found.addAll(findings.getOrDefault(hidden.id(), List.of())));
        return worstOf(found);
    }

    private static Optional<Map.Entry<Severity, Integer>> worstOf(Collection<Finding> found) {
        return found.stream().map(Finding::severity).min(Comparator.naturalOrder())
                .map(worst -> Map.entry(worst, (int) found.stream().filter(finding -> finding.severity() == worst).count()));
    }

    /// The worst severity found at a box and how many findings of it there are, those inside a closed box included.
    public Optional<Map.Entry<Severity, Integer>> worst(BoxId box) {
        return Optional.ofNullable(findings.get(box)).flatMap(Scene::worstOf);
    }
}
