package org.quorate.rules;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;

/// Tells which findings the rules cannot report for a design, even if their cause is present.
final class MaskedFindings {

    private final Rules rules;
    private final Facts facts;

    MaskedFindings(Rules rules, Facts facts) {
        this.rules = rules;
        this.facts = facts;
    }

    /// @param later   a finding of a changed design
    /// @param present the open and accepted findings of this design
    boolean contains(Finding later, List<Finding> present) {
        return rules.isSuppressed(later, present) || concernsUnfencedNode(later) || concernsStoppedResources(later)
                || concernsRefusedOptions(later);
    }

    /// Rules ask how a node is fenced only if it can be fenced.
    private boolean concernsUnfencedNode(Finding later) {
        return later.has(Trait.FENCING_METHOD) && FencingMatrix.of(facts).byDevice()
                .anyMatch(row -> !row.verdict().isPossible() && later.subjects().contains(row.node().element()));
    }

    /// Rules cannot compare Corosync's options while it refuses one of the values.
    private boolean concernsRefusedOptions(Finding later) {
        boolean readsCorosync =
                rules.check(later.rule()).filter(rule -> rule.declaration().inputs.equals(RequiredInputs.COROSYNC)).isPresent();
        return readsCorosync && !facts.corosyncUnread().isEmpty();
    }

    /// The scheduler names only the first reason why a resource does not start.
    private boolean concernsStoppedResources(Finding later) {
        if (rules.check(later.rule()).filter(rule -> rule.declaration().coverage == Coverage.PLACEMENT).isEmpty()) {
            return false;
        }
        Set<String> stopped = Placement.estimate(facts.withoutStatus()).idle().stream().map(Idle::resource).collect(Collectors.toSet());
        List<Resource> resources = later.subjects().stream().flatMap(this::placedBy).toList();
        return !resources.isEmpty() && resources.stream().allMatch(resource -> hasStoppedMember(resource, stopped));
    }

    /// Returns the subject if it is a resource, and its resources if it is a location constraint.
    private Stream<Resource> placedBy(ElementId subject) {
        List<String> names = facts.topology().find(subject, LocationConstraint.class).map(LocationConstraint::resources).orElse(List.of());
        return Stream.concat(facts.topology().find(subject, Resource.class).stream(),
                names.stream().flatMap(name -> facts.resources().find(name).stream()));
    }

    private boolean hasStoppedMember(Resource resource, Set<String> stopped) {
        return stopped.contains(resource.name()) || facts.resources().primitives(resource).map(Resource::name).anyMatch(stopped::contains);
    }
}
