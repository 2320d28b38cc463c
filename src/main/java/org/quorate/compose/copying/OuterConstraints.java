package org.quorate.compose.copying;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Subjects;
import org.quorate.model.CibRule;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Selectors;

/// Handles the constraints that apply to an original, but are not copied with it. A pattern is extended to the copy. The others concern
/// further resources, so only the user knows whether the copy needs them; they are named.
final class OuterConstraints {

    private OuterConstraints() {
    }

    /// @param copies the id of each copy, by that of its original
    static Edit added(Edit paste, Design before, Map<ElementId, ElementId> copies) {
        List<Constraint> outer = before.topology().all(Constraint.class).filter(each -> !copies.containsKey(each.id())).toList();
        if (outer.isEmpty() || before.topology().all(Resource.class).noneMatch(each -> copies.containsKey(each.id()))) {
            return paste;
        }
        Edit pasted = paste.precomputed(before);
        Facts facts = Facts.of(pasted.apply(before).topology());
        List<Constraint> extended = new ArrayList<>();
        List<Assumed> assumed = new ArrayList<>();
        for (Constraint stored : outer) {
            Constraint resolved = facts.topology().find(stored.id(), Constraint.class).orElse(stored);
            Constraint wider = withCopies(resolved, facts, copies);
            if (!wider.equals(resolved) && stored instanceof LocationConstraint own && wider instanceof LocationConstraint location) {
                extended.add(own.withSubject(location.subject()));
                assumed.add(Assumed.notice("Extended to the copy", stored.name()));
            }
            if (missesCopy(wider, facts, copies)) {
                assumed.add(Assumed.notice("Not applied to the copy", stored.name()));
            }
        }
        return pasted.then(Edit.put(paste.label(), extended).assuming(assumed));
    }

    /// An added name has no submatches, so a pattern whose rules read them stays as it is.
    private static Constraint withCopies(Constraint constraint, Facts facts, Map<ElementId, ElementId> copies) {
        if (!(constraint instanceof LocationConstraint location && location.subject() instanceof LocationConstraint.Pattern(String old))
                || location.rules().stream().flatMap(CibRule::attributes).anyMatch(attribute -> attribute.contains("%"))) {
            return constraint;
        }
        String pattern = old;
        for (Resource original : facts.resources().topLevel().filter(each -> copies.containsKey(each.id())).toList()) {
            String copy = facts.topology().find(copies.getOrDefault(original.id(), original.id())).orElse(original).name();
            pattern = Selectors.withCopy(pattern, original.name(), copy);
        }
        return location.withSubject(new LocationConstraint.Pattern(pattern));
    }

    private static boolean missesCopy(Constraint constraint, Facts facts, Map<ElementId, ElementId> copies) {
        Set<ElementId> subjects = Subjects.of(constraint, facts.resources()).stream().map(Primitive::id).collect(Collectors.toSet());
        return subjects.stream().filter(copies::containsKey).map(copies::get).anyMatch(copy -> !subjects.contains(copy));
    }
}
