package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Implements the colocation, ordering and ticket constraints that have no resource sets.
final class Relations {

    private static final String ACTION = "start|stop|promote|demote";

    private Relations() {
    }

    static void colocation(ClusterState state, Arguments words) {
        String role = roleBeforeResource(words);
        String dependent = Constraints.resource(state, words.next("a resource"), words);
        // pcs 0.9 does not require the keyword.
        words.take("with");
        String primaryRole = roleBeforeResource(words);
        String primary = Constraints.resource(state, words.next("a second resource"), words);
        String score = words.nextIf(Arguments.NAME).map(Constraints::score).orElse("INFINITY");
        Map<String, String> options = PcsOptions.checked("colocation", words.attributes());
        Element colocation = state.cib().identify(state.cib().section("constraints").add("rsc_colocation"),
                Arguments.extract(options, "id"), "colocation-%s-%s-%s".formatted(dependent, primary, score));
        colocation.set("rsc", dependent).set("with-rsc", primary).set("score", score);
        if (!role.isEmpty() || !primaryRole.isEmpty()) {
            colocation.set("rsc-role", orStarted(role)).set("with-rsc-role", orStarted(primaryRole));
        }
        Constraints.score(colocation.set(options).get("score"));
        Constraints.refuseDuplicate(colocation, words, other -> List.of(other.get("rsc"), other.get("with-rsc"),
                Cib.currentRole(orStarted(other.get("rsc-role"))), Cib.currentRole(orStarted(other.get("with-rsc-role")))));
    }

    /// A word such as `master` is a role only if a resource follows it.
    private static String roleBeforeResource(Arguments words) {
        List<String> next = words.peek(2);
        boolean resourceFollows = next.size() == 2 && next.getLast().matches(Arguments.NAME)
                && !next.getLast().matches("with|" + Constraints.SCORE);
        return resourceFollows ? Constraints.role(words.nextIf(Constraints.ROLE).orElse("")) : "";
    }

    private static String orStarted(String role) {
        return role.isEmpty() ? "Started" : role;
    }

    static void order(ClusterState state, Arguments words) {
        Optional<String> firstAction = words.nextIf(ACTION);
        String first = Constraints.resource(state, words.next("a resource"), words);
        words.expect("then");
        Optional<String> thenAction = words.nextIf(ACTION);
        String then = Constraints.resource(state, words.next("a second resource"), words);
        Map<String, String> options = words.attributes();
        while (words.peek(1).stream().anyMatch(word -> word.matches("(?:non)?symmetrical"))) {
            options.put("symmetrical", Boolean.toString(words.next("an option").equals("symmetrical")));
            options.putAll(words.attributes());
        }
        checkOrderOptions(PcsOptions.checked("order", options));
        String strength = options.entrySet().stream().filter(option -> option.getKey().matches("kind|score")).map(Map.Entry::getValue)
                .findFirst().orElse("mandatory");
        Element order = state.cib().identify(state.cib().section("constraints").add("rsc_order"), Arguments.extract(options, "id"),
                "order-%s-%s-%s".formatted(first, then, strength));
        order.set("first", first).set("then", then).set(options);
        // pcs writes both actions. A printed command omits them if the constraint has none.
        boolean omitted = words.isPrinted() && firstAction.isEmpty();
        order.set("first-action", firstAction.orElse(omitted ? "" : "start"))
                .set("then-action", thenAction.orElse(omitted ? "" : "start"));
        Constraints.checkOrderWithinGroup(state, words.isPrinted() ? List.of() : List.of(first, then));
        Constraints.refuseDuplicate(order, words,
                other -> Stream.of("first", "then", "first-action", "then-action").map(other::get).toList());
    }

    static void checkOrderOptions(Map<String, String> options) {
        Refusal.unless(options.getOrDefault("kind", "Mandatory").matches("Mandatory|Optional|Serialize"),
                "kind must be Mandatory, Optional or Serialize");
        Refusal.unless(options.getOrDefault("symmetrical", "true").matches("true|false"), "symmetrical must be true or false");
    }

    static void ticket(ClusterState state, Arguments words) {
        String name = words.next("a ticket");
        String role = roleBeforeResource(words);
        String resource = Constraints.resource(state, words.next("a resource"), words);
        Map<String, String> options = words.options("ticket");
        Element ticket = state.cib().identify(state.cib().section("constraints").add("rsc_ticket"), Arguments.extract(options, "id"),
                "ticket-%s-%s%s".formatted(name, resource, role.isEmpty() ? "" : "-" + role));
        ticket.set("ticket", name).set("rsc", resource).set("rsc-role", role).set(options);
        normalizeLossPolicy(ticket);
        Constraints.refuseDuplicate(ticket, words,
                other -> List.of(other.get("ticket"), other.get("rsc"), Cib.currentRole(other.get("rsc-role"))));
    }

    static void normalizeLossPolicy(Element ticket) {
        String policy = ticket.get("loss-policy").toLowerCase(Locale.ROOT);
        Refusal.unless(policy.matches("|stop|demote|fence|freeze"), "loss-policy must be stop, demote, fence or freeze");
        ticket.set("loss-policy", policy);
    }
}
