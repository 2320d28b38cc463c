package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.AbsentVoters;
import org.quorate.drawing.state.ChangeList;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.LabelledLayout;
import org.quorate.model.Diagram;
import org.quorate.model.Topology;
import org.quorate.simulate.StartState;

/// Chooses the [Detail] of one arrangement for each zoom, and holds what all zooms share.
final class Zooms {
    /// An overview also serves zooms up to this multiple of its own, so that zooming seldom has to route.
    private static final double STEP = 1.08;
    private static final int MOST_VARIANTS = 8;
    private static final int MOST_OVERVIEWS = 40;
    private static final int MANY_NODES = 24;

    private final Arrangement arrangement;
    private final Topology topology;
    private final Facts facts;
    private final ChangedBoxes changed;
    private final RoutedCables cables;
    /// Whether the labels of ports come before the names of VMs and services.
    private final boolean putsPortsFirst;
    /// The picture beside this one. Both show only what both have room for.
    private final Optional<Zooms> beside;
    private final Map<ShownDevices, Zooms> variants = new HashMap<>();
    private final Map<Detail, Cards> cards = new HashMap<>();
    private final Map<List<Object>, OverviewPlan> plans = new HashMap<>();
    private final Map<List<Object>, OverviewLayout> overviews = new HashMap<>();
    private @Nullable Directory directory;
    private @Nullable NamesLevel names;

    Zooms(Arrangement arrangement, Topology topology, Facts facts, ChangedBoxes changed, RoutedCables cables, boolean putsPortsFirst) {
        this(arrangement, topology, facts, changed, cables, putsPortsFirst, Optional.empty());
    }

    private Zooms(Arrangement arrangement, Topology topology, Facts facts, ChangedBoxes changed, RoutedCables cables,
            boolean putsPortsFirst, Optional<Zooms> beside) {
        this.beside = beside;
        this.putsPortsFirst = putsPortsFirst;
        this.arrangement = arrangement;
        this.topology = topology;
        this.facts = facts;
        this.changed = changed;
        this.cables = cables;
    }

    Arrangement arrangement() {
        return arrangement;
    }

    ChangedBoxes changed() {
        return changed;
    }

    RoutedCables cables() {
        return cables;
    }

    /// The same with only some fence devices. The window's model and its drawing ask for the same ones, and so share one layout.
    synchronized Zooms showing(ShownDevices devices) {
        if (variants.size() > MOST_VARIANTS) {
            variants.clear();
        }
        return variants.computeIfAbsent(devices, _ -> {
            Arrangement shown = devices.filter(arrangement);
            return shown == arrangement ? this : new Zooms(shown, topology, facts, changed, cables, putsPortsFirst, beside);
        });
    }

    Zooms with(Arrangement other, ChangedBoxes otherChanges) {
        return new Zooms(other, topology, facts, otherChanges, other == arrangement ? cables : cables.next(other), putsPortsFirst);
    }

    Zooms labelled(Diagram diagram, boolean isOverlay) {
        Arrangement wide = LabelledLayout.of(arrangement, diagram, topology);
        return new Zooms(wide, topology, facts, changed, cables.next(wide), isOverlay);
    }

    Zooms beside(Zooms other) {
        return new Zooms(arrangement, topology, facts, changed, cables, putsPortsFirst, Optional.of(other));
    }

    /// Returns what a view shows if all names have room at the positions of the detailed level.
    synchronized Optional<Detail> inPlace(View view) {
        if (view.isFull()) {
            return Optional.of(Detail.DETAILED);
        }
        Optional<Detail> fitting = view.zoom() < NamesLevel.LEAST_ZOOM ? Optional.empty()
                : names().at(view.zoom(), beside.orElse(this).names());
        Predicate<Detail> hasSubject = arrangement.labelsPorts()
                ? detail -> detail.has(Detail.Extra.PORT_SWITCHES) || detail.has(Detail.Extra.PORT_ROWS) : Detail::statesVotes;
        // An overview that has the votes, or the labels of the ports, is better than positions without them.
        return fitting.filter(detail -> hasSubject.test(detail) || !hasSubject.test(plan(view).cards().detail()));
    }

