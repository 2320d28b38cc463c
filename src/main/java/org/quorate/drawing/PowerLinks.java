package org.quorate.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;

/// Power: from each supply of a machine to what feeds it. A supply with a machine below it takes the gutter of the rack, in a lane of its
/// own.
///
/// @param seen where everything stands in the view
record PowerLinks(Scene scene, Directory directory, ZoomedArrangement seen, Routes routes, View view) {

    private static final double LANE = 7;
    /// between the lanes and what they lead to: room for the number of an outlet
    private static final double OUTLET = 22;

    /// @param number of the supply in its machine
    private record Wire(Host host, Placed machine, int number, Placed source) {
    }

    Stream<Link> all() {
        Map<BoxId, List<Wire>> racks = new LinkedHashMap<>();
        List<Link> links = new ArrayList<>();
        for (Placed base : scene.arrangement().boxes()) {
            if (base.kind() == Kind.HOST && !base.isClosed()) {
                seen.find(base.id()).filter(machine -> machine.kind() == Kind.HOST).ifPresent(machine -> wires(machine).forEach(wire -> {
                    if (takesGutter(wire)) {
                        racks.computeIfAbsent(machine.parent(), _ -> new ArrayList<>()).add(wire);
                    } else {
                        links.add(link(wire, routes.down(machine, supplyX(wire), wire.source.bounds(), wire.number)));
                    }
                }));
            }
        }
        racks.forEach((rack, wires) -> {
            double left = seen.find(rack).orElseThrow().bounds().x() + 6 * view.unit();
            for (int i = 0; i < wires.size(); i++) {
                double right = wires.get(i).machine.bounds().x() - (view.isFull() ? OUTLET : 6) * view.unit();
                double pitch = Math.min(LANE * view.unit(), (right - left) / Math.max(1, wires.size() - 1));
                links.add(link(wires.get(i), lane(wires.get(i), right - (wires.size() - 1 - i) * pitch)));
            }
        });
        return links.stream();
    }

    /// The same for a small zoom: the supplies on a PDU of their rack share one lane.
    Stream<Link> bundled() {
        return scene.arrangement().boxes().stream().filter(base -> base.kind() == Kind.HOST).flatMap(base -> seen.find(base.id()).stream())
                .flatMap(this::wires).map(wire -> link(wire, inGutter(wire)
                        .orElseGet(() -> routes.down(wire.machine, supplyX(wire), wire.source.bounds(), wire.number))));
    }

    /// If the PDUs of a rack have no room, their lanes begin at its foot.
    private Optional<List<Point>> inGutter(Wire wire) {
        List<BoxId> pdus = scene.arrangement().children(wire.machine.parent()).stream().filter(child -> child.kind() == Kind.PDU)
                .map(Placed::id).toList();
        int lane = wire.host.supplies().get(wire.number).source().map(BoxId::of).map(pdus::indexOf).orElse(-1);
        return Gutter.rackOf(wire.machine, seen).filter(_ -> lane >= 0).map(rack -> {
            Gutter gutter = new Gutter(seen, view, rack, pdus.size());
            return wire.source.kind() == Kind.PDU ? gutter.fromPdu(wire.source.bounds(), lane, wire.machine)
                    : gutter.fromHeight(rack.bounds().bottom(), lane, wire.machine);
        });
    }

    static BoxId id(Placed machine, int supply) {
        return machine.id().part("power " + (supply + 1));
    }

    private Stream<Wire> wires(Placed machine) {
        Host host = scene.topology().find(machine.id().element(), Host.class).orElse(null);
        if (host == null) {
            return Stream.empty();
        }
        List<Wire> wires = new ArrayList<>();
        for (int i = 0; i < host.supplies().size(); i++) {
            int number = i;
            host.supplies().get(i).source().flatMap(seen::show).filter(source -> !source.id().equals(machine.id()))
                    .ifPresent(source -> wires.add(new Wire(host, machine, number, source)));
        }
        return wires.stream();
    }

    /// Whether a machine or another unit stands between the supply and its source in the same rack.
    private boolean takesGutter(Wire wire) {
        boolean sameRack = wire.source.parent().equals(wire.machine.parent())
                && seen.find(wire.machine.parent()).filter(rack -> rack.kind() == Kind.RACK).isPresent();
        double x = supplyX(wire);
        Rect box = wire.machine.bounds();
        return sameRack && wire.source.bounds().y() > box.bottom()
                && seen.beside(wire.machine).stream().filter(other -> other.kind() == Kind.HOST || other.kind() == Kind.PDU)
                        .map(Placed::bounds).anyMatch(other -> other.y() >= box.bottom() && other.bottom() <= wire.source.bounds().y()
                                && other.x() <= x && x <= other.right());
    }

    private double supplyX(Wire wire) {
        return wire.machine.bounds().x() + (view.isFull() ? Ports.supplyX(wire.number) : (16 + 19 * wire.number) * view.unit());
    }

    private List<Point> lane(Wire wire, double lane) {
        Rect source = wire.source.bounds();
        Rect box = wire.machine.bounds();
        double gap = seen.beside(wire.machine).stream().map(Placed::bounds)
                .filter(other -> other.y() >= box.bottom() && other.x() < box.right() && other.right() > box.x())
                .mapToDouble(other -> other.y() - box.bottom()).min().orElse(0);
        // outside of the frame of a selected machine, as far as the gap below it allows
        double below =
                box.bottom() + Math.min((8 + 4 * wire.number) * view.unit(), gap * (wire.number + 2) / (wire.host.supplies().size() + 2));
        List<Point> route =
                new ArrayList<>(List.of(new Point(supplyX(wire), box.bottom()), new Point(supplyX(wire), below), new Point(lane, below)));
        double end = Math.floor(source.centerY());
        Rect direct = new Rect(lane, end, source.x() - lane - 1, 0);
        if (seen.beside(wire.source).stream().map(Placed::bounds).noneMatch(direct::overlaps)) {
            route.addAll(List.of(new Point(lane, end), new Point(source.x(), end)));
        } else {
            // units share a row: below those that stand before it
            double under = source.bottom() + 3 * view.unit();
            route.addAll(List.of(new Point(lane, under), new Point(source.centerX(), under), new Point(source.centerX(), source.bottom())));
        }
        return route;
    }

    private Link link(Wire wire, List<Point> route) {
        PowerSupply supply = wire.host.supplies().get(wire.number);
        return new Link(id(wire.machine, wire.number),
                Directory.color(directory.feed(supply.source())) == Token.POWER_A ? LinkKind.POWER_A : LinkKind.POWER_B,
                "power supply " + (wire.number + 1) + " of " + wire.host.name(), Set.of(wire.machine.id(), wire.source.id()),
                new Statement.Supply(wire.host.id(), wire.number), route,
                Link.End.NONE, Link.End.NONE,
                supply.outlet().orElse(""));
    }
}
