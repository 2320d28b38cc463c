package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.analysis.hardware.Part;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.Cabling;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.TrackGrid.Crossing;
import org.quorate.model.Diagram.Point;

/// Routes the lines between boxes, wherever the boxes are.
///
/// Each column of cards gets one vertical riser for each switch that it uses, and its cables run straight to these. A search then connects
/// each riser to the trunk of its switch, and routes the site links, uplinks and direct cables.
public final class CableRouter {

    /// Distances and costs in tracks.
    private static final double STUB = Cabling.STUB / Cabling.TRACK;
    private static final double TIGHT_STUB = 0.75;
    private static final double OPEN_END = 1;
    private static final double FARTHEST_STRAIGHT = 70;
    private static final double ROW = 20;
    private static final double WRONG_SIDE = 6;
    private static final List<Double> TIGHT_PITCHES = List.of(1.0, 0.8, 0.65);

    private final boolean isTight;
    private final TrackGrid grid;
    private final TrackSearch search;
    private final Map<BoxId, Placed> boxes = new LinkedHashMap<>();
    private final Map<BoxId, Trunk> portTrunks = new HashMap<>();
    private final List<Riser> risers = new ArrayList<>();
    private final Map<Cable, DirectEnd> directEnds = new HashMap<>();
    private final Map<Set<Part>, Integer> directNumbers = new HashMap<>();
    private final List<CableLine> lines = new ArrayList<>();
    private int trunks;
    private boolean hasBlockedLine;

    private record PortEnd(Placed card, Lead lead, Point at) {}

    /// @param doors at the point where a direct cable turns up or down beside its port
    private record DirectEnd(Point port, List<Door> doors) {}

    private record LinkEnds(Placed from, Lead lead, Placed to) {

        double length() {
            return Math.abs(from.bounds().centerX() - to.bounds().centerX()) + Math.abs(from.bounds().centerY() - to.bounds().centerY());
        }
    }

    /// @param ports from the top
    /// @param key   reserves the riser's track until it is connected
    private record Riser(Placed target, int column, int firstRow, int lastRow, List<PortEnd> ports, int key) {}

    private CableRouter(List<Placed> all, double pitch, boolean isTight) {
        this.isTight = isTight;
        obstacles(all).forEach(box -> boxes.put(box.id(), box));
        grid = new TrackGrid(List.copyOf(boxes.values()), pitch, !isTight);
        search = new TrackSearch(grid, isTight);
    }

    /// Returns the boxes on which the lines depend: those directly on the canvas, or in an open site or rack.
    public static List<Placed> obstacles(List<Placed> all) {
        Set<BoxId> places = new HashSet<>(Set.of(BoxId.ROOT));
        List<Placed> obstacles = new ArrayList<>();
        for (Placed box : all) {
            if (box.kind() != Kind.ROOT && places.contains(box.parent())) {
                obstacles.add(box);
                if (box.box().isOpenPlace()) {
                    places.add(box.id());
                }
            }
        }
        return obstacles;
    }

    /// @param boxes each after the box around it
    /// @param pitch the distance between parallel lines, in world units
    public static List<CableLine> route(List<Placed> boxes, double pitch) {
        return route(new CableRouter(boxes, pitch, false));
    }

    /// Routes a layout that has little room. Trunks run directly beside the cards, and the names of places are among the boxes.
    /// If a line finds no free track, all lines are routed again on narrower tracks. On the narrowest, such a line may cross boxes.
    public static List<CableLine> routeTightly(List<Placed> boxes, double pitch) {
        List<CableLine> lines = List.of();
        for (double share : TIGHT_PITCHES) {
            CableRouter router = new CableRouter(boxes, pitch * share, true);
            lines = route(router);
            if (!router.hasBlockedLine) {
                break;
            }
        }
        return lines;
    }

