package org.quorate.importing.crmsh;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.importing.draft.Part;

/// Creates, replaces, deletes and renames objects, with the effects that crmsh has on other objects. A rejected edit changes nothing.
///
/// Source: crmsh 4.4.1, `CibFactory` in cibconfig.py
record ObjectEdits(CrmObjects objects) {

    private static final List<String> CREATION_ORDER = List.of("node", "template", "primitive", "bundle", "group", "master", "clone");

    /// Members come before their containers, and resources before all that refers to them.
    static final Comparator<CrmObject> IN_CREATION_ORDER =
            Comparator.comparingInt(
                    object -> CREATION_ORDER.contains(object.kind()) ? CREATION_ORDER.indexOf(object.kind()) : CREATION_ORDER.size());

    List<String> nodeNames() {
        return objects.in("nodes").stream().map(CrmObject::id).toList();
    }

    /// Adds an object. Nodes, properties and defaults that exist are extended.
    void create(CrmObject object) {
        objects.locate(object);
        Optional<CrmObject> existing = objects.holderOfId(object);
        if (existing.isPresent()) {
            extend(existing.get(), object);
            return;
        }
        checkMembers(object);
        resolveReferences(object);
        objects.put(object);
        // the constraints of a resource move to its new container
        object.members().forEach(member -> constraintsOf(member).forEach(each -> references(each).replace(member, object.id())));
        if (!object.members().isEmpty()) {
            constraintsOf(object.id()).stream().filter(each -> references(each).isPointless()).forEach(this::remove);
        }
    }

    private void extend(CrmObject existing, CrmObject addition) {
        if (existing.isNode()) {
            existing.element().set("id", existing.element().get("id").or(() -> addition.element().get("id")));
            for (Part set : addition.element().children()) {
                CrmObject.children(existing.element(), set.name()).stream().findFirst()
                        .ifPresentOrElse(first -> AttributeSets.merge(set, first), () -> existing.element().add(set));
            }
        } else if (existing.isOptions() && existing.section().equals(addition.section())) {
            AttributeSets.merge(addition.element(), existing.element());
        } else {
            throw idInUse(addition.id());
        }
    }

    static RejectedStatementException idInUse(String id) {
        return new RejectedStatementException(
                "The ID %s is already in use. Use another ID, or delete the existing object first.".formatted(id));
    }

    /// Puts an object in the place of the one with its ID, or creates it.
    void replace(CrmObject object) {
        Optional<CrmObject> existing = objects.holderOfId(object);
        if (existing.isEmpty()) {
            create(object);
            return;
        }
        if (!existing.get().section().equals(object.section())) {
            throw idInUse(object.id());
        }
        checkMembers(object);
        objects.parent(existing.get()).ifPresent(parent -> checkKind(parent, object));
        resolveReferences(object);
        objects.put(object);
    }

    private void checkMembers(CrmObject container) {
        Set<String> seen = new HashSet<>();
        for (String id : container.members()) {
            if (id.equals(container.id())) {
                throw new RejectedStatementException("%s is a member of itself.".formatted(id));
            }
            CrmObject member = objects.find("resources", id).orElseThrow(() -> new RejectedStatementException(
                    "%s has the member %s, but no %s has that name. Define the member first.".formatted(container.id(), id,
                            takesGroups(container) ? "primitive or group" : "primitive")));
            checkKind(container, member);
            Optional<String> owner = objects.parent(member).map(CrmObject::id).filter(parent -> !parent.equals(container.id()));
            if (owner.isPresent() || !seen.add(id)) {
                throw new RejectedStatementException(
                        "%s is already a member of %s. A resource can be listed only once.".formatted(id, owner.orElse(container.id())));
            }
        }
    }

    private static void checkKind(CrmObject container, CrmObject member) {
        if (!member.is("primitive") && !(takesGroups(container) && member.is("group"))) {
            throw new RejectedStatementException("%s cannot contain the %s %s. Use a primitive%s.".formatted(container.id(), member.kind(),
                    member.id(), takesGroups(container) ? " or a group" : ""));
        }
    }

