package org.quorate.simulate.sweep;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Tells where the scheduler's tie-breakers (free capacity, number of resources, name) cannot distinguish interchangeable cells.
final class TieBreaks {

    private final Facts facts;
    private final SchedulingProblem problem;
    private final boolean countsCapacity;
    private final boolean isLoose;
    private final boolean keepServices;
    private final boolean keepPlaces;
    private final Set<String> separated;
    private final Set<String> constrained;

    TieBreaks(Facts facts, ClusterCondition start) {
        this.facts = facts;
        problem = start.running().problem();
        countsCapacity = facts.topology().cluster().property("placement-strategy").filter(each -> !each.equals("default")).isPresent();
        separated = primitives(facts.colocations().all().stream().filter(each -> each.weight() < 0)
                .flatMap(each -> Stream.of(each.resource(), each.with())));
        constrained = primitives(facts.topology().all(Constraint.class).filter(each -> !(each instanceof LocationConstraint))
                .flatMap(each -> each.resources().stream()));
        isLoose = !countsCapacity && separated.isEmpty()
                && facts.resources().all().noneMatch(each -> each instanceof Bundle || NvSet.names(each.metaAttributes(), "container"));
        keepServices = isLoose && facts.colocations().all().stream().allMatch(each -> runsEverywhere(each.with()))
                && facts.topology().all(Primitive.class)
                        .allMatch(each -> facts.agent(each).attributes().isEmpty() || runsEverywhere(each.name()));
        keepPlaces = start.placement().keySet().stream().allMatch(instance -> problem.isSticky(instance) || hasOneNode(instance));
    }

    /// Whether no resource depends on the space that another one leaves.
    boolean isLoose() {
        return isLoose;
    }

    /// Whether ties decide only where services run, and never whether they run.
    boolean keepServices() {
        return keepServices;
    }

    /// Whether no running resource moves only to balance the load.
    boolean keepPlaces() {
        return keepPlaces;
    }

    /// Whether the resources of a cell recover within it, and compete with no other resource.
    boolean isSelfContained(Symmetry.Cell cell) {
        return cell.members().stream().flatMap(name -> facts.resources().find(name).stream())
                .allMatch(each -> !(each instanceof Primitive primitive) || (!competes(primitive) && recoversWithin(primitive, cell)));
    }

    private boolean competes(Primitive primitive) {
        return separated.contains(primitive.name()) || (countsCapacity && !primitive.utilization().isEmpty());
    }

    /// A dependent connection and a live migration use fencing and paths that are known only after the placement.
    private boolean recoversWithin(Primitive primitive, Symmetry.Cell cell) {
        if (facts.isRemoteConnection(primitive)) {
            return !constrained.contains(primitive.name()) && facts.resources().parent(primitive.name()).isEmpty();
        }
        return facts.runsOnClusterNodesOnly(primitive) || (!problem.isMigratable(primitive.name())
                && facts.locations().allowed(primitive).stream().allMatch(node -> cell.position(node.name()) >= 0));
    }

    private boolean hasOneNode(String instance) {
        return facts.resources().find(Assignment.resource(instance)).filter(each -> facts.locations().allowed(each).size() < 2).isPresent();
    }

    /// Whether a resource runs on each of its eligible nodes, so that the scheduler has no choice.
    boolean runsEverywhere(String name) {
        if (facts.resources().find(name).map(facts.resources()::outermost).orElse(null) instanceof Clone clone) {
            return !clone.isPromotable() && clone.meta("clone-max").isEmpty();
        }
        return hasOneNode(name);
    }

    private Set<String> primitives(Stream<String> references) {
        return references.flatMap(name -> Stream.concat(Stream.of(name), facts.resources().meant(name).stream())).distinct()
                .flatMap(name -> Stream.concat(Stream.of(name),
                        facts.resources().find(name).stream().flatMap(facts.resources()::primitives).map(Primitive::name)))
                .collect(Collectors.toSet());
    }
}
