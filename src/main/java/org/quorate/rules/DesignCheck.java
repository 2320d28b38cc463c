package org.quorate.rules;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.safety.CheckedDesign;

/// Checks one design on demand, for the guard of changes. Safe for several threads.
public final class DesignCheck implements CheckedDesign {

    private final Checker checker;
    private final Design design;
    private final Facts facts;
    private final Lazy<CheckResult> result;
    private final Lazy<GoalMatrix> goals;
    private final Lazy<GoalMatrix> simulatedGoals;

    private DesignCheck(Checker checker, Design design, Facts facts) {
        this.checker = checker;
        this.design = design;
        this.facts = facts;
        result = new Lazy<>(() -> checker.check(design, facts));
        goals = new Lazy<>(() -> checker.goals(design, facts, result.get()));
        simulatedGoals = new Lazy<>(() -> checker.simulatedGoals(design, facts));
    }

    public static DesignCheck of(Checker checker, Design design) {
        return of(checker, design, Facts.of(checker.described(design).topology()));
    }

    /// @param facts of the design, with or without the checker's agents
    public static DesignCheck of(Checker checker, Design design, Facts facts) {
        Topology described = checker.described(design).topology();
        boolean knowsAgents = described.ownAgents().isEmpty() || described.ownAgents().equals(facts.topology().ownAgents());
        return new DesignCheck(checker, design, knowsAgents ? facts : Facts.of(described, facts.observed()));
    }

    @Override
    public CheckedDesign after(Design changed, Facts itsFacts) {
        return of(checker, changed, itsFacts);
    }

    @Override
    public Design design() {
        return design;
    }

    @Override
    public Facts facts() {
        return facts;
    }

    @Override
    public List<Finding> findings() {
        return result.get().findings();
    }

    @Override
    public List<Finding> findingsOf(String rule) {
        return checker.check(design, facts, rule::equals).findings();
    }

    @Override
    public List<Finding> allFindings() {
        return Stream.concat(findings().stream(), result.get().muted().stream().map(CheckResult.Muted::finding)).toList();
    }

    @Override
    public GoalMatrix goals() {
        return goals.get();
    }

    @Override
    public GoalMatrix simulatedGoals() {
        return simulatedGoals.get();
    }

    @Override
    public GoalMatrix misses() {
        return checker.misses(design, facts);
    }

    @Override
    public boolean masks(Finding later) {
        return checker.rules().isSuppressed(later, allFindings()) || concernsUnfencedNode(later) || concernsStoppedResources(later)
                || concernsRefusedOptions(later);
    }

    /// Rules ask how a node is fenced only if it can be fenced.
    private boolean concernsUnfencedNode(Finding later) {
        return later.has(Trait.FENCING_METHOD) && facts.fencingMatrix().byDevice()
                .anyMatch(row -> !row.verdict().isPossible() && later.subjects().contains(row.node().element()));
    }

    /// Rules cannot compare Corosync's options while it refuses one of the values.
    private boolean concernsRefusedOptions(Finding later) {
        boolean readsCorosync =
                checker.rules().check(later.rule()).filter(rule -> rule.inputs().equals(RequiredInputs.COROSYNC)).isPresent();
        return readsCorosync && !facts.corosyncUnread().isEmpty();
    }

    /// The scheduler names only the first reason why a resource does not start.
    private boolean concernsStoppedResources(Finding later) {
        if (checker.rules().check(later.rule()).filter(rule -> rule.coverage() == Coverage.PLACEMENT).isEmpty()) {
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
