package org.quorate.layout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;

/// Moves the boxes of resources into other machines. Hosts and everything around them keep their bounds.
public final class Relocation {

    private final Arrangement before;
    private final Map<BoxId, Box> originals = new HashMap<>();
    private final Map<BoxId, BoxId> parents = new HashMap<>();
    /// The new parent of each box that moves.
    private final Map<BoxId, BoxId> moves = new LinkedHashMap<>();
    private final Map<BoxId, List<BoxId>> arrivals = new HashMap<>();
    private final Map<BoxId, Laid> refilled = new HashMap<>();

    private Relocation(Arrangement before) {
        this.before = before;
        before.containment().root().all().forEach(box -> {
            originals.put(box.id(), box);
            box.children().forEach(child -> parents.put(child.id(), box.id()));
        });
    }

    /// A box stays where it is if its new host is folded or has no room.
    ///
    /// @param wanted the new machine of each box; a group moves with its first member that is listed
    /// @param promoted the boxes of the instances that are promoted afterwards
    public static Arrangement of(Arrangement before, Map<BoxId, BoxId> wanted, Set<BoxId> promoted) {
        Relocation relocation = new Relocation(before);
        wanted.forEach(relocation::add);
        Set<BoxId> withGroups = promoted.stream().flatMap(id -> Stream.of(id, relocation.unit(id))).collect(Collectors.toSet());
        return relocation.moves.isEmpty() && withGroups.equals(before.containment().promoted()) ? before : relocation.arrange(withGroups);
    }

    private void add(BoxId box, BoxId machine) {
        BoxId unit = unit(box);
        if (!machine.equals(parents.get(unit)) && lineage(machine).noneMatch(unit::equals)) {
            moves.putIfAbsent(unit, machine);
        }
    }

    private BoxId unit(BoxId box) {
        BoxId parent = parents.getOrDefault(box, box);
        return kind(parent) == Kind.GROUP ? parent : box;
    }

    private Kind kind(BoxId id) {
        return originals.getOrDefault(id, before.containment().root()).kind();
    }

    /// A box and the boxes around it after the moves, from the inside.
    private Stream<BoxId> lineage(BoxId box) {
        return Stream.iterate(box, id -> !id.equals(BoxId.ROOT), id -> moves.getOrDefault(id, parents.getOrDefault(id, BoxId.ROOT)));
    }

    private Optional<Placed> openHost(BoxId machine) {
        return lineage(machine).filter(id -> kind(id) == Kind.HOST).findFirst().flatMap(before::find).filter(host -> !host.isClosed());
    }

    private Arrangement arrange(Set<BoxId> promoted) {
        Set<BoxId> full;
        do {
            full = refill();
        } while (moves.values().removeAll(full));
        Containment old = before.containment();
        Box root = rebuilt(old.root());
        Containment next = new Containment(root, old.standIns(), old.instances(), Set.copyOf(promoted), old.placement(), old.isExcerpt(),
                old.roles(), old.labelsPorts());
        return Packing.arrange(next, laid(root));
    }

    /// Lays out the hosts that receive boxes, and returns the machines that have no room.
    private Set<BoxId> refill() {
        arrivals.clear();
        refilled.clear();
        moves.forEach((box, machine) -> arrivals.computeIfAbsent(machine, _ -> new ArrayList<>()).add(box));
        Set<BoxId> full = new HashSet<>();
        for (BoxId machine : arrivals.keySet()) {
            Optional<Laid> host = openHost(machine).flatMap(placed -> Optional.ofNullable(refilled.get(placed.id()))
                    .or(() -> new HostRefill(placed, before.children(placed.id())).with(rebuilt(placed.box()))));
            host.ifPresentOrElse(laid -> refilled.put(laid.box().id(), laid), () -> full.add(machine));
        }
        return full;
    }

    private Box rebuilt(Box box) {
        Laid host = refilled.get(box.id());
        if (host != null) {
            return host.box();
        }
        List<Box> children = Stream.concat(box.children().stream().filter(child -> !moves.containsKey(child.id())),
                arrivals.getOrDefault(box.id(), Collections.emptyList()).stream().flatMap(id -> Stream.ofNullable(originals.get(id))))
                .map(this::rebuilt).toList();
        return box.withChildren(children);
    }

    /// Everything outside the refilled hosts keeps its place.
    private Laid laid(Box box) {
        Laid host = refilled.get(box.id());
        if (host != null) {
            return host;
        }
        Placed placed = before.find(box.id()).orElseThrow();
        Map<BoxId, Box> staying = box.children().stream().collect(Collectors.toMap(Box::id, child -> child));
        List<Laid.Child> children = before.children(box.id()).stream().flatMap(seat -> Stream.ofNullable(staying.get(seat.id()))
                .map(child -> new Laid.Child(laid(child), before.relative(seat).x(), before.relative(seat).y()))).toList();
        return new Laid(box, placed.footprint().width(), placed.bounds().height(), children, placed.compact());
    }
}
