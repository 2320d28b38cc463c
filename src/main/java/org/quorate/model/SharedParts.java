package org.quorate.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Follows references (`id-ref`) to attribute sets, pairs, rules, operations and resource sets.
///
/// Source: lib/common/xml.c (`expand_idref`)
final class SharedParts {

    /// The references that one reference may lead to. Rules that refer to each other can otherwise grow exponentially.
    static final int MOST_FOLLOWED = 200;

    /// Pacemaker reads these only from a primitive's own XML.
    ///
    /// Source: lib/pengine/unpack.c (`expand_remote_meta`); crm_simulate
    private static final Set<String> NEVER_SHARED = Set.of("remote-node", "remote-addr", "remote-port", "remote-connect-timeout");

    private record Key(Class<?> type, String id) {
    }

    private final Map<Key, Object> parts = new HashMap<>();

    SharedParts(Topology topology) {
        Components.contains(List.of(topology.cluster(), topology.all(ClusterElement.class).toList()), part -> {
            InnerIds.id(part).ifPresent(id -> parts.putIfAbsent(new Key(part.getClass(), id), part));
            return false;
        });
    }

    /// Whether an object contains a reference. This is asked after every edit, so it uses no reflection.
    static boolean refers(Element element) {
        return switch (element) {
            case Primitive primitive when primitive.operationSet().reference().isPresent() -> true;
            case Template template when template.operationSet().reference().isPresent() -> true;
            case LocationConstraint location when location.rules().stream().anyMatch(SharedParts::refers) -> true;
            case Constraint constraint -> constraint.resourceSets().stream().anyMatch(set -> set.reference().isPresent());
            default -> Resolution.allSets(element).anyMatch(SharedParts::refers);
        };
    }

    static boolean refers(List<NvSet> sets) {
        for (NvSet set : sets) {
            if (set.reference().isPresent() || set.rule().filter(SharedParts::refers).isPresent()) {
                return true;
            }
            for (Nv pair : set.pairs()) {
                if (pair.value() instanceof Value.Shared) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean refers(CibRule rule) {
        return rule.withNested().anyMatch(each -> each.reference().isPresent());
    }

    /// Returns a copy of what a reference stands for. Other parts stay, as do references to nothing and those that lead too far.
    Object followed(Object part) {
        Walk walk = new Walk();
        Object meant = walk.follow(part);
        return walk.isTooLong() || meant.equals(part) ? part : copy(meant);
    }

    boolean leadsTooFar(Object part) {
        Walk walk = new Walk();
        walk.follow(part);
        return walk.isTooLong();
    }

    /// Returns a part as another object gets it. It has no CIB ids, so an export gives it new ones.
    static <T> T copy(T part) {
        return Components.replaced(Resolution.withoutIds(part), inner -> inner instanceof NvSet set
                ? set.withPairs(set.pairs().stream().filter(pair -> !NEVER_SHARED.contains(pair.name())).toList())
                : inner);
    }

    private final class Walk {

        private final Set<Key> enclosing = new HashSet<>();
        private int followed;

        boolean isTooLong() {
            return followed > MOST_FOLLOWED;
        }

        /// A reference that closes a loop stays a reference.
        Object follow(Object part) {
            Key key = InnerIds.reference(part).map(id -> new Key(part.getClass(), id)).orElse(null);
            Object target = key == null ? null : parts.get(key);
            if (key == null || target == null || isTooLong() || !enclosing.add(key)) {
                return part;
            }
            followed++;
            Object meant = Components.replaced(target, this::follow);
            enclosing.remove(key);
            if (part instanceof Nv pair && meant instanceof Nv other) {
                String name = pair.name().isEmpty() ? other.name() : pair.name();
                return NEVER_SHARED.contains(name) ? pair : new Nv(name, other.value(), Optional.empty());
            }
            return meant;
        }
    }
}