    private static List<CableLine> route(CableRouter router) {
        router.planRisers();
        // In the nearest row of racks, the farthest riser lays one long line, which the others join.
        // Lower rows continue the risers above them.
        router.risers.sort(Comparator.comparingDouble((Riser riser) -> riser.target.bounds().x()).thenComparing(riser -> riser.target.id())
                .thenComparingDouble(router::rowFromTarget).thenComparingDouble(riser -> -router.distanceToTarget(riser)));
        router.risers.stream().filter(router::isStraight).forEach(router::connect);
        router.addLinks();
        router.risers.stream().filter(riser -> !router.isStraight(riser)).forEach(router::connect);
        return List.copyOf(router.lines);
    }

    private boolean isStraight(Riser riser) {
        return (isTight || riser.column == grid.nearest(riser.target.bounds().centerX()))
                && riser.target.parent().equals(riser.ports.getFirst().card.parent());
    }

    private double rowFromTarget(Riser riser) {
        Placed card = riser.ports.getFirst().card;
        Placed place = boxes.get(card.parent());
        double top = place != null && !place.id().equals(riser.target.parent()) ? place.bounds().y() : riser.firstRow * grid.pitch();
        return Math.floor(Math.abs(top - riser.target.bounds().y()) / (ROW * grid.pitch()));
    }

    private double distanceToTarget(Riser riser) {
        Rect target = riser.target.bounds();
        return Math.abs(riser.column * grid.pitch() - target.centerX()) + Math.abs(riser.firstRow * grid.pitch() - target.bottom());
    }

    private void planRisers() {
        List<CardColumn> columns = new ArrayList<>(CardColumn.of(grid.contentsOf(BoxId.ROOT)));
        for (Placed box : boxes.values()) {
            columns.addAll(CardColumn.of(grid.contentsOf(box.id())));
            box.box().cabling().ports().forEach(lead -> target(lead).filter(_ -> !lead.isDirect()).ifPresent(this::portTrunk));
        }
        columns.forEach(this::planRisers);
    }

    private Optional<Placed> target(Lead lead) {
        return lead.to().map(boxes::get);
    }

    /// A trunk leaves the middle of a switch, downwards if it can.
    private Trunk portTrunk(Placed target) {
        return portTrunks.computeIfAbsent(target.id(), _ -> {
            if (isTight) {
                return new Trunk(++trunks, target, Door.around(target.bounds(), false, grid), grid);
            }
            int column = doorColumn(target);
            Door below = Door.below(target.bounds(), column, 0, grid);
            below.porch().users[TrackGrid.VERTICAL] = ++trunks;
            grid.at(column, below.porch().row + 1).users[TrackGrid.VERTICAL] = trunks;
            List<Door> doors = new ArrayList<>(List.of(below));
            for (Door door : Door.around(target.bounds(), true, grid)) {
                doors.add(door.withToll(3 * WRONG_SIDE));
            }
            return new Trunk(trunks, target, doors, grid);
        });
    }

    /// Above racks, the trunk leaves beside the risers of the racks, which would otherwise have to step aside.
    private int doorColumn(Placed target) {
        Rect box = target.bounds();
        List<Rect> strips = new ArrayList<>();
        for (Placed place : grid.contentsOf(target.parent())) {
            for (Placed card : grid.contentsOf(place.id())) {
                if (!card.box().cabling().ports().isEmpty() && card.footprint().right() >= box.x()
                        && card.bounds().right() <= box.right()) {
                    strips.add(new Rect(card.bounds().right() + Cabling.STUB, 0, card.box().cabling().margin() - Cabling.STUB, 1));
                }
            }
        }
        int middle = grid.nearest(box.centerX());
        for (int offset = 0; offset < box.width() / grid.pitch() / 2 - 1; offset++) {
            for (int column : List.of(middle - offset, middle + offset)) {
                if (strips.stream().noneMatch(strip -> strip.contains(column * grid.pitch(), 0))) {
                    return column;
                }
            }
        }
        return middle;
    }

