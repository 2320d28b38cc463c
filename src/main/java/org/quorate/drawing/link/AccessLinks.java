package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.Captions;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;
import org.quorate.model.VirtualMachine;

/// Connects the quorum device, and storage without network ports, to the machines that use them: one line per site, rack or host.
record AccessLinks(Scene scene, Directory directory, ZoomedArrangement seen, View view) {

    /// Between a box and a line that passes it, in pixels.
    private static final double GAP = 6;

    Stream<Link> all() {
        Detours detours = new Detours(seen, view);
        return Stream.concat(
                scene.topology().all(QuorumDevice.class).flatMap(device -> links(device.id(), LinkKind.QUORUM_DEVICE,
                        scene.facts().nodes().of(Node.Kind.CLUSTER).map(directory::box), detours)),
                scene.topology().all(SharedStorage.class).filter(storage -> storage.ports().isEmpty())
                        .flatMap(storage -> links(storage.id(), LinkKind.STORAGE, users(storage), detours)));
    }

    private Stream<ElementId> users(SharedStorage storage) {
        return Stream.concat(
                scene.topology().all(VirtualMachine.class).filter(vm -> vm.storage().contains(storage.id())).map(VirtualMachine::id),
                storage.luns().stream().flatMap(
                        lun -> lun.users().isEmpty() ? scene.facts().nodes().all().stream().map(directory::box) : lun.users().stream()));
    }

    private Stream<Link> links(ElementId element, LinkKind kind, Stream<ElementId> users, Detours detours) {
        Captions captions = new Captions(scene, directory);
        return seen.show(element).stream().flatMap(source -> {
            List<BoxId> around = lineage(source).map(Placed::id).toList();
            List<Placed> targets = users.flatMap(user -> scene.arrangement().show(user).stream())
                    .filter(user -> lineage(user).noneMatch(box -> box.kind() == Kind.TRAY))
                    .flatMap(user -> lineage(user).map(Placed::id).takeWhile(id -> !around.contains(id)).reduce((_, outer) -> outer)
                            .stream())
                    .distinct().filter(id -> kind == LinkKind.STORAGE || !hasSiteLink(id, around))
                    .flatMap(id -> seen.find(id).stream()).toList();
            return targets.stream()
                    .map(target -> new Link(BoxId.of(element, "to " + target.id()), kind,
                            captions.of(target) + " uses " + captions.of(source),
                            Set.of(source.id(), target.id()), new Statement.Consequence(Optional.empty()),
                            plainRoute(source, target, kind, around).or(() -> detours.arrow(source, target, Optional.empty(), List.of()))
                                    .orElseGet(() -> new Routes(seen).beside(source, target, 0)),
                            Link.End.JOINT, Link.End.JOINT, ""));
        });
    }

    /// Whether a site link already shows the way to a site from one of some places.
    private boolean hasSiteLink(BoxId site, List<BoxId> places) {
        return scene.topology().all(SiteLink.class).map(link -> List.of(BoxId.of(link.from()), BoxId.of(link.to())))
                .anyMatch(ends -> ends.contains(site) && ends.stream().anyMatch(places::contains));
    }

    /// A box and the boxes around it, from the inside.
    private Stream<Placed> lineage(Placed box) {
        return Stream.iterate(box, each -> each.kind() != Kind.ROOT, each -> scene.arrangement().find(each.parent()).orElseThrow());
    }

    /// The first free route: up from the source's top, up from its side, or below both boxes and those between them.
    private Optional<List<Point>> plainRoute(Placed source, Placed target, LinkKind kind, List<BoxId> around) {
        Rect from = source.bounds();
        Rect to = target.bounds();
        Rect both = from.union(to);
        double gap = GAP * view.unit() * (kind == LinkKind.STORAGE ? 1 : 2);
        double side = Math.max(from.right(), to.x()) + 2 * gap;
        double below = seen.beside(target).stream().map(Placed::bounds).filter(both::overlaps).mapToDouble(Rect::bottom)
                .reduce(both.bottom(), Math::max) + gap;
        Point foot = new Point(to.centerX() + gap, to.bottom());
        List<List<Point>> routes = new ArrayList<>();
        // The route up from the top would cross the heading of the source's own site.
        if (from.y() > to.bottom() && source.parent().equals(target.parent()) && to.contains(from.centerX(), to.y())) {
            routes.add(List.of(new Point(from.centerX(), from.y()), new Point(from.centerX(), to.bottom())));
        }
        if (from.y() > to.bottom() && side < to.right()) {
            routes.add(List.of(new Point(from.right(), from.centerY()), new Point(side, from.centerY()), new Point(side, to.bottom())));
        }
        routes.add(List.of(new Point(from.centerX(), from.bottom()), new Point(from.centerX(), below), new Point(foot.x(), below), foot));
        return routes.stream().filter(route -> LineParts.parts(route).noneMatch(part -> seen.in(part).stream().anyMatch(
                box -> box.bounds().overlaps(part)
                        && (box.equals(source) || !around.contains(box.id()) && box.kind() != Kind.FENCE_STRIP))))
                .findFirst();
    }
}
