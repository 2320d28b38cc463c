package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Drift;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.simulate.sweep.NodeReturn;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// Finds fence devices that need an address or VM which the cluster itself moves. FEN-59 reports a BMC with such an address.
final class Fen63NotByAFloatingAddress extends BuiltInRule {

    Fen63NotByAFloatingAddress() {
        super(declare("FEN-63").warnsOfFailedRecovery().goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FencingMatrix.ByDevice> dependent =
                FencingMatrix.of(facts).byDevice().filter(row -> row.dependsOn(Verdict.Cause.NEEDS_RESOURCE)).toList();
        return facts.fencing().devices().stream().filter(device -> facts.fencing().isEnabled() && device.enabled())
                .filter(device -> !Fen59DevicesAnswer.hasOwnAddressAsBmc(facts, device))
                .flatMap(device -> {
                    List<Problem> found = FloatingAddresses.of(facts).usedBy(device).stream()
                            .flatMap(address -> problem(facts, device, address).stream()).toList();
                    return found.isEmpty() ? loop(facts, device, dependent).stream() : found.stream();
                });
    }

    /// A missing cluster node blocks every start. A remote node blocks only the resources that it ran.
    private static Optional<Problem> loop(Facts facts, FenceDevice device, List<FencingMatrix.ByDevice> dependent) {
        return dependent.stream().filter(row -> row.possible().stream().anyMatch(way -> way.uses(device.name())))
                .map(FencingMatrix.ByDevice::node)
                .flatMap(node -> FencePaths.of(facts).neededResources(device, node).stream()
                        .filter(resource -> node.isClusterNode() || facts.locations().allows(resource, node)))
                .findFirst()
                .map(resource -> Problem.of("%s depends on %s, which this cluster runs.".formatted(device.name(), resource.name()),
                        device.primitive().id(), resource.id()).withCase("loop")
                        .because("Pacemaker starts %s only after a lost node is fenced, so recovery or a cold start can be blocked."
                                .formatted(resource.name())));
    }

    /// The targets of a device that no device or fencing level can fence without the address.
    private static List<Node> dependentTargets(Facts facts, FenceDevice device, Primitive address) {
        return FencingMatrix.of(facts).byDevice().filter(row -> row.possible().stream().anyMatch(way -> way.uses(device.name())))
                .filter(row -> alwaysNeeds(facts, row, address)).map(FencingMatrix.ByDevice::node).toList();
    }

    private static boolean alwaysNeeds(Facts facts, FencingMatrix.ByDevice row, Primitive address) {
        return row.possible().stream().allMatch(way -> facts.fencing().devices().stream()
                .anyMatch(each -> way.uses(each.name()) && FloatingAddresses.of(facts).usedBy(each).contains(address)));
    }

    /// Whether any change of load can move an address. The stickiness or preference of a colocated resource can hold it.
    private static boolean isLoose(Facts facts, Resource address) {
        List<Resource> loose = Drift.loose(facts);
        return loose.contains(address) && facts.resources().topLevel().filter(each -> !(each instanceof Clone || each instanceof Bundle))
                .filter(each -> facts.colocations().areTied(each.name(), address.name())).allMatch(loose::contains);
    }

    private static Optional<Problem> problem(Facts facts, FenceDevice device, Primitive address) {
        List<Node> targets = dependentTargets(facts, device, address);
        String lead = "%s connects to the floating IP address %s".formatted(device.name(), address.name());
        List<Node> places = facts.colocations().places(facts.resources().outermost(address), facts.locations());
        Optional<Node> holder = targets.stream().filter(places::contains).findFirst();
        if (holder.isPresent()) {
            return Optional.of(Problem.of("%s, which can be down with its target %s.".formatted(lead, holder.get().name()),
                    device.primitive().id(), address.id()).withCase("on-target")
                    .because("Pacemaker recovers the address only after fencing, so the node cannot be fenced."));
        }
        if (!device.primitive().meta("provides").equals(Optional.of("unfencing"))) {
            return Optional.empty();
        }
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        boolean isLoose = places.size() > 1 && isLoose(facts, facts.resources().outermost(address));
        return targets.stream().filter(node -> isLoose
                || (whatIf.refusal().isEmpty() && NodeReturn.of(facts, whatIf, node).interrupted().contains(address.name())))
                .findFirst()
                .map(node -> Problem
                        .of("%s may be unable to rejoin: fence device %s, which can move when the node returns."
                                .formatted(node.name(), lead), device.primitive().id(), address.id()).withCase("moves")
                        .because("The device must re-enable (unfence) the node. That fails while the address is stopped for the move."));
    }
}
