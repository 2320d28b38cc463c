package org.quorate.importing.crmsh;

import java.util.List;
import org.quorate.importing.draft.Part;

/// Edits the sets of name-value pairs of one element.
///
/// @param name of the sets, such as `meta_attributes`
record AttributeSets(Part owner, String name) {

    static AttributeSets meta(CrmObject resource) {
        return new AttributeSets(resource.element(), "meta_attributes");
    }

    static AttributeSets instance(CrmObject object) {
        return new AttributeSets(object.element(), "instance_attributes");
    }

    /// Copies the pairs and rules of a set into another; a pair replaces the value of one with its name.
    static void merge(Part from, Part into) {
        for (Part child : from.children()) {
            List<Part> same = child.get("name").map(option -> pairs(into, option)).orElse(List.of());
            if (same.isEmpty()) {
                into.add(child);
            } else {
                same.getFirst().set("value", child.get("value")).changedAt(child.line());
            }
        }
    }

    private static List<Part> pairs(Part set, String option) {
        return CrmObject.children(set, "nvpair").stream().filter(pair -> CrmObject.has(pair, "name", option)).toList();
    }

    private List<Part> sets() {
        return CrmObject.children(owner, name);
    }

    List<Part> pairs(String option) {
        return sets().stream().flatMap(set -> pairs(set, option).stream()).toList();
    }

    boolean has(String option) {
        return !pairs(option).isEmpty();
    }

    /// Changes the option wherever it is set, or else adds it to a set that always applies.
    void set(String option, String value) {
        if (has(option)) {
            pairs(option).forEach(pair -> pair.set("value", value));
        } else {
            sets().stream().filter(set -> set.get("id-ref").isEmpty() && CrmObject.children(set, "rule").isEmpty()).findFirst()
                    .orElseGet(() -> owner.add(name)).pair(option, value);
        }
    }

    /// Removes the option, and a set that has nothing else.
    void remove(String option) {
        for (Part set : sets()) {
            List<Part> pairs = pairs(set, option);
            pairs.forEach(set::remove);
            if (!pairs.isEmpty() && set.children().isEmpty() && set.get("id").isEmpty()) {
                owner.remove(set);
            }
        }
    }
}
