package org.quorate.drawing;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;
import org.quorate.model.SiteLink;

/// Power, management and fencing of machines, and the connections between sites.
final class EquipmentLinks {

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
            return Stream.of(new Link(BoxId.of(link.id()), LinkKind.SITES, "connection between sites " + link.name() + " " + time,
                    Set.of(BoxId.of(link.id()), BoxId.of(link.from()), BoxId.of(link.to())), new Statement.Whole(link.id()), routes.sites(from.get(), to.get()),
                    Link.End.NONE, Link.End.NONE, time));
        });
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