    /// Returns the overview with the most names that fits a view. If none does, it is the one that needs the least zoom.
    synchronized OverviewPlan plan(View view) {
        for (Detail detail : withExtras(view)) {
            if (leastZoom(detail, view) <= view.zoom()) {
                return plan(detail, view);
            }
        }
        boolean hasChanges = !changed.named().isEmpty() || beside.filter(other -> !other.changed.named().isEmpty()).isPresent();
        List<Detail> tried = new ArrayList<>();
        for (Detail detail : Detail.OVERVIEWS) {
            boolean addsNothing = detail.changes() == Detail.Changes.RECEIVED && changed().receivers().isEmpty();
            if (addsNothing || (detail.changes() != Detail.Changes.EXPLAINED && !hasChanges)) {
                continue;
            }
            if (leastZoom(detail, view) <= view.zoom()) {
                OverviewPlan listing = plan(detail, view, isCrowded(detail));
                return listing.leastZoom(view.shape()) <= view.zoom() ? listing : plan(detail, view);
            }
            tried.add(detail);
        }
        return plan(Collections.min(tried, Comparator.comparingDouble(detail -> leastZoom(detail, view))), view);
    }

    private synchronized double leastZoom(Detail detail, View view) {
        return Math.max(plan(detail, view).leastZoom(view.shape()), beside.map(other -> other.leastZoom(detail, view)).orElse(0.0));
    }

    /// Returns the overviews with further texts that may fit. A large design has no room for any, and is spared their plans.
    private List<Detail> withExtras(View view) {
        List<Detail> details = new ArrayList<>();
        if (arrangement.labelsPorts()) {
            details.addAll(putsPortsFirst ? Detail.LISTING_PORTS : List.of(Detail.LISTING_PORTS.getFirst()));
            details.add(Detail.LABELLED_BUNDLES);
        }
        details.addAll(Detail.STATING_VOTES);
        details.removeIf(detail -> leastZoom(detail.withoutExtras(), view) > view.zoom());
        return details;
    }

    /// Whether a picture counts its services, or has so many nodes that a reader must search for the changes.
    private boolean isCrowded(Detail detail) {
        return !detail.names(Kind.SERVICE) || facts.nodes().all().size() > MANY_NODES;
    }

    /// A picture needs the list of changes if it only marks them, or if it is crowded and a resource stays down.
    private OverviewPlan plan(Detail detail, View view) {
        boolean hidesOutage = changed.list().hasOutage() && isCrowded(detail);
        return plan(detail, view, hidesOutage || detail.changes() == Detail.Changes.MARKED);
    }

    /// Returns the usual plan if it fits, and else the one that needs the least zoom.
    private OverviewPlan plan(Detail detail, View view, boolean listsChanges) {
        ChangeList list = listsChanges ? list(detail) : ChangeList.NONE;
        OverviewPlan usual = plan(detail, false, list);
        if (usual.leastZoom(view.shape()) <= view.zoom() || !usual.isTallerThan(view.shape())) {
            return usual;
        }
        OverviewPlan low = plan(detail, true, list);
        return low.leastZoom(view.shape()) < usual.leastZoom(view.shape()) ? low : usual;
    }

    ChangeList list(Detail detail) {
        boolean namesMoves = detail.changes() != Detail.Changes.MARKED && changed.receivers().isEmpty();
        return namesMoves ? changed.list().withoutMoves() : changed.list();
    }

    synchronized Directory directory() {
        if (directory == null) {
            directory = new Directory(facts, topology, arrangement.labelsPorts(), absentVoters());
        }
        return directory;
    }

    Set<String> absentVoters() {
        return changed.absent().orElseGet(() -> StartState.of(facts).isImported() ? AbsentVoters.atStart(facts) : Set.of());
    }

    synchronized Cards cards(Detail detail) {
        return cards.computeIfAbsent(detail, _ -> new Cards(arrangement, directory(), changed, detail));
    }

    synchronized NamesLevel names() {
        if (names == null) {
            names = new NamesLevel(arrangement, topology, this::cards, cables.lines());
        }
        return names;
    }

    private OverviewPlan plan(Detail detail, boolean isLow, ChangeList list) {
        return plans.computeIfAbsent(List.of(detail, isLow, list.isEmpty()),
                _ -> new OverviewPlan(arrangement, cards(detail), isLow, list));
    }

    /// @param view at no less than the least zoom of the plan
    synchronized OverviewLayout overview(OverviewPlan plan, View view) {
        double step = Math.max(plan.leastZoom(view.shape()), Math.pow(STEP, Math.floor(Math.log(view.zoom()) / Math.log(STEP))));
        if (overviews.size() > MOST_OVERVIEWS) {
            overviews.clear();
        }
        return overviews.computeIfAbsent(List.of(plan, step), _ -> new OverviewLayout(plan, step));
    }
}
