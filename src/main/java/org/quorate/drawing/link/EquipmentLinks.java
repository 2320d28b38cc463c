package org.quorate.drawing.link;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.model.Element;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;

/// Connects storage to its mirrors and to the machine that serves it.
final class EquipmentLinks {

    private final Scene scene;
    private final ZoomedArrangement seen;
    private final Routes routes;

    EquipmentLinks(Scene scene, ZoomedArrangement seen, Routes routes) {
        this.scene = scene;
        this.seen = seen;
        this.routes = routes;
    }

    /// From each storage to its mirrors, and to the machine that serves it.
    Stream<Link> storage(View view) {
        PathLegs legs = new PathLegs(seen, view);
        return scene.topology().all(SharedStorage.class).flatMap(storage -> Stream.concat(
                storage.luns().stream().flatMap(lun -> lun.mirrors().stream()).distinct().flatMap(id -> scene.topology().find(id).stream())
                        .flatMap(mirror -> storageLink(storage, "is mirrored on", mirror, legs)),
                PlaceTree.of(scene.topology()).machine(storage).stream()
                        .flatMap(machine -> storageLink(storage, "is served by", machine, legs))));
    }

    private Stream<Link> storageLink(SharedStorage storage, String verb, Element other, PathLegs legs) {
        return seen.show(storage.id()).flatMap(from -> seen.show(other.id()).filter(to -> !to.equals(from))
                .map(to -> new Link(BoxId.of(storage.id(), "with " + other.id()), LinkKind.STORAGE,
                        storage.name() + " " + verb + " " + other.name(), Set.of(from.id(), to.id()),
                        new Statement.Consequence(Optional.empty()), legs.between(from.bounds(), routes.outer(to).bounds()),
                        Link.End.SQUARE, Link.End.SQUARE, ""))).stream();
    }
}
