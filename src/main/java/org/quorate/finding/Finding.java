package org.quorate.finding;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// One finding of one rule.
///
/// @param rule     the rule's id, `FEN-03`
/// @param message  one sentence that names the objects and the fact, without the reason and the remedy (the rule's page has those)
/// @param subjects the elements it is about, the most important one first; empty: the design as a whole
/// @param because  the facts that it follows from, a short sentence each
/// @param fixes    what would remove it, the best one first
/// @param meant    what its author probably meant, where that is no remedy because it does harm as long as something else is wrong
/// @param each     whether it holds for each of the subjects by itself, so that one of them can be accepted and the others not
/// @param caseId   which of the rule's cases it is; selects items of the rule's page
/// @param target   the object and option that it concerns
/// @param parts    the findings with the same cause that it merges; empty: it is not merged
public record Finding(String rule, Severity severity, String message, List<ElementId> subjects, List<String> because,
                      List<Fix> fixes, Optional<Edit> meant, boolean each, Optional<String> caseId, FindingTarget target,
                      Set<Trait> traits, List<Finding> parts, Optional<Counterexample> counterexample) {

    public Finding(String rule, Severity severity, String message, List<ElementId> subjects, List<String> because, List<Fix> fixes) {
        this(rule, severity, message, subjects, because, fixes, Optional.empty(), false, Optional.empty(), FindingTarget.of(subjects),
                Set.of(), List.of(), Optional.empty());
    }

    public Finding {
        subjects = List.copyOf(subjects);
        because = List.copyOf(because);
        fixes = List.copyOf(fixes);
        traits = Set.copyOf(traits);
        parts = List.copyOf(parts);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public Finding with(Trait trait) {
        Set<Trait> more = new HashSet<>(traits);
        more.add(trait);
        return new Finding(rule, severity, message, subjects, because, fixes, meant, each, caseId, target, more, parts,
                counterexample);
    }

    public Finding withBecause(List<String> newBecause) {
        return new Finding(rule, severity, message, subjects, newBecause, fixes, meant, each, caseId, target, traits, parts,
                counterexample);
    }

    public Finding withMessage(String newMessage) {
        return new Finding(rule, severity, newMessage, subjects, because, fixes, meant, each, caseId, target, traits, parts,
                counterexample);
    }

    public Finding withSeverity(Severity newSeverity) {
        return new Finding(rule, newSeverity, message, subjects, because, fixes, meant, each, caseId, target, traits, parts,
                counterexample);
    }

    public Finding withParts(List<Finding> merged) {
        return new Finding(rule, severity, message, subjects, because, fixes, meant, each, caseId, target, traits, merged,
                counterexample);
    }

    public Finding with(Counterexample example) {
        return new Finding(rule, severity, message, subjects, because, fixes, meant, each, caseId, target, traits, parts,
                Optional.of(example));
    }

    /// Applies a function to each text for users.
    public Finding reworded(UnaryOperator<String> change) {
        UnaryOperator<Edit> ofEdit = edit -> new Edit(change.apply(edit.label()), edit.mergeKey(), edit.change(), edit.assumed());
        List<Fix> newFixes = fixes.stream().map(fix -> new Fix(change.apply(fix.label()), ofEdit.apply(fix.edit()), fix.choice())).toList();
        List<Finding> newParts = parts.stream().map(part -> part.reworded(change)).toList();
        return new Finding(rule, severity, change.apply(message), subjects, because.stream().map(change).toList(), newFixes,
                meant.map(ofEdit), each, caseId, target, traits, newParts, counterexample);
    }

    public Finding withoutFixes() {
        return new Finding(rule, severity, message, subjects, because, List.of(), Optional.empty(), each, caseId, target, traits, parts,
                counterexample);
    }

    /// Returns its identity. The records of two checks differ, because edits are never equal.
    public FindingId id() {
        return new FindingId(rule, caseId, subjects, target.option(), target.value(),
                counterexample.map(example -> example.risks().getFirst().failure()));
    }
}
