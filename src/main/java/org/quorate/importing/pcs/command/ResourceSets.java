package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Implements `constraint colocation set`, `order set` and `ticket set`.
final class ResourceSets {

    private static final int RESOURCES_IN_ID = 3;

    private ResourceSets() {
    }

    static void create(ClusterState state, String kind, Arguments words) {
        Element constraint = state.cib().section("constraints").add("rsc_" + kind);
        do {
            readSet(state, constraint.add("resource_set"), words.until("set", "setoptions"));
        } while (words.take("set"));
        words.take("setoptions");
        Map<String, String> options = PcsOptions.checked(kind + "-set", words.attributes());
        List<String> members = members(constraint);
        String initials = members.stream().limit(RESOURCES_IN_ID).map(id -> id.charAt(0) + id.substring(id.length() - 1))
                .collect(Collectors.joining());
        state.cib().identify(constraint, Arguments.extract(options, "id"), kind + "_set_" + initials);
        switch (kind) {
            case "colocation" -> constraint.set(options).set("score", Constraints.score(options.getOrDefault("score", "INFINITY")));
            case "order" -> {
                options.computeIfPresent("kind", (_, value) -> Arguments.capitalized(value));
                Relations.checkOrderOptions(options);
                Constraints.checkOrderWithinGroup(state, words.isPrinted() ? List.of() : members);
                constraint.set(options);
            }
            default -> {
                Refusal.unless(!constraint.set(options).has("ticket", ""), "pcs expects ticket=NAME after setoptions");
                Relations.normalizeLossPolicy(constraint);
            }
        }
        Constraints.refuseDuplicate(constraint, words,
                other -> List.of(other.get("ticket"), other.children().stream().map(ResourceSets::members).toList()));
    }

    /// pcs accepts resources and options in any order.
    private static void readSet(ClusterState state, Element set, Arguments words) {
        while (words.hasMore()) {
            set.set(PcsOptions.checked("set", words.attributes()));
            if (words.hasMore()) {
                set.add("resource_ref").set("id", Constraints.resource(state, words.next("a resource"), words));
            }
        }
        Refusal.unless(!set.children().isEmpty(), "a resource set needs at least one resource");
        set.set("role", Constraints.role(set.get("role")));
    }

    private static List<String> members(Element element) {
        return element.descendants("resource_ref").stream().map(Element::id).toList();
    }
}
