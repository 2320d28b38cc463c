package org.quorate.drawing.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.model.Topology;

/// Chooses the [Detail] of one arrangement for each zoom, and holds what all zooms share.
final class Zooms {
    /// An overview also serves zooms up to this multiple of its own, so that zooming seldom has to route.
    private static final double STEP = 1.08;
    private static final int MOST_VARIANTS = 8;
    private static final int MOST_OVERVIEWS = 40;

    private final Arrangement arrangement;
    private final Topology topology;
    private final Facts facts;
    private final ChangedBoxes changed;
    private final RoutedCables cables;
    private final Map<ShownDevices, Zooms> variants = new HashMap<>();
    private final Map<Detail, Cards> cards = new HashMap<>();
    private final Map<Detail, OverviewPlan> plans = new HashMap<>();
    private final Map<List<Object>, OverviewLayout> overviews = new HashMap<>();
    private @Nullable Directory directory;
    private @Nullable NamesLevel names;

    Zooms(Arrangement arrangement, Topology topology, Facts facts, ChangedBoxes changed, RoutedCables cables) {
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
            return shown == arrangement ? this : new Zooms(shown, topology, facts, changed, cables);
        });
    }

    Zooms with(Arrangement other, ChangedBoxes otherChanges) {
        return new Zooms(other, topology, facts, otherChanges, other == arrangement ? cables : cables.next(other));
    }

    /// Returns the most detail for which every name has room. If none has, it is the one that needs the least zoom.
    synchronized Detail detail(View view) {
        if (view.isFull()) {
            return Detail.DETAILED;
        }
        Optional<Detail> named = view.zoom() < NamesLevel.LEAST_ZOOM ? Optional.empty() : names().at(view.zoom());
        if (named.isPresent()) {
            return named.get();
        }
        Detail smallest = Detail.OVERVIEWS.getFirst();
        for (Detail detail : Detail.OVERVIEWS) {
            if (!detail.keepsChanged() && changed.named().isEmpty()) {
                break;
            }
            if (plan(detail).leastZoom(view.shape()) <= view.zoom()) {
                return detail;
            }
            smallest = plan(detail).leastZoom(view.shape()) < plan(smallest).leastZoom(view.shape()) ? detail : smallest;
        }
        return smallest;
    }

    synchronized Directory directory() {
        if (directory == null) {
            directory = new Directory(facts);
        }
        return directory;
    }

    synchronized Cards cards(Detail detail) {
        return cards.computeIfAbsent(detail, _ -> new Cards(arrangement, directory(), changed, detail));
    }

    synchronized NamesLevel names() {
        if (names == null) {
            names = new NamesLevel(arrangement, topology, cards(Detail.NAMES), cables.lines());
        }
        return names;
    }

    synchronized OverviewPlan plan(Detail detail) {
        return plans.computeIfAbsent(detail, _ -> new OverviewPlan(arrangement, cards(detail)));
    }

    /// @param view at no less than the least zoom of the detail's plan
    synchronized OverviewLayout overview(Detail detail, View view) {
        OverviewPlan plan = plan(detail);
        double step = Math.max(plan.leastZoom(view.shape()), Math.pow(STEP, Math.floor(Math.log(view.zoom()) / Math.log(STEP))));
        if (overviews.size() > MOST_OVERVIEWS) {
            overviews.clear();
        }
        return overviews.computeIfAbsent(List.of(detail, step), _ -> new OverviewLayout(plan, step));
    }
}