    private void planRisers(CardColumn cards) {
        Map<BoxId, List<PortEnd>> byTarget = new LinkedHashMap<>();
        Map<Set<Part>, List<PortEnd>> direct = new LinkedHashMap<>();
        for (Placed card : cards.cards()) {
            List<Lead> leads = card.box().cabling().ports();
            for (int i = 0; i < leads.size(); i++) {
                PortEnd port = new PortEnd(card, leads.get(i), card.port(i));
                if (port.lead.isDirect()) {
                    direct.computeIfAbsent(port.lead.cables().getFirst().ends(), _ -> new ArrayList<>()).add(port);
                    continue;
                }
                target(port.lead).ifPresentOrElse(target -> byTarget.computeIfAbsent(target.id(), _ -> new ArrayList<>()).add(port),
                        () -> addOpenEnd(port));
            }
        }
        List<Placed> targets = new ArrayList<>(byTarget.keySet().stream().map(boxes::get).toList());
        BoxId place = cards.cards().getFirst().parent();
        targets.sort(Comparator.comparing((Placed target) -> isTight && !target.parent().equals(place))
                .thenComparingDouble(target -> target.bounds().centerX()));
        List<Placed> straight = new ArrayList<>(targets);
        int firstColumn = grid.atOrAfter(cards.bounds().right() + (isTight ? TIGHT_STUB : STUB) * grid.pitch());
        targets.removeIf(target -> {
            int column = grid.nearest(target.bounds().centerX());
            return column >= firstColumn && column < firstColumn + FARTHEST_STRAIGHT
                    && target.parent().equals(place) && !isRackBetween(target, cards)
                    && cards.isFreeUpTo((column + 1) * grid.pitch()) && tryRiser(cards, target, column, byTarget, false);
        });
        straight.removeIf(target -> targets.stream().anyMatch(other -> other.id().equals(target.id())));
        int start = isTight || targets.isEmpty() ? firstColumn : firstPassingColumn(cards, straight, firstColumn, targets.size());
        int column = start;
        for (Placed target : targets) {
            while (!tryRiser(cards, target, column, byTarget, column > start + 2 * byTarget.size())) {
                column++;
            }
            column++;
        }
        for (List<PortEnd> ends : direct.values()) {
            column = planDirectEnds(ends, column, start + 2 * byTarget.size() + direct.size()) + 1;
        }
    }

    /// Gives the ports that one direct cable has in a column of cards their own track, and returns it.
    private int planDirectEnds(List<PortEnd> ends, int firstColumn, int lastColumn) {
        int number = directNumber(ends.getFirst().lead);
        int firstRow = grid.atOrBefore(ends.getFirst().at.y() - 1);
        int lastRow = grid.atOrAfter(ends.getLast().at.y() + 1);
        int column = IntStream.rangeClosed(firstColumn, lastColumn).filter(each -> IntStream.rangeClosed(firstRow, lastRow)
                .allMatch(row -> grid.at(each, row).admits(TrackGrid.VERTICAL, number))).findFirst().orElse(firstColumn);
        IntStream.rangeClosed(firstRow, lastRow).forEach(row -> grid.at(column, row).users[TrackGrid.VERTICAL] = number);
        for (PortEnd port : ends) {
            Point turn = new Point(column * grid.pitch(), port.at.y());
            close(port.at, turn.x(), false);
            Door up = new Door(turn, grid.at(column, grid.atOrBefore(turn.y() - 1)), TrackGrid.VERTICAL, 0);
            Door down = new Door(turn, grid.at(column, grid.atOrAfter(turn.y() + 1)), TrackGrid.VERTICAL, 0);
            directEnds.put(port.lead.cables().getFirst(), new DirectEnd(port.at, List.of(up, down)));
        }
        return column;
    }

    private int directNumber(Lead lead) {
        return directNumbers.computeIfAbsent(lead.cables().getFirst().ends(), _ -> ++trunks);
    }

