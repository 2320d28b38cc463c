package org.quorate.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;

/// Power, management and fencing of machines, and the connections between sites.
final class EquipmentLinks {

    /// between two links of the same sites
    private static final double PARALLEL = 18;

    private final Scene scene;
    private final ZoomedArrangement seen;
    private final Routes routes;

    EquipmentLinks(Scene scene, ZoomedArrangement seen, Routes routes) {
        this.scene = scene;
        this.seen = seen;
        this.routes = routes;
    }

    Stream<Link> sites() {
        return scene.topology().all(SiteLink.class).flatMap(link -> {
            Optional<Placed> from = seen.show(link.from());
            Optional<Placed> to = seen.show(link.to());
            if (from.isEmpty() || to.isEmpty() || link.from().equals(link.to())) {
                return Stream.empty();
            }
            String time = link.roundTrip().map(EquipmentLinks::milliseconds).orElse("");
            return Stream.of(new Link(BoxId.of(link.id()), LinkKind.SITES, "connection between sites " + link.name() + " " + time + carried(link),
                    Set.of(BoxId.of(link.id()), BoxId.of(link.from()), BoxId.of(link.to())), new Statement.Whole(link.id()), beside(routes.sites(from.get(), to.get()), lane(link)),
                    Link.End.NONE, Link.End.NONE, time));
        });
    }

    private String carried(SiteLink link) {
        List<String> names = link.networks().stream().flatMap(id -> scene.topology().find(id).stream()).map(Element::name).toList();
        return names.isEmpty() ? "" : " only for " + String.join(", ", names);
    }

    /// How many earlier links join the same sites.
    private long lane(SiteLink link) {
        return scene.topology().all(SiteLink.class).takeWhile(other -> !other.equals(link))
                .filter(other -> List.of(other.from(), other.to()).containsAll(List.of(link.from(), link.to()))).count();
    }

    /// Shifts a route into a parallel lane. Its ends stay on the edges of the sites.
    private static List<Point> beside(List<Point> route, long lane) {
        List<Point> shifted = new ArrayList<>(route);
        for (int i = 1; i < route.size(); i++) {
            double offset = lane * (i == 1 || i == route.size() - 1 ? PARALLEL : -PARALLEL / 3);
            boolean isLevel = route.get(i - 1).y() == route.get(i).y();
            for (int end = i - 1; end <= i; end++) {
                Point point = shifted.get(end);
                shifted.set(end, isLevel ? new Point(point.x(), point.y() + offset) : new Point(point.x() + offset, point.y()));
            }
        }
        return shifted;
    }

    /// From each storage to its mirrors, and to the machine that serves it.
    Stream<Link> storage(View view) {
        PathLegs legs = new PathLegs(seen, view, _ -> List.of());
        return scene.topology().all(SharedStorage.class).flatMap(storage -> Stream.concat(
                storage.luns().stream().flatMap(lun -> lun.mirrors().stream()).distinct().flatMap(id -> scene.topology().find(id).stream())
                        .flatMap(mirror -> storageLink(storage, "is mirrored on", mirror, legs)),
                scene.topology().find(storage.place(), Machine.class).stream()
                        .flatMap(machine -> storageLink(storage, "is served by", machine, legs))));
    }

    private Stream<Link> storageLink(SharedStorage storage, String verb, Element other, PathLegs legs) {
        return seen.show(storage.id()).flatMap(from -> seen.show(other.id()).filter(to -> !to.equals(from))
                .map(to -> new Link(BoxId.of(storage.id(), "with " + other.id()), LinkKind.STORAGE,
                        storage.name() + " " + verb + " " + other.name(), Set.of(from.id(), to.id()),
                        new Statement.Consequence(Optional.empty()), legs.between(from.bounds(), routes.outer(to).bounds()),
                        Link.End.SQUARE, Link.End.SQUARE, ""))).stream();
    }

    private static String milliseconds(double time) {
        return (time == Math.rint(time) ? Long.toString((long) time) : Double.toString(time)) + " ms";
    }

    private Stream<Placed> hosts() {
        return scene.arrangement().boxes().stream().filter(placed -> placed.kind() == Kind.HOST && !placed.isClosed())
                .flatMap(placed -> seen.find(placed.id()).stream()).filter(placed -> placed.kind() == Kind.HOST);
    }

    Stream<Link> management() {
        return hosts().flatMap(placed -> scene.topology().find(placed.id().element(), Host.class).flatMap(Host::controller)
                .flatMap(ManagementController::port).map(Port::network).flatMap(seen::show).stream()
                .map(bar -> new Link(placed.id().part("management"), LinkKind.MANAGEMENT, "BMC", Set.of(placed.id(), bar.id()),
                        new Statement.Controller(placed.id().element().orElseThrow()),
                        routes.down(placed, placed.bounds().x() + Ports.controllerX(placed.bounds().width()), bar.bounds(), 2),
                        Link.End.NONE, Link.End.NONE, "")));
    }
}