    private static boolean takesGroups(CrmObject container) {
        return container.is("clone") || container.is("master");
    }

    /// `$id-ref` may name an object, and then means its first element of the same kind.
    private void resolveReferences(CrmObject object) {
        CrmObject.descendants(object.element()).forEach(reference -> reference.get("id-ref").flatMap(objects::find).ifPresent(owner -> {
            CrmObject.descendants(owner.element()).filter(each -> each.name().equals(reference.name())).findFirst().ifPresent(target -> {
                String id = target.get("id").orElse(owner.id() + "-" + target.name());
                target.set("id", id);
                reference.set("id-ref", id);
            });
        }));
    }

    /// Deletes objects, the primitives of a template, containers that become empty, and constraints and tags that become pointless.
    void delete(List<CrmObject> named) {
        List<CrmObject> doomed = new ArrayList<>();
        for (CrmObject object : named) {
            if (object.is("template")) {
                doomed.addAll(usersOf(object));
            }
            doomed.add(object);
        }
        doomed.stream().sorted(IN_CREATION_ORDER).toList().reversed().forEach(this::deleteWithEmptyParent);
    }

    private List<CrmObject> usersOf(CrmObject template) {
        return objects.in("resources").stream().filter(each -> CrmObject.has(each.element(), "template", template.id())).toList();
    }

    private void deleteWithEmptyParent(CrmObject object) {
        objects.parent(object).filter(parent -> parent.members().size() == 1).ifPresent(this::deleteWithEmptyParent);
        remove(object);
    }

    private void remove(CrmObject object) {
        if (objects.find(object.section(), object.id()).isEmpty()) {
            return;
        }
        objects.remove(object);
        if (object.isNode()) {
            return;
        }
        for (CrmObject tag : tagsOf(object.id())) {
            tag.element().children().stream().filter(each -> CrmObject.has(each, "id", object.id())).forEach(tag.element()::remove);
            if (tag.element().children().isEmpty()) {
                remove(tag);
            }
        }
        if (object.isResource()) {
            constraintsOf(object.id()).forEach(constraint -> removeReference(constraint, object));
        }
    }

    /// A simple constraint of a container moves to its first member.
    private void removeReference(CrmObject constraint, CrmObject resource) {
        ConstraintReferences references = references(constraint);
        if (!references.hasSets() && !resource.members().isEmpty()) {
            references.replace(resource.id(), resource.members().getFirst());
            return;
        }
        references.remove(resource.id());
        if (references.isPointless()) {
            remove(constraint);
        }
    }

    /// crmsh changes the ID in constraints, but not in fencing levels, tags or the users of a template.
    void rename(CrmObject object, String id) {
        String old = object.id();
        if (object.isNode() || object.is(CrmObject.TOPOLOGY)) {
            throw new RejectedStatementException("crmsh cannot rename %s.".formatted(old));
        }
        if (objects.find(Words.validId(id)).filter(holder -> !holder.isNode()).isPresent()) {
            throw idInUse(id);
        }
        if (!tagsOf(old).isEmpty() || !usersOf(object).isEmpty()) {
            throw new RejectedStatementException(
                    "crmsh cannot rename %s while a tag or a primitive refers to it. Delete that object first.".formatted(old));
        }
        if (object.isResource()) {
            constraintsOf(old).forEach(constraint -> references(constraint).replace(old, id));
        }
        objects.rename(object, id);
    }

    /// Removes everything but the nodes.
    void erase() {
        objects.all().stream().filter(object -> !object.isNode()).sorted(IN_CREATION_ORDER).toList().reversed().forEach(objects::remove);
    }

    private List<CrmObject> tagsOf(String id) {
        return objects.in("tags").stream().filter(tag -> tag.element().children().stream().anyMatch(each -> CrmObject.has(each, "id", id)))
                .toList();
    }

    private List<CrmObject> constraintsOf(String resource) {
        return objects.in("constraints").stream().filter(constraint -> references(constraint).names(resource)).toList();
    }

    private static ConstraintReferences references(CrmObject constraint) {
        return new ConstraintReferences(constraint.element());
    }
}