    /// A box that shows no ports, such as a collapsed rack, is entered anywhere.
    private void addDirect(LinkEnds link) {
        Cable cable = link.lead.cables().getFirst();
        DirectEnd near = directEnds.get(cable);
        DirectEnd far = link.to.box().cabling().ports().stream().map(lead -> lead.cables().getFirst())
                .filter(other -> other.ends().equals(cable.ends())).findFirst().map(directEnds::get).orElse(null);
        Map<Door, List<Point>> approach = new LinkedHashMap<>();
        for (Door door : near == null ? Door.around(link.from.bounds(), true, grid) : near.doors) {
            approach.put(door, near == null ? List.of() : List.of(near.port));
        }
        if (approach.isEmpty()) {
            return;
        }
        Trunk trunk = new Trunk(directNumber(link.lead), link.to, far == null ? Door.around(link.to.bounds(), true, grid) : far.doors,
                grid);
        List<Point> points = new ArrayList<>(add(trunk, CableLine.Kind.DIRECT, link.from.id(), link.lead, approach).points());
        if (far != null) {
            CableLine.extend(points, far.port);
        }
        lines.add(new CableLine(CableLine.Kind.DIRECT, link.from.id(), link.lead, points, Optional.empty()));
    }

    /// Risers that would run into a switch above the cards are right of the switches, if the place has room there.
    private int firstPassingColumn(CardColumn cards, List<Placed> switches, int firstColumn, int count) {
        Rect row = switches.stream().map(Placed::bounds).reduce(Rect::union).orElse(null);
        if (row == null || row.x() - grid.clearance() > (firstColumn + count - 1) * grid.pitch()) {
            return firstColumn;
        }
        int column = grid.atOrAfter(row.right() + grid.pitch());
        double end = (column + count - 1) * grid.pitch() + grid.clearance();
        Placed place = boxes.get(cards.cards().getFirst().parent());
        return (place == null || end <= place.bounds().right()) && cards.isFreeUpTo(end) ? column : firstColumn;
    }

    private boolean isRackBetween(Placed target, CardColumn cards) {
        Rect way = target.bounds().union(new Rect(target.bounds().centerX(), cards.bounds().y(), 0, 0));
        return grid.contentsOf(target.parent()).stream().anyMatch(box -> box.box().isOpenPlace() && box.bounds().overlaps(way));
    }

    private void addOpenEnd(PortEnd port) {
        if (isTight && port.lead.to().isPresent()) {
            return;
        }
        Point end = new Point(port.at.x() + OPEN_END * grid.pitch(), port.at.y());
        close(port.at, end.x() + grid.pitch() * 1.3, true);
        lines.add(new CableLine(CableLine.Kind.OPEN, port.card.id(), port.lead, List.of(port.at, end), Optional.empty()));
    }

    /// Reserves a track for the whole height of the column, so that the riser can leave at either end.
    private boolean tryRiser(CardColumn cards, Placed target, int column, Map<BoxId, List<PortEnd>> byTarget, boolean isForced) {
        int firstRow = grid.atOrBefore(cards.bounds().y());
        int lastRow = grid.atOrAfter(cards.bounds().bottom());
        int trunk = portTrunk(target).number();
        for (int row = firstRow; row <= lastRow && !isForced; row++) {
            if (!grid.at(column, row).admits(TrackGrid.VERTICAL, trunk)) {
                return false;
            }
        }
        Riser riser = new Riser(target, column, firstRow, lastRow, byTarget.getOrDefault(target.id(), List.of()), ++trunks);
        reserve(riser, riser.key);
        riser.ports.forEach(port -> close(port.at, column * grid.pitch(), false));
        return risers.add(riser);
    }

    private void reserve(Riser riser, int user) {
        for (int row = riser.firstRow; row <= riser.lastRow; row++) {
            grid.at(riser.column, row).users[TrackGrid.VERTICAL] = user;
        }
    }

