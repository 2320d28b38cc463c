package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.ElementId;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Finds the bars that show a network or switch. A network has one bar in each site that it serves.
record NetworkBars(Arrangement arrangement) {

    /// Returns the bar of a network in a site, or else its first one.
    Optional<Placed> in(ElementId network, Optional<ElementId> site) {
        return site.flatMap(id -> arrangement.visible(BoxId.of(network, "in " + BoxId.of(id)))).or(() -> arrangement.show(network));
    }

    Stream<Placed> all(ElementId network) {
        return arrangement.boxes().stream()
                .filter(box -> box.kind() == Box.Kind.NETWORK && box.id().element().equals(Optional.of(network)));
    }

    /// Returns the box of any stop but a site link.
    Optional<Placed> of(PathTrace.Stop stop) {
        return stop.network().isPresent() ? in(stop.network().get(), stop.site()) : arrangement.show(stop.element());
    }

    /// Returns the switches of a bar's network that are in its site, or whose location is not known.
    List<Switch> switches(Placed bar, Topology topology) {
        return topology.all(Switch.class).filter(device -> bar.id().element().filter(device.networks()::contains).isPresent())
                .filter(device -> device.place().map(this::site).map(bar.parent()::equals).orElse(true)).toList();
    }

    private BoxId site(ElementId place) {
        return arrangement.show(place).map(box -> box.kind() == Box.Kind.RACK ? box.parent() : box.id()).orElse(BoxId.ROOT);
    }
}
