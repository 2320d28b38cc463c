package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Applies the fix of a finding. The findings about an object in the chain of causes come first.
///
/// @param includesChoices false: only the fixes that need no decision, of errors and of findings about the chain
public record FixFinding(boolean includesChoices) implements Cure {

    private static final int MOST_FIXES = 6;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        Set<ElementId> involved = involved(trouble);
        Predicate<Finding> isRelated = finding -> !Collections.disjoint(finding.subjects(), involved);
        Severity mildest = includesChoices ? Severity.WARNING : Severity.ERROR;
        List<Finding> findings =
                trouble.unchanged().findings().stream().filter(isRelated.or(each -> each.severity().compareTo(mildest) <= 0))
                        .sorted(Comparator.comparing(finding -> !isRelated.test(finding))).toList();
        List<Candidate> candidates = new ArrayList<>();
        for (Finding finding : findings) {
            if (candidates.size() == MOST_FIXES || finding.fixes().stream().noneMatch(this::isOffered)) {
                continue;
            }
            // An earlier change may have removed the finding. Its fix would then add the same thing again.
            for (Finding open : trouble.current(finding).stream().toList()) {
                open.fixes().stream().filter(this::isOffered).flatMap(fix -> candidate(trouble, open, fix).stream())
                        .limit(MOST_FIXES - candidates.size()).forEachOrdered(candidates::add);
            }
        }
        return candidates;
    }

    private boolean isOffered(Fix fix) {
        return includesChoices || !fix.choice();
    }

    private static Set<ElementId> involved(Trouble trouble) {
        Stream<ElementId> links = trouble.cause().links().stream().flatMap(link -> link.element().stream());
        Stream<ElementId> members = trouble.resources().stream().flatMap(trouble.facts().resources()::primitives).map(Element::id);
        return Stream.concat(links, members).collect(Collectors.toSet());
    }

    /// Marks a choice as assumed, because the owner has not made it.
    public static Edit edit(Finding finding, Fix fix, Topology topology) {
        List<String> subjects = finding.subjects().stream().flatMap(id -> topology.find(id).stream()).map(Element::name).toList();
        List<Assumed> choice = fix.choice() ? List.of(new Assumed("choice for " + finding.rule(), fix.label(), subjects)) : List.of();
        return Edit.of(fix.label(), fix.edit()::apply).assuming(fix.edit().assumed()).assuming(choice);
    }

    /// A later choice that changes the hardware assumes that the drawing is wrong, which only the owner knows.
    static Optional<Candidate> candidate(Trouble trouble, Finding finding, Fix fix) {
        Topology before = trouble.topology();
        Topology after = fix.edit().apply(trouble.design()).topology();
        boolean changesHardware = !after.all(PhysicalElement.class).toList().equals(before.all(PhysicalElement.class).toList());
        if (after.equals(before) || (changesHardware && !fix.equals(finding.fixes().getFirst()))) {
            return Optional.empty();
        }
        return Optional.of(new Candidate(edit(finding, fix, before), finding.subjects().stream().findFirst(),
                changesHardware ? Candidate.Effort.RECABLING : Candidate.Effort.CONFIGURATION));
    }
}
