package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.drawing.scene.Captions;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableStates;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.cables.CableLine;

/// Which links a view shows.
public final class Links {

    /// Cables, which an overlay shows at every zoom.
    private static final Set<LinkKind> CABLES =
            Stream.of(Overlay.POWER, Overlay.NETWORK).flatMap(overlay -> overlay.kinds().stream()).collect(Collectors.toUnmodifiableSet());

    private final Scene scene;
    private final Directory directory;
    private final CableStates states;
    private final FenceLinks fencing;
    private volatile @Nullable CableLinks cables;
    private final LocationPins pins;
    private final FeedChips feeds;

    public Links(Scene scene, Directory directory, TextMeasure measure, CableStates states) {
        this.states = states;
        this.scene = scene;
        this.directory = directory;
        fencing = new FenceLinks(scene, directory, measure);
        pins = new LocationPins(scene, directory, measure);
        feeds = new FeedChips(scene, directory, measure);
    }

    /// Links that are found together, and only where one of their kinds is wanted.
    private record Family(Set<LinkKind> kinds, Supplier<Stream<Link>> links) {
    }

    /// Network cables are always drawn. Of the wanted kinds those of what is selected strong, all others faint; where no kind is wanted, all links of what is selected.
    /// Cables and fencing lines are all strong until one of their ends is selected.
    public List<Link> of(View view, LinkSet wanted) {
        List<Link> links = new ArrayList<>();
        ZoomedArrangement seen = scene.seen(view);
        Routes routes = new Routes(seen);
        EquipmentLinks equipment = new EquipmentLinks(scene, seen, routes);
        boolean overlay = !wanted.kinds().isEmpty();
        Set<BoxId> selected = selected(wanted);
        if (wanted.kinds().contains(LinkKind.FENCING) && !selected.isEmpty()) {
            selected.addAll(fencing.targets(selected));
        }
        PowerLinks power = new PowerLinks(scene, directory, view);
        List<Family> families = List.of(new Family(Overlay.POWER.kinds(), () -> power.of(box -> overlay || selected.contains(box))),
                new Family(Overlay.NETWORK.kinds(), () -> !overlay ? Stream.empty() : new AccessLinks(scene, directory, seen, view).all()),
                new Family(Set.of(LinkKind.STORAGE), () -> equipment.storage(view)),
                new Family(Set.of(LinkKind.FENCING), () -> overlay ? fencing.links(view, selected).stream() : Stream.empty()),
                new Family(Set.of(LinkKind.ORDER, LinkKind.COLOCATION, LinkKind.APART, LinkKind.LOCATION), () -> new ConstraintLinks(scene, directory, seen, routes).all()));
        families.stream().filter(_ -> seen.detail().names(Box.Kind.HOST)).filter(family -> overlay ? family.kinds.stream().anyMatch(wanted.kinds()::contains) : !selected.isEmpty())
                .flatMap(family -> family.links.get()).filter(link -> link.route().size() > 1)
                .filter(link -> overlay ? wanted.kinds().contains(link.kind()) && (isShownForAll(link.kind(), seen.detail()) || isOf(link, selected)) : isOf(link, selected))
                .forEach(link -> links.add(link.withFaint(!isOf(link, selected))));
        if (!overlay && seen.detail().names(Box.Kind.HOST)) {
            // A fence device that is shown has its lines; from afar, only those of the selection.
            fencing.links(view, selected).stream().filter(link -> link.route().size() > 1 && (view.isFull() || isOf(link, selected)))
                    .forEach(link -> links.add(link.withFaint(!isOf(link, selected))));
        }
        Predicate<Link> isCable = link -> (CABLES.contains(link.kind()) || link.kind() == LinkKind.FENCING)
                && wanted.kinds().contains(link.kind());
        if (links.stream().filter(isCable).flatMap(link -> link.ends().stream()).filter(selected::contains).noneMatch(this::isElement)) {
            links.replaceAll(link -> isCable.test(link) ? link.withFaint(false) : link);
        }
        List<Link> all = new ArrayList<>();
        CableLinks network = cables(seen);
        network.all().forEach(link -> all.add(overlay && !wanted.kinds().contains(link.kind()) && !link.isFault()
                ? link.withFaint(true) : link));
        all.addAll(network.traces(overlay && !wanted.kinds().contains(LinkKind.CABLE) ? Set.of() : selected));
        new Detours(seen, view).round(links).forEach(link -> all.add(LinkCourse.of(link.id(), scene.design().diagram()).placed(link, view)));
        if (!wanted.paths().isEmpty()) {
            all.replaceAll(link -> link.withFaint(true));
        }
        return all;
    }

    public CableLinks cables(ZoomedArrangement seen) {
        List<CableLine> lines = seen.cables();
        CableLinks known = cables;
        if (known == null || known.lines() != lines) {
            known = new CableLinks(scene.topology(), directory, lines, states);
            cables = known;
        }
        return known;
    }

    private static boolean isShownForAll(LinkKind kind, Detail detail) {
        return CABLES.contains(kind) || (kind == LinkKind.LOCATION ? detail.names(Box.Kind.VM) : !detail.isOverview());
    }

    /// The pointer is over some site or rack most of the time, so these dim no cables.
    private boolean isElement(BoxId box) {
        return scene.arrangement().find(box).filter(placed -> Captions.layer(placed.kind()) == Group.Layer.ELEMENTS).isPresent();
    }

    private static boolean isOf(Link link, Set<BoxId> selected) {
        return link.ends().stream().anyMatch(selected::contains);
    }

    /// The chips of machines that an overlay or the selection shows, or the pins of resources.
    public Stream<Group> chips(View view, LinkSet wanted, List<Link> drawn) {
        if (!scene.seen(view).detail().names(Box.Kind.HOST)) {
            return Stream.empty();
        }
        if (wanted.kinds().contains(LinkKind.FENCING)) {
            return fencing.chips(view, Optional.empty());
        }
        if (wanted.kinds().contains(LinkKind.LOCATION)) {
            return pins.draw(view);
        }
        if (wanted.kinds().contains(LinkKind.POWER_A)) {
            return feeds.draw(view, drawn);
        }
        Set<BoxId> ends = drawn.stream().filter(link -> link.kind() == LinkKind.FENCING).flatMap(link -> link.ends().stream()).collect(Collectors.toSet());
        return ends.isEmpty() ? Stream.empty() : fencing.chips(view, Optional.of(ends));
    }

    private Set<BoxId> selected(LinkSet wanted) {
        Set<BoxId> boxes = new HashSet<>();
        wanted.of().forEach(id -> {
            boxes.add(BoxId.of(id));
            scene.arrangement().instances(id).forEach(instance -> scene.arrangement().visible(instance).map(Placed::id).ifPresent(boxes::add));
        });
        return boxes;
    }
}
