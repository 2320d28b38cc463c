package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Implements the commands for ACL roles, permissions, users and groups. A subject is a user or a group.
final class Acls {

    private Acls() {
    }

    static void createRole(ClusterState state, Arguments words) {
        Element role = state.cib().identify(state.configure("acls").add("acl_role"), words.next("a role id"));
        words.nextIf("(?s)description=.+").ifPresent(pair -> role.set("description", pair.substring(pair.indexOf('=') + 1)));
        appendPermissions(state, role, words);
    }

    /// pcs creates the role if it does not exist.
    static void addPermissions(ClusterState state, Arguments words) {
        String id = words.next("a role");
        Refusal.unless(words.hasMore(), "pcs expects a permission after the role");
        appendPermissions(state,
                state.cib().find(id, "acl_role").orElseGet(() -> state.cib().identify(state.configure("acls").add("acl_role"), id)), words);
    }

    private static void appendPermissions(ClusterState state, Element role, Arguments words) {
        while (words.hasMore()) {
            String kind = words.nextIf("(?i)read|write|deny").orElseThrow(() -> new Refusal("pcs expects read, write or deny"))
                    .toLowerCase(Locale.ROOT);
            boolean byId = words.nextIf("(?i)xpath|id").orElseThrow(() -> new Refusal("pcs expects xpath or id")).equalsIgnoreCase("id");
            String scope = words.next(byId ? "an id" : "an XPath expression");
            Refusal.unless(!byId || !state.cib().wasDeleted(scope), "an earlier command deleted %s", scope);
            if (byId && state.cib().find(scope).isEmpty()) {
                state.notes().warn(ClusterState.undefinedReference(scope));
            }
            state.cib().identifyInternally(role.add("acl_permission"), "", role.id() + "-" + kind).set("kind", kind)
                    .set(byId ? "reference" : "xpath", scope);
        }
    }

    static void removePermission(ClusterState state, Arguments words) {
        state.cib().require(words.next("a permission id"), "a permission", "acl_permission").remove();
    }

    static List<Element> permissionsOn(ClusterState state, String id) {
        return state.cib().section("acls").descendants("acl_permission").stream().filter(permission -> permission.has("reference", id))
                .toList();
    }

    static void removeRole(ClusterState state, Arguments words) {
        Element role = role(state, words.next("a role"));
        boolean autodelete = words.flag("--autodelete");
        state.cib().section("acls").descendants("role").stream().filter(assigned -> assigned.has("id", role.id()))
                .forEach(assigned -> withdraw(assigned, autodelete));
        role.remove();
    }

    /// @param kind `acl_target` or `acl_group`
    static void createSubject(ClusterState state, String kind, Arguments words) {
        String id = words.next("a name");
        Refusal.unless(findSubject(state, id, kind).isEmpty(), "an earlier command has created %s", id);
        Element subject = state.configure("acls").add(kind);
        // The name of a user is not an XML id.
        Element named = kind.equals("acl_group") ? state.cib().identify(subject, id) : subject.set("id", id);
        words.all(Arguments.NAME).forEach(role -> grant(state, role, named));
    }

    static void removeSubject(ClusterState state, String kind, Arguments words) {
        subject(state, words.next("a name"), kind).remove();
    }

    static void assign(ClusterState state, Arguments words) {
        grant(state, words.next("a role"), namedSubject(state, "to", words));
    }

    static void unassign(ClusterState state, Arguments words) {
        String role = words.next("a role");
        Element subject = namedSubject(state, "from", words);
        withdraw(subject.find("id", role).orElseThrow(() -> new Refusal("%s does not have the role %s", subject.id(), role)),
                words.flag("--autodelete"));
    }

    private static void grant(ClusterState state, String role, Element subject) {
        Refusal.unless(subject.find("id", role).isEmpty(), "%s already has the role %s", subject.id(), role);
        subject.add("role").set("id", role(state, role).id());
    }

    private static void withdraw(Element assignment, boolean autodelete) {
        Element subject = assignment.parent().orElseThrow();
        assignment.remove();
        if (autodelete && subject.children().isEmpty()) {
            subject.remove();
        }
    }

    private static Element role(ClusterState state, String id) {
        return state.cib().require(id, "a role", "acl_role");
    }

    /// Consumes `[to|from] [user|group] NAME`.
    private static Element namedSubject(ClusterState state, String preposition, Arguments words) {
        if (words.peek(2).size() == 2) {
            words.take(preposition);
        }
        Optional<String> kind = words.peek(2).size() == 2 ? words.nextIf("user|group") : Optional.empty();
        String id = words.next("a user or group");
        return kind.map(word -> subject(state, id, word.equals("user") ? "acl_target" : "acl_group"))
                .or(() -> findSubject(state, id, "acl_target")).orElseGet(() -> subject(state, id, "acl_group"));
    }

    private static Element subject(ClusterState state, String id, String kind) {
        return findSubject(state, id, kind).orElseThrow(() -> new Refusal("no earlier command creates %s", id));
    }

    private static Optional<Element> findSubject(ClusterState state, String id, String kind) {
        return state.cib().section("acls").children(kind).stream().filter(subject -> subject.has("id", id)).findFirst();
    }
}
