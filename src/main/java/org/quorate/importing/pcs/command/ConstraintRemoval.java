package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Optional;

/// Implements the commands that remove constraints, rules and members of resource sets.
final class ConstraintRemoval {

    static final List<String> RESOURCE_ATTRIBUTES = List.of("rsc", "with-rsc", "first", "then");

    private ConstraintRemoval() {
    }

    static void byId(ClusterState state, Arguments words) {
        for (String id : words.names("a constraint id")) {
            // Before pcs 0.11, each move left such a constraint, and guides remove it by its id.
            Optional<String> moved = Optional.of(id).filter(_ -> id.startsWith("cli-prefer-")).map(_ -> id.replaceFirst("cli-prefer-", ""));
            if (moved.filter(resource -> Moves.resolveNotes(state, resource)).isEmpty() || state.cib().find(id).isPresent()) {
                remove(state.cib().require(id, "a constraint or rule", "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket",
                        "rule"));
            }
        }
    }

    static void colocation(ClusterState state, Arguments words) {
        List<String> pair = List.of(words.next("a resource"), words.next("a second resource"));
        removeAll(state.cib().section("constraints").children("rsc_colocation").stream().filter(colocation -> {
            List<String> own = List.of(colocation.get("rsc"), colocation.get("with-rsc"));
            return own.equals(pair) || own.equals(pair.reversed());
        }).toList());
    }

    /// pcs removes the resources from the sets of all constraints, not only from those of ordering constraints.
    static void order(ClusterState state, Arguments words) {
        removeAll(words.names("a resource").stream().flatMap(id -> references(state, id).stream())
                .filter(element -> element.is("rsc_order", "resource_ref")).distinct().toList());
    }

    static void ticket(ClusterState state, Arguments words) {
        String ticket = words.next("a ticket");
        removeAll(references(state, words.next("a resource")).stream()
                .filter(element -> element.parent("resource_set").flatMap(Element::parent).orElse(element).has("ticket", ticket)).toList());
    }

    private static void removeAll(List<Element> matching) {
        Refusal.unless(!matching.isEmpty(), "no earlier command creates such a constraint");
        matching.forEach(ConstraintRemoval::remove);
    }

    /// Returns the constraints that name a resource, and its entries in resource sets.
    static List<Element> references(ClusterState state, String id) {
        return state.cib().section("constraints").descendants("rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket", "resource_ref")
                .stream().filter(element -> element.is("resource_ref") ? element.has("id", id)
                        : RESOURCE_ATTRIBUTES.stream().anyMatch(attribute -> element.has(attribute, id)))
                .toList();
    }

    /// Removes an element, and the resource set or constraint that it leaves empty.
    static void remove(Element element) {
        Optional<Element> parent = element.parent();
        element.remove();
        parent.filter(owner -> !owner.is("constraints") && owner.children().isEmpty()).ifPresent(ConstraintRemoval::remove);
    }

    static void onNode(ClusterState state, String node) {
        state.cib().section("constraints").children("rsc_location").stream().filter(location -> location.has("node", node))
                .forEach(Element::remove);
    }
}
