package org.quorate.importing.pcs.command;

import java.util.Optional;
import org.quorate.finding.Severity;

/// Implements `resource move`, `ban` and `clear`, which manage the `cli-prefer` and `cli-ban` constraints.
///
/// Source: ClusterLabs/pacemaker 2.1.5 tools/crm_resource_ban.c
final class Moves {

    private final ClusterState state;
    private final String resource;
    private final Optional<String> node;
    private final boolean expires;
    private final boolean legacyFlag;
    private final boolean promoted;
    private final Optional<Element> known;

    private Moves(ClusterState state, Arguments words) {
        this.state = state;
        resource = words.next("a resource");
        boolean lifetimeFirst = words.take("lifetime=.+");
        node = words.nextIf(Arguments.NAME);
        expires = lifetimeFirst || words.take("lifetime=.+");
        legacyFlag = words.flag("--master");
        promoted = words.flag("--promoted") || legacyFlag;
        known = state.reference(resource);
        Refusal.unless(!promoted || known.map(Clones::isPromotable).orElse(true), "%s is not a promotable clone", resource);
    }

    /// Since pcs 0.11, `move` removes its constraint again.
    static void move(ClusterState state, Arguments words) {
        Moves move = new Moves(state, words);
        if (words.isOffline() || move.expires || move.legacyFlag || state.uses(ClusterState.Release.PCS_0_9)) {
            move.prefer();
            return;
        }
        move.checkMovable();
        boolean removesConstraint = words.flag("--autodelete") || state.uses(ClusterState.Release.PCS_0_12);
        if (!words.flag("--strict") && !removesConstraint) {
            state.notes().addUntilResolved(move.topic(), Severity.WARNING, ("This move is read as pcs 0.11 runs it, without a lasting "
                    + "constraint. Earlier releases leave a constraint until 'pcs resource clear %s'.").formatted(move.resource));
        }
        move.removeConstraints();
    }

    static void moveWithConstraint(ClusterState state, Arguments words) {
        new Moves(state, words).prefer();
    }

    static void ban(ClusterState state, Arguments words) {
        Moves ban = new Moves(state, words);
        if (ban.isDetermined()) {
            ban.constrain(ban.banId(ban.node.orElseThrow()), "-INFINITY");
        }
    }

    static void clear(ClusterState state, Arguments words) {
        Moves clear = new Moves(state, words);
        // Constraints with a lifetime are never imported, so --expired has nothing to remove.
        if (!words.flag("--expired")) {
            clear.removeConstraints();
            state.notes().resolve(clear.topic());
            if (clear.node.isEmpty()) {
                resolveNotes(state, clear.resource);
            }
        }
    }

    /// Removes the notes on all moves of a resource, and returns whether there were any.
    static boolean resolveNotes(ClusterState state, String resource) {
        return state.notes().resolveAll("move %s ".formatted(resource));
    }

    private void checkMovable() {
        known.flatMap(Clones::multiInstanceParent).filter(parent -> parent.is("clone")).ifPresent(clone -> {
            throw new Refusal("%s is in the clone %s and cannot be moved by itself", resource, clone.id());
        });
    }

    private void prefer() {
        checkMovable();
        if (known.filter(each -> each.is("clone", "bundle") && !Clones.isPromotable(each)).isPresent()) {
            state.notes().warn("pcs 0.11.5 refuses to move a bundle or a clone that is not promotable. It is read as later releases do.");
        }
        if (isDetermined()) {
            state.cib().find(banId(node.orElseThrow()), "rsc_location").ifPresent(Element::remove);
            constrain("cli-prefer-" + resource, "INFINITY");
        }
    }

    private boolean isDetermined() {
        if (node.isEmpty() || expires) {
            state.notes().addUntilResolved(topic(), Severity.ERROR, expires ? "its constraint depends on the time at which it was run"
                    : "its constraint depends on the node where the resource was running");
        }
        return node.isPresent() && !expires;
    }

    private void constrain(String id, String score) {
        Cib cib = state.cib();
        cib.find(id, "rsc_location").orElseGet(() -> cib.identify(cib.section("constraints").add("rsc_location"), Cib.sanitized(id)))
                .set("rsc", resource).set("role", promoted ? "Promoted" : "Started").set("node", node.orElseThrow()).set("score", score);
    }

    private void removeConstraints() {
        for (Element location : state.cib().section("constraints").children("rsc_location")) {
            if (clearedWith(location).filter(constrained -> node.map(constrained::equals).orElse(true)).isPresent()) {
                location.remove();
            }
        }
    }

    /// Returns the node for which crm_resource deletes a constraint. A move that was edited into another rule has none.
    private Optional<String> clearedWith(Element location) {
        if (location.id().startsWith(banId(""))) {
            // The ban of a resource named "a-on-b" has the same prefix as a ban of "a".
            return Optional.of(location.id().substring(banId("").length()))
                    .filter(named -> location.has("node", named) || location.has("rsc", resource));
        }
        if (!location.has("id", "cli-prefer-" + resource)) {
            return Optional.empty();
        }
        return Optional.of(location.get("node")).filter(name -> !name.isEmpty()).or(() -> location.find("id", "cli-prefer-rule-" + resource)
                .flatMap(rule -> rule.find("attribute", "#uname")).map(expression -> expression.get("value")));
    }

    private String banId(String banned) {
        return "cli-ban-%s-on-%s".formatted(resource, banned);
    }

    private String topic() {
        return "move %s %s".formatted(resource, node.orElse(""));
    }
}
