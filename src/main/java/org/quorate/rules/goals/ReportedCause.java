package org.quorate.rules.goals;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.model.SiteLink;
import org.quorate.rules.Coverage;
import org.quorate.rules.Harm;
import org.quorate.rules.RequirementRule;
import org.quorate.rules.Rule;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.whatif.placement.FateReason;

/// Finds the finding of another rule that already reports the cause of a missed goal.
record ReportedCause(Facts facts, GoalCause cause) {

    /// Returns the error that already says that the goal cannot be met.
    Optional<FindingId> predictingError(List<Finding> others, Rules known) {
        return others.stream().filter(finding -> finding.severity() == Severity.ERROR)
                .filter(finding -> isShortage(finding)
                        || (known.check(finding.rule()).orElse(null) instanceof RequirementRule rule && rule.predicts(facts, cause)))
                .findFirst().map(Finding::id);
    }

    /// Prefers a finding that names the failed object itself.
    Optional<FindingId> among(List<Finding> others, Rules known) {
        List<Part> parts = cause.example().trial().failure().parts();
        List<ElementId> failed = parts.stream().map(Part::element).toList();
        Set<ElementId> down = FaultTree.of(facts).outage(parts).dead();
        return others.stream().filter(finding -> finding.severity() != Severity.INFO)
                .filter(finding -> known.check(finding.rule()).filter(rule -> reports(finding, rule, down)).isPresent())
                .min(Comparator.comparing(finding -> Collections.disjoint(finding.subjects(), failed))).map(Finding::id);
    }

    private boolean isShortage(Finding finding) {
        return cause.isOverload() && finding.has(Trait.LACKS_CAPACITY);
    }

    private boolean reports(Finding finding, Rule rule, Set<ElementId> down) {
        if (cause.isOverload()) {
            return isShortage(finding);
        }
        Coverage coverage = rule.coverage(facts);
        boolean isDown = !Collections.disjoint(finding.subjects(), down);
        boolean isNodeLoss = cause.misses().stream().anyMatch(miss -> miss.kind() == FailureKind.NODES);
        boolean isOnlyNodeLost = cause.example().kind() == FailureKind.HOST && facts.nodes().clusterNodes().size() == 1
                && facts.nodes().clusterNodes().getFirst().machine().filter(down::contains).isPresent();
        boolean isPathLoss = cause.example().kind() == FailureKind.NETWORK
                || down.stream().allMatch(id -> facts.topology().find(id, SiteLink.class).isPresent());
        boolean isUnnoticed = cause.chain().root().names().contains(new FateReason.Unnoticed(Optional.empty()).word());
        boolean leavesNoNode =
                concernsService(finding) && (coverage == Coverage.PLACEMENT || (finding.has(Trait.NO_FAILOVER_NODE) && isDown));
        return switch (cause.chain().root().kind()) {
            case QUORUM -> (coverage == Coverage.QUORUM && isDown) || (finding.has(Trait.TOO_FEW_VOTES) && isNodeLoss)
                    || (finding.has(Trait.VOTES_FAIL_TOGETHER) && down.containsAll(finding.subjects()));
            // After another kind of failure, only the missed goal names the switches that fail with it.
            case PATH -> isPathLoss && coverage == Coverage.QUORUM && finding.has(Trait.ADVISED) && isDown;
            case FENCING ->
                    coverage == Coverage.FENCING && finding.subjects().stream().limit(1).allMatch(id -> down.contains(id) || isLink(id));
            case TWO_WRITERS -> coverage == Coverage.DANGER
                    || (concernsService(finding) && rule.page().harm().equals(Optional.of(Harm.DATA_DAMAGED)));
            case CAPACITY -> (finding.has(Trait.LACKS_CAPACITY) && concernsService(finding)) || leavesNoNode;
            case NODES -> (finding.has(Trait.ONE_PLACE) && concernsService(finding)) || leavesNoNode
                    || (finding.has(Trait.TOO_FEW_VOTES) && isOnlyNodeLost);
            case SETTING ->
                    isUnnoticed ? finding.has(Trait.UNMONITORED) && finding.subjects().stream().anyMatch(this::isLink) : leavesNoNode;
            case BAN, RESOURCE, INSTANCES, STRATEGY, CONSTRAINT, TIMEOUT, REPLICA, WAITS_FOR_REPLICAS -> leavesNoNode;
            case FAULT -> rule.declaration().impactOf(finding).decides() && concernsService(finding);
            case THRESHOLD, RACE, TIME, DEPENDENCY, WITNESS, PORT, FAILBACK, RESTART, DATA_LOSS, WAIT_FOR_ALL, START_CIRCLE -> false;
        };
    }

    /// Whether the finding is about a part of the service, or about a resource in its chain of causes.
    private boolean concernsService(Finding finding) {
        ElementId service = cause.example().service().resource().id();
        return finding.subjects().stream().flatMap(id -> facts.topology().find(id, Resource.class).stream())
                .anyMatch(resource -> isLink(resource.id()) || facts.resources().outermost(resource).id().equals(service));
    }

    private boolean isLink(ElementId id) {
        return cause.chain().links().stream().anyMatch(link -> link.element().equals(Optional.of(id)));
    }
}