    /// Keeps other lines from running along a port's cable, or through the mark of an open port.
    private void close(Point port, double right, boolean isMark) {
        double reach = grid.pitch() * 0.8;
        for (int row = grid.atOrAfter(port.y() - reach); row <= grid.atOrBefore(port.y() + reach); row++) {
            for (int column = grid.atOrAfter(port.x()); column <= grid.atOrBefore(right + grid.pitch() / 1000); column++) {
                Crossing crossing = grid.at(column, row);
                crossing.users[TrackGrid.HORIZONTAL] = TrackGrid.CLOSED;
                crossing.isCovered |= isMark;
            }
        }
    }

    private void connect(Riser riser) {
        Trunk trunk = portTrunk(riser.target);
        reserve(riser, trunk.number());
        for (int row = riser.firstRow; row <= riser.lastRow; row++) {
            if (trunk.isDrawnAt(grid.at(riser.column, row))) {
                joinAt(grid.at(riser.column, row), riser, trunk);
                return;
            }
        }
        PortEnd first = riser.ports.getFirst();
        double x = riser.column * grid.pitch();
        Point top = new Point(x, first.at.y());
        Point bottom = new Point(x, riser.ports.getLast().at.y());
        Door up = new Door(top, grid.at(riser.column, grid.atOrBefore(top.y() - 1)), TrackGrid.VERTICAL, 0);
        int belowTop = up.porch().row - riser.firstRow;
        boolean isTargetBelow = riser.target.bounds().y() > bottom.y();
        Door down =
                new Door(bottom, grid.at(riser.column, grid.atOrAfter(bottom.y() + 1)), TrackGrid.VERTICAL,
                        isTargetBelow ? 0 : WRONG_SIDE + (isTight ? 0 : belowTop));
        for (int row = up.porch().row + 1; row < down.porch().row; row++) {
            grid.at(riser.column, row).users[TrackGrid.VERTICAL] = TrackGrid.CLOSED;
        }
        Map<Door, List<Point>> approach = new LinkedHashMap<>();
        if (!isTight && belowTop > 0 && riser.target.bounds().bottom() < riser.firstRow * grid.pitch()) {
            // The risers of a rack all leave it at the top, however low their ports are.
            approach.put(new Door(top, grid.at(riser.column, riser.firstRow), TrackGrid.VERTICAL, 0), List.of(bottom));
            approach.put(new Door(top, up.porch(), TrackGrid.VERTICAL, WRONG_SIDE + belowTop), List.of(bottom));
        } else {
            approach.put(up, List.of(bottom));
        }
        approach.put(down, List.of(top));
        CableLine branch = add(trunk, CableLine.Kind.TRUNK, first.card.id(), first.lead, approach);
        lines.add(branch);
        release(riser, trunk, grid.nearest(top.y()) - 2, grid.nearest(bottom.y()) + 2);
        addCables(riser.ports, x, branch);
    }

    /// A trunk that crosses one of its own risers is joined there, from above and from below.
    private void joinAt(Crossing joint, Riser riser, Trunk trunk) {
        Point at = grid.point(joint);
        List<PortEnd> above = riser.ports.stream().filter(port -> port.at.y() < at.y()).toList();
        List<PortEnd> below = riser.ports.subList(above.size(), riser.ports.size());
        for (List<PortEnd> ports : List.of(above, below.reversed())) {
            if (!ports.isEmpty()) {
                PortEnd farthest = ports.getFirst();
                CableLine branch = trunk.join(farthest.card.id(), farthest.lead, new Point(at.x(), farthest.at.y()), joint);
                lines.add(branch);
                addCables(ports, at.x(), branch);
            }
        }
        release(riser, trunk, grid.nearest(riser.ports.getFirst().at.y()) - 2, grid.nearest(riser.ports.getLast().at.y()) + 2);
    }

