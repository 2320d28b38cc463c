package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Colocations;
import org.quorate.analysis.failover.DependentNodes;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.Placement;
import org.quorate.simulate.eligibility.Admission;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Names;

/// Compares the nodes of a dependent with those of its primary, and asks the scheduler whether the primary goes on without it.
final class Res65DependentsCanFollow extends BuiltInRule {

    Res65DependentsCanFollow() {
        super(declare("RES-65").fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.resources().topLevel().filter(each -> each instanceof Primitive || each instanceof Group)
                .flatMap(dependent -> facts.colocations().bonds(dependent).stream().filter(Colocations.Bond::together)
                        .flatMap(bond -> problem(facts, trials, dependent, bond).stream()).limit(1));
    }

    private static Optional<Problem> problem(Facts facts, PlacementTrials trials, Resource dependent, Colocations.Bond bond) {
        Resource primary = bond.with();
        boolean isPromoted = bond.constraint().withRole().filter(Actions::isPromoted).isPresent();
        List<Node> usable = facts.locations().allowed(dependent);
        List<Node> beyond = DependentNodes.missing(facts, dependent, primary, isPromoted);
        // No node is left when all cluster nodes fail. RES-28 reports a resource that has only one node.
        boolean isMoot = usable.containsAll(facts.nodes().clusterNodes())
                || (!isPromoted && usable.size() == 1 && usable.getFirst().kind() != Node.Kind.GUEST);
        if (beyond.isEmpty() || isMoot || (!isPromoted && (primary instanceof Clone || primary instanceof Bundle))
                || !runs(facts, Placement.estimate(facts), dependent, false)) {
            return Optional.empty();
        }
        Placement after = Placement.estimate(withBans(facts, primary, usable));
        if (!runs(facts, after, primary, isPromoted) || runs(facts, after, dependent, false)) {
            return Optional.empty();
        }
        List<String> reached = beyond.stream().filter(node -> trials.mayRunOn(primary, node)).map(Node::name).toList();
        if (reached.isEmpty()) {
            return Optional.empty();
        }
        Problem problem = Problem.of("%s stops when %s %s %s, where %s cannot run.".formatted(dependent.name(), primary.name(),
                isPromoted ? "is promoted on" : "moves to", Names.listed(reached, 3), dependent.name()),
                dependent.id(), bond.constraint().id())
                .because("%s colocates the two resources, but their location constraints differ.".formatted(bond.constraint().name()));
        Problem rated = isPromoted ? problem : problem.as(Severity.INFO);
        return Optional.of(fix(facts, dependent, primary, isPromoted, beyond).map(rated::choice).orElse(rated));
    }

    /// An address loses its location constraints and waits for the promotion. Other resources keep their restrictions.
    private static Optional<Edit> fix(Facts facts, Resource dependent, Resource primary, boolean isPromoted, List<Node> beyond) {
        Admission admission = new Admission(facts, dependent);
        Promotion promotion = new Promotion(facts, primary);
        if (!isPromoted || !promotion.isAddress(dependent)) {
            return admission.adding(beyond).filter(_ -> StorageUse.of(facts).withoutAccess(dependent, beyond).isEmpty()
                    && (beyond.stream().allMatch(Node::isClusterNode)
                            || facts.resources().primitives(dependent).noneMatch(facts::runsOnClusterNodesOnly)));
        }
        return admission.releasing(beyond).map(release -> promotion.isBefore(dependent) || promotion.isAgainst(dependent) ? release
                : release.and(ResourceRemedy.startAfterPromotion(dependent.name(), primary.name())));
    }

    /// The cluster after the primary has failed on each of some nodes.
    private static Facts withBans(Facts facts, Resource primary, List<Node> nodes) {
        Design design = Design.of(facts.topology());
        for (Node node : nodes) {
            if (facts.locations().allows(primary, node)) {
                design = ResourceRemedy.ban(primary.name(), node.name()).apply(design);
            }
        }
        return Facts.of(design.topology());
    }

    private static boolean runs(Facts facts, Placement placement, Resource resource, boolean promoted) {
        return facts.resources().primitives(resource)
                .allMatch(part -> placement.nodes().keySet().stream().filter(instance -> Assignment.resource(instance).equals(part.name()))
                        .anyMatch(instance -> promoted ? placement.promoted().contains(instance) : placement.node(instance).isPresent()));
    }
}
