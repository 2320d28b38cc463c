package org.quorate.drawing.link;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Scene;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Chooses the instances of clones and bundles at which the line of a constraint ends.
final class LinkEnds {

    private final Scene scene;
    private final Arrangement arrangement;

    /// The instances that a constraint refers to.
    enum Role {
        ANY, PROMOTED, UNPROMOTED;

        static Role named(Optional<String> role) {
            return switch (role.orElse("").toLowerCase(java.util.Locale.ROOT)) {
                case "promoted", "master" -> PROMOTED;
                case "unpromoted", "slave" -> UNPROMOTED;
                default -> ANY;
            };
        }

        static Role acting(String action) {
            return action.equals("promote") || action.equals("demote") ? PROMOTED : ANY;
        }
    }

    record Pair(Placed from, Placed to) {
    }

    LinkEnds(Scene scene) {
        this.scene = scene;
        this.arrangement = scene.arrangement();
    }

    /// The boxes of a resource's running instances in a role; if there are none, of all its instances.
    List<Placed> instances(String resource, Role role) {
        List<BoxId> all = scene.facts().resources().find(resource).map(found -> arrangement.instances(found.id())).orElse(List.of());
        List<Placed> running = visible(all.stream().filter(id -> role == Role.ANY || arrangement.isPromoted(id) == (role == Role.PROMOTED)))
                .filter(placed -> node(placed).kind() != Kind.TRAY).toList();
        return running.isEmpty() ? visible(all.stream()).toList() : running;
    }

    /// Two instances on one node; else the first source and the target nearest to it.
    Optional<Pair> pair(List<Placed> sources, List<Placed> targets) {
        Map<BoxId, Placed> byNode = new HashMap<>();
        targets.forEach(target -> byNode.putIfAbsent(node(target).id(), target));
        return sources.stream().flatMap(from -> Stream.ofNullable(byNode.get(node(from).id())).map(to -> new Pair(from, to))).findFirst()
                .or(() -> sources.stream().findFirst().flatMap(from -> targets.stream()
                        .min(Comparator.comparingDouble(to -> distance(from.bounds(), to.bounds()))).map(to -> new Pair(from, to))));
    }

    private Stream<Placed> visible(Stream<BoxId> instances) {
        return instances.flatMap(id -> arrangement.visible(id).stream());
    }

    /// The box of the node that runs an instance. A collapsed node is that box itself.
    private Placed node(Placed placed) {
        boolean isInstance = placed.kind() == Kind.SERVICE || placed.kind() == Kind.GROUP || placed.kind() == Kind.VM && !placed.isClosed();
        Placed parent = isInstance ? arrangement.find(placed.parent()).orElse(placed) : placed;
        return parent.kind() == Kind.GROUP ? node(parent) : parent;
    }

    private static double distance(Rect one, Rect other) {
        return Math.abs(one.centerX() - other.centerX()) + Math.abs(one.centerY() - other.centerY());
    }
}
