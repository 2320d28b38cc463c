package org.quorate.simulate.prevention;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;

/// Tries the fixes of the design's findings that change only the configuration.
record FixFinding(CheckedDesign unchanged) implements GoalCountermeasure {

    private static final int MOST_FIXES = 8;

    @Override
    public String kind() {
        return "the fix of a finding";
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble, CauseChain cause) {
        Set<ElementId> involved = involved(trouble.facts(), cause);
        return unchanged.findings().stream().sorted(Comparator.comparing(finding -> Collections.disjoint(finding.subjects(), involved)))
                .flatMap(finding -> finding.fixes().stream()).map(Fix::edit)
                .filter(fix -> onlyConfigures(trouble.design(), fix.apply(trouble.design())))
                .limit(MOST_FIXES).map(fix -> new Candidate(fix, Optional.empty(), Candidate.Effort.CONFIGURATION)).toList();
    }

    private static Set<ElementId> involved(Facts facts, CauseChain cause) {
        List<ElementId> links = cause.links().stream().flatMap(link -> link.element().stream()).toList();
        Stream<ElementId> members = links.stream().flatMap(id -> facts.topology().find(id, Resource.class).stream())
                .flatMap(facts.resources()::primitives).map(Element::id);
        return Stream.concat(links.stream(), members).collect(Collectors.toSet());
    }

    /// Relaxing a goal or deleting a resource does not meet the goal. Hardware is left to the countermeasures that know its cost.
    private static boolean onlyConfigures(Design before, Design after) {
        return !after.topology().equals(before.topology()) && after.goals().equals(before.goals())
                && after.topology().intentions().equals(before.topology().intentions())
                && hardware(after).equals(hardware(before))
                && before.topology().all(Resource.class).allMatch(each -> after.topology().find(each.id()).isPresent());
    }

    private static List<Object> hardware(Design design) {
        return List.of(design.topology().all(PhysicalElement.class).toList(),
                design.topology().all(QuorumDevice.class).map(QuorumDevice::place).toList());
    }
}
