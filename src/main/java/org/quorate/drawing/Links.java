package org.quorate.drawing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;

/// Which links a view shows.
final class Links {

    private final Scene scene;
    private final Directory directory;
    private final FenceLinks fencing;
    private final NetworkLinks networks;

    Links(Scene scene, Directory directory, TextMeasure measure) {
        this.scene = scene;
        this.directory = directory;
        fencing = new FenceLinks(scene, directory, measure);
        networks = new NetworkLinks(directory, scene.arrangement());
    }

    /// Links that are found together, and only where one of their kinds is wanted.
    private record Family(Set<LinkKind> kinds, Supplier<Stream<Link>> links) {
    }

    /// Of the wanted kinds those of what is selected strong, all others faint; where no kind is wanted, all links of what is selected.
    List<Link> of(View view, LinkSet wanted) {
        List<Link> links = new ArrayList<>();
        if (view.level() == Level.MAP) {
            return links;
        }
        ZoomedArrangement seen = scene.seen(view);
        Routes routes = new Routes(seen);
        EquipmentLinks equipment = new EquipmentLinks(scene, directory, seen, routes);
        boolean overlay = !wanted.kinds().isEmpty();
        Set<BoxId> selected = selected(wanted);
        if (wanted.kinds().contains(LinkKind.FENCING) && !selected.isEmpty()) {
            selected.addAll(fencing.targets(selected));
        }
        if (view.level().compareTo(Level.OVERVIEW) >= 0) {
            networks.drops(!view.isFull(), seen, routes).forEach(link -> links.add(link.withFaint(overlay && !isOf(link, selected))));
        }
        equipment.sites().forEach(links::add);
        boolean all = view.level().compareTo(Level.OVERVIEW) >= 0;
        List<Family> families = List.of(new Family(Set.of(LinkKind.POWER_A, LinkKind.POWER_B), () -> new PowerLinks(scene, directory, seen, routes, view).all()),
                new Family(Set.of(LinkKind.MANAGEMENT), equipment::management), new Family(Set.of(LinkKind.FENCING), () -> fencing.links(view, selected, overlay).stream()),
                new Family(Set.of(LinkKind.ORDER, LinkKind.COLOCATION, LinkKind.APART, LinkKind.LOCATION), () -> new ConstraintLinks(scene, directory, seen, routes).all()));
        families.stream().filter(family -> overlay ? family.kinds.stream().anyMatch(wanted.kinds()::contains) : !selected.isEmpty())
                .flatMap(family -> family.links.get()).filter(link -> link.route().size() > 1)
                .filter(link -> overlay ? wanted.kinds().contains(link.kind()) && (all || isOf(link, selected)) : isOf(link, selected))
                .forEach(link -> links.add(link.withFaint(!isOf(link, selected))));
        return new Detours(seen, view).round(links).stream().map(link -> LinkCourse.of(link.id(), scene.design().diagram()).placed(link, view)).toList();
    }

    private static boolean isOf(Link link, Set<BoxId> selected) {
        return link.ends().stream().anyMatch(selected::contains);
    }

    /// The chips of machines that an overlay or the selection shows.
    Stream<Group> chips(View view, LinkSet wanted, List<Link> drawn) {
        if (wanted.kinds().contains(LinkKind.FENCING)) {
            return fencing.chips(view, Optional.empty());
        }
        Set<BoxId> ends = drawn.stream().filter(link -> link.kind() == LinkKind.FENCING).flatMap(link -> link.ends().stream()).collect(Collectors.toSet());
        return ends.isEmpty() ? Stream.empty() : fencing.chips(view, Optional.of(ends));
    }

    private Set<BoxId> selected(LinkSet wanted) {
        Set<BoxId> boxes = new HashSet<>();
        wanted.of().forEach(id -> {
            boxes.add(BoxId.of(id));
            scene.arrangement().show(id).map(Placed::id).ifPresent(boxes::add);
        });
        return boxes;
    }
}
