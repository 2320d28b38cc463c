package org.quorate.drawing;

import java.util.Comparator;
import java.util.HashMap;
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
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;

/// Connects hosts and storage to their networks for the Network overlay. At a small zoom, the lines of a rack are bundled.
final class PortLinks {

    private final Scene scene;
    private final Directory directory;
    private final NetworkLinks networks;
    private final NetworkBuses buses;
    private final ZoomedArrangement seen;
    private final View view;
    /// The networks of each rack or site, one per lane.
    private final Map<BoxId, List<ElementId>> lanes = new HashMap<>();

    PortLinks(NetworkBuses buses, NetworkLinks networks) {
        this.scene = buses.scene();
        this.directory = buses.directory();
        this.seen = buses.seen();
        this.view = buses.view();
        this.buses = buses;
        this.networks = networks;
    }

    /// At full detail, the Corosync links and the BMC of a host have ports and lines of their own.
    Stream<Link> all() {
        return scene.arrangement().boxes().stream()
                .filter(box -> box.kind() == Kind.HOST || box.kind() == Kind.STORAGE || box.kind() == Kind.RACK && box.isClosed())
                .flatMap(box -> seen.find(box.id()).stream())
                .flatMap(box -> connected(box)
                        .filter(network -> !view.isFull() || box.kind() == Kind.STORAGE
                                || directory.ring(network).isEmpty() && !isOfController(box, network))
                        .flatMap(network -> link(box, network).stream()));
    }

    private Stream<ElementId> connected(Placed placed) {
        return placed.box().all().filter(box -> box.kind() == Kind.HOST || box.kind() == Kind.STORAGE)
                .flatMap(box -> box.id().element().stream()).flatMap(this::connected).distinct();
    }

    private Stream<ElementId> connected(ElementId id) {
        return switch (scene.topology().find(id).orElse(null)) {
            case Host host -> Stream.concat(directory.rings(id).stream().map(directory::ringNetwork),
                    Stream.concat(host.ports().stream(), host.controller().flatMap(ManagementController::port).stream())
                            .map(Port::network));
            case SharedStorage storage -> storage.ports().stream().map(Port::network);
            case null, default -> Stream.empty();
        };
    }

    private boolean isOfController(Placed box, ElementId network) {
        return scene.topology().find(box.id().element(), Host.class).flatMap(Host::controller).flatMap(ManagementController::port)
                .filter(port -> port.network().equals(network)).isPresent();
    }

    private Optional<Link> link(Placed box, ElementId network) {
        return networks.bar(box, network).or(() -> scene.arrangement().show(network)).flatMap(buses::shown).map(bar -> {
            Captions captions = new Captions(scene, directory);
            Statement statement = isOfController(box, network) ? new Statement.Controller(box.id().element().orElseThrow())
                    : new Statement.Consequence(Optional.empty());
            return new Link(box.id().part("port " + network.value()), directory.kind(network), captions.of(box) + " on " + captions.of(bar),
                    Set.of(box.id(), bar.id()), statement, route(buses.edge(bar), box, network), Link.End.JOINT, Link.End.NONE, "");
        });
    }

    private List<Point> route(Rect bar, Placed box, ElementId network) {
        List<ElementId> all = lanes.computeIfAbsent(box.parent(), _ -> seen.beside(box).stream().flatMap(this::connected).distinct()
                .sorted(Comparator.comparing(directory::kind).thenComparing(ElementId::value)).toList());
        int lane = all.indexOf(network);
        return Gutter.rackOf(box, seen).filter(rack -> !view.isFull() && bar.bottom() <= rack.bounds().y())
                .map(rack -> new Gutter(seen, view, rack, all.size()).fromHeight(bar.bottom(), lane, box))
                .orElseGet(() -> new Routes(seen).drop(bar, box, box.bounds().centerX() + lane * 7 * view.unit(), lane));
    }
}
