package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.layout.BoxId;
import org.quorate.layout.cables.TrackGrid.Crossing;

/// Finds a short path with few bends on the free tracks, by A*. The work is limited, so a path may be missing although one exists.
final class TrackSearch {

    /// Costs in tracks.
    private static final double BEND = 4;
    private static final double CROSSING = 0.5;
    private static final double NEAR_BOX = 1;
    private static final double SIDE_BORDER = 3;
    /// Overestimating the rest slightly keeps the search narrow.
    private static final double GREED = 1.15;
    private static final double QUICK_GREED = 1.6;
    private static final int MOST_STEPS = 60_000;
    private static final int MOST_STEPS_IN_ALL = 1_500_000;
    private static final int QUICK_STEPS_IN_ALL = 150_000;

    private final TrackGrid grid;
    private int stepsLeft;
    private int searches;
    private final double greed;
    private final boolean isQuick;

    /// @param end empty: the path ends on a line
    record Path(Door start, List<Crossing> crossings, Optional<Door> end) {}

    /// @param end the door that completes the path
    private record Step(Crossing at, int axis, double cost, double estimate, Door start, @Nullable Step before, @Nullable Door end) {}

    /// @param isQuick whether the result is needed within a frame
    TrackSearch(TrackGrid grid, boolean isQuick) {
        greed = isQuick ? QUICK_GREED : GREED;
        stepsLeft = isQuick ? QUICK_STEPS_IN_ALL : MOST_STEPS_IN_ALL;
        this.grid = grid;
        this.isQuick = isQuick;
    }

    boolean isQuick() {
        return isQuick;
    }

    /// Finds a path to one of some doors, or to a crossing of a line.
    ///
    /// @param places the sites and racks that the path may enter
    Optional<Path> find(int trunk, List<Door> starts, List<Door> ends, Set<Crossing> lines, Set<BoxId> places) {
        Map<Crossing, Door> doors = new HashMap<>();
        ends.forEach(door -> doors.putIfAbsent(door.porch(), door));
        Crossing start = starts.stream().min(Comparator.comparingDouble(Door::toll)).orElseThrow().porch();
        Crossing aim = null;
        double least = Double.POSITIVE_INFINITY;
        for (Crossing candidate : ends.isEmpty() ? lines : ends.stream().map(Door::porch).toList()) {
            Door door = ends.isEmpty() ? null : doors.get(candidate);
            double cost = start.distanceTo(candidate) + (door == null ? 0 : door.toll());
            if (cost < least && isOpen(candidate, places) && (door == null || candidate.admits(door.axis(), trunk))) {
                aim = candidate;
                least = cost;
            }
        }
        return aim == null ? Optional.empty() : new Run(trunk, doors, lines, places, aim).from(starts);
    }

    private boolean isOpen(Crossing crossing, Set<BoxId> places) {
        return !grid.surveyed(crossing).isCovered && places.contains(crossing.place);
    }

    private final class Run {

        private final int trunk;
        private final Map<Crossing, Door> ends;
        private final Set<Crossing> lines;
        private final Set<BoxId> places;
        private final Crossing aim;
        private final PriorityQueue<Step> open = new PriorityQueue<>((one, other) -> Double.compare(one.estimate, other.estimate));
        private final int number = ++searches;
        private @Nullable BoxId entered;

        Run(int trunk, Map<Crossing, Door> ends, Set<Crossing> lines, Set<BoxId> places, Crossing aim) {
            this.trunk = trunk;
            this.ends = ends;
            this.lines = lines;
            this.places = places;
            this.aim = aim;
        }

        Optional<Path> from(List<Door> starts) {
            starts.forEach(door -> offer(door.porch(), door.axis(), door.toll(), door, null));
            for (int steps = 0; steps < MOST_STEPS && stepsLeft > 0 && !open.isEmpty(); steps++, stepsLeft--) {
                Step step = open.remove();
                if (step.end != null || lines.contains(step.at)) {
                    return Optional.of(path(step));
                }
                expand(step);
            }
            return Optional.empty();
        }

        private void expand(Step step) {
            Crossing at = step.at;
            for (int axis = TrackGrid.HORIZONTAL; axis <= TrackGrid.VERTICAL; axis++) {
                if (!at.admits(axis, trunk)) {
                    continue;
                }
                double cost = step.cost + (axis == step.axis ? 0 : at.isNearBox ? 2 * BEND : BEND);
                Door end = ends.get(at);
                if (end != null && end.axis() == axis) {
                    open.add(new Step(at, axis, cost + end.toll(), cost + end.toll(), step.start, step.before, end));
                }
                for (int by = -1; by <= 1; by += 2) {
                    Crossing next = axis == TrackGrid.HORIZONTAL ? grid.at(at.column + by, at.row) : grid.at(at.column, at.row + by);
                    offer(next, axis, cost + 1, step.start, step);
                }
            }
        }

        private void offer(Crossing at, int axis, double costSoFar, Door start, @Nullable Step before) {
            if (grid.surveyed(at).isCovered || !mayEnter(at.place) || !at.admits(axis, trunk)) {
                return;
            }
            double cost = costSoFar + (at.admits(1 - axis, trunk) ? 0 : CROSSING) + (at.isNearBox ? NEAR_BOX : 0)
                    + (axis == TrackGrid.HORIZONTAL && at.isOnSideBorder ? SIDE_BORDER : 0);
            if (at.search != number) {
                at.search = number;
                at.horizontalCost = Double.POSITIVE_INFINITY;
                at.verticalCost = Double.POSITIVE_INFINITY;
            }
            if (cost < (axis == TrackGrid.HORIZONTAL ? at.horizontalCost : at.verticalCost) - 1) {
                boolean needsBend = axis == TrackGrid.HORIZONTAL ? at.row != aim.row : at.column != aim.column;
                Step step = new Step(at, axis, cost, cost + greed * at.distanceTo(aim) + (needsBend ? BEND : 0), start, before, null);
                at.horizontalCost = axis == TrackGrid.HORIZONTAL ? cost : at.horizontalCost;
                at.verticalCost = axis == TrackGrid.VERTICAL ? cost : at.verticalCost;
                open.add(step);
            }
        }

        /// Most steps stay in one place, and comparing references is much quicker than a lookup.
        @SuppressWarnings("ReferenceEquality")
        private boolean mayEnter(BoxId place) {
            if (place != entered && places.contains(place)) {
                entered = place;
            }
            return place == entered;
        }

        private Path path(Step last) {
            List<Crossing> crossings = new ArrayList<>();
            for (Step step = last; step != null; step = step.before) {
                crossings.add(step.at);
            }
            return new Path(last.start, crossings.reversed(), Optional.ofNullable(last.end));
        }
    }
}