    private void addCables(List<PortEnd> ports, double x, CableLine branch) {
        for (PortEnd port : ports) {
            List<Point> points = List.of(port.at, new Point(x, port.at.y()));
            lines.add(new CableLine(CableLine.Kind.CABLE, port.card.id(), port.lead, points, Optional.of(branch)));
        }
    }

    private CableLine add(Trunk trunk, CableLine.Kind kind, BoxId from, Lead lead, Map<Door, List<Point>> approach) {
        Optional<CableLine> line = trunk.add(kind, from, lead, approach, search);
        hasBlockedLine |= line.isEmpty();
        return line.orElseGet(() -> trunk.direct(kind, from, lead, approach));
    }

    /// Frees the unused part of a riser's track. Near the ports it stays reserved, so that no other trunk seems to continue the riser.
    private void release(Riser riser, Trunk trunk, int firstKept, int lastKept) {
        for (int row = riser.firstRow; row <= riser.lastRow; row++) {
            Crossing crossing = grid.at(riser.column, row);
            if (!trunk.isDrawnAt(crossing)) {
                crossing.users[TrackGrid.VERTICAL] = row >= firstKept && row <= lastKept ? trunk.number() : TrackGrid.FREE;
            }
        }
    }

    /// Each uplink and each half of a site link is a separate line. The shortest are routed first, so that the others go around them.
    private void addLinks() {
        List<LinkEnds> links = new ArrayList<>();
        Map<BoxId, Integer> arriving = new HashMap<>();
        for (Placed box : boxes.values()) {
            for (Lead lead : box.box().cabling().links()) {
                target(lead).ifPresent(target -> links.add(new LinkEnds(box, lead, target)));
            }
        }
        links.forEach(link -> arriving.merge(link.to.id(), 1, Integer::sum));
        links.sort(Comparator.comparingDouble(link -> isShared(link, arriving) ? 0 : link.length()));
        Map<BoxId, Trunk> uplinkTrunks = new HashMap<>();
        for (LinkEnds link : links) {
            if (link.lead.isDirect()) {
                addDirect(link);
                continue;
            }
            Map<Door, List<Point>> approach = new LinkedHashMap<>();
            Door.around(link.from.bounds(), true, grid).forEach(door -> approach.put(door, List.of()));
            if (approach.isEmpty()) {
                continue;
            }
            if (link.from.kind() == Kind.SITE_LINK) {
                lines.add(add(linkTrunk(link), CableLine.Kind.SITE_LINK, link.from.id(), link.lead, approach));
                continue;
            }
            Trunk own = linkTrunk(link);
            Trunk first = uplinkTrunks.computeIfAbsent(link.to.id(), _ -> own);
            // An uplink that finds no track of its own joins the first one to the same switch.
            Optional<CableLine> separate = first == own || isShared(link, arriving) ? Optional.empty()
                    : own.add(CableLine.Kind.UPLINK, link.from.id(), link.lead, approach, search);
            lines.add(separate.orElseGet(() -> add(first, CableLine.Kind.UPLINK, link.from.id(), link.lead, approach)));
        }
    }

    private static boolean isShared(LinkEnds link, Map<BoxId, Integer> arriving) {
        return arriving.getOrDefault(link.to.id(), 0) > Cabling.MOST_SEPARATE_UPLINKS;
    }

    /// An uplink from below or from the side avoids the top of its switch.
    private Trunk linkTrunk(LinkEnds link) {
        Placed target = link.to;
        boolean avoidsTop = target.kind() == Kind.SWITCH && link.from.bounds().y() > target.bounds().y();
        List<Door> doors = new ArrayList<>();
        for (Door door : Door.around(target.bounds(), target.kind() != Kind.SITE, grid)) {
            doors.add(avoidsTop && door.at().y() == target.bounds().y() ? door.withToll(3 * WRONG_SIDE) : door);
        }
        return new Trunk(++trunks, target, doors, grid);
    }
}
