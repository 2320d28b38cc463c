package org.quorate.rules;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;

/// Limits the services and failures that a finding can affect.
///
/// @param resources the outermost resources that the finding concerns; empty: the whole cluster
/// @param devices   the fence devices that it names
/// @param nodes     the cluster nodes and remote nodes that it names
record DoubtScope(Facts facts, Finding finding, GoalImpact impact, List<Resource> resources, Set<String> devices, Set<String> nodes) {

    private static final Set<FenceAgent> ACTS_AT_START = Set.of(FenceAgent.FABRIC, FenceAgent.SBD, FenceAgent.PRETENCE, FenceAgent.OTHER);
    private static final Set<GoalImpact> ABOUT_NODES = Set.of(GoalImpact.FENCING, GoalImpact.SLOW_FENCING, GoalImpact.NODE_LOSS);

    /// Returns one scope for each part of a merged finding.
    static Stream<DoubtScope> of(Facts facts, Rules rules, Finding finding) {
        return (finding.parts().isEmpty() ? Stream.of(finding) : finding.parts().stream()).map(part -> ofPart(facts, rules, part));
    }

    private static DoubtScope ofPart(Facts facts, Rules rules, Finding finding) {
        List<Resource> named = finding.subjects().stream().flatMap(subject -> resourceNames(facts, subject))
                .flatMap(name -> facts.resources().find(name).stream()).map(facts.resources()::outermost).distinct().toList();
        Set<String> devices = named.stream().flatMap(facts.resources()::primitives).filter(facts::isFenceDevice).map(Primitive::name)
                .collect(Collectors.toSet());
        Set<String> nodes = finding.subjects().stream().flatMap(subject -> node(facts, subject).stream()).collect(Collectors.toSet());
        boolean namesOnlyDevices =
                !named.isEmpty() && named.stream().flatMap(facts.resources()::primitives).allMatch(facts::isFenceDevice);
        GoalImpact listed = lacksCapacity(finding) ? GoalImpact.NODE_LOSS : rules.goalImpact(finding);
        GoalImpact impact = namesOnlyDevices && !devices.isEmpty() && listed.isDoubt() ? GoalImpact.FENCING : listed;
        return new DoubtScope(facts, finding, impact, ABOUT_NODES.contains(impact) ? List.of() : named, devices, nodes);
    }

    private static Optional<String> node(Facts facts, ElementId subject) {
        return facts.topology().find(subject).flatMap(each -> facts.nodes().find(each.name()))
                .filter(node -> node.element().equals(subject) && node.kind() != Node.Kind.GUEST).map(Node::name);
    }

    /// A constraint stands for the resources that it restricts.
    private static Stream<String> resourceNames(Facts facts, ElementId subject) {
        return switch (facts.topology().find(subject).orElse(null)) {
            case Resource resource -> Stream.of(resource.name());
            case OrderConstraint order -> Stream.of(order.then());
            case ColocationConstraint colocation -> Stream.of(colocation.resource());
            case LocationConstraint location when location.subject() instanceof LocationConstraint.Named(String name) -> Stream.of(name);
            case null, default -> Stream.empty();
        };
    }

    static boolean lacksCapacity(Finding finding) {
        return finding.has(Trait.LACKS_CAPACITY);
    }

    boolean concerns(Resource service) {
        return resources.isEmpty() || resources.stream().anyMatch(each -> needs(service, each) || mayRunOn(service, each));
    }

    /// Whether a service cannot run without the resources of the finding.
    boolean isNeededBy(Resource service) {
        return resources.isEmpty() || resources.stream().anyMatch(each -> needs(service, each));
    }

    private boolean needs(Resource service, Resource other) {
        return service.id().equals(other.id()) || facts.colocations().follows(service, other)
                || facts.startOrder().isBefore(other, service);
    }

    private boolean mayRunOn(Resource service, Resource other) {
        return facts.resources().primitives(other).anyMatch(each -> providesNode(each, service));
    }

    /// Returns the nodes where a service, a resource that it needs, or the VM of its guest node can run.
    Set<String> places(Resource service) {
        return facts.resources().topLevel().filter(each -> !(each instanceof Primitive primitive && facts.isRemoteConnection(primitive)))
                .filter(each -> needs(service, each) || mayRunOn(service, each))
                .flatMap(each -> facts.colocations().places(each, facts.locations()).stream()).map(Node::name).collect(Collectors.toSet());
    }

    boolean needsNodeLoss() {
        return ABOUT_NODES.contains(impact);
    }

    /// Whether it can also affect the services that a failure leaves running.
    boolean affectsBystanders() {
        return impact != GoalImpact.RESTART && impact != GoalImpact.SLOW_FENCING
                && (impact != GoalImpact.FENCING || finding.has(Trait.WRONG_TARGET));
    }

    /// Whether it matters for the fencing of one node.
    boolean mattersFor(FencingOutcome fencing) {
        if (impact == GoalImpact.SLOW_FENCING) {
            return nodes.contains(fencing.node()) && outlastsReconnectInterval(fencing);
        }
        if (impact != GoalImpact.FENCING || (devices.isEmpty() && nodes.isEmpty())) {
            return true;
        }
        boolean isUsed = !Collections.disjoint(devices, fencing.devices());
        if (finding.severity() != Severity.ERROR) {
            return devices.isEmpty() ? nodes.contains(fencing.node()) : isUsed;
        }
        // An attempt that fails in the prediction can really report success, or power off another host.
        return isUsed || nodes.contains(fencing.node())
                || fencing.attempts().stream().anyMatch(attempt -> !Collections.disjoint(devices, attempt.devices()));
    }

    private boolean outlastsReconnectInterval(FencingOutcome fencing) {
        Node remote = facts.nodes().find(fencing.node()).orElseThrow();
        long time = new FencingTimes(facts).untilFenced(remote, fencing.attempts(), fencing.devices());
        return Reconnection.of(facts, remote.name()).filter(each -> each.interval() <= time).isPresent();
    }

    private boolean providesNode(Primitive provider, Resource service) {
        Optional<String> node = facts.isRemoteConnection(provider) ? Optional.of(provider.name()) : provider.guestNode();
        return node.flatMap(facts.nodes()::find).filter(each -> facts.locations().allowed(service).contains(each)).isPresent();
    }

    boolean canChange(Outcome outcome) {
        if (lacksCapacity(finding) || finding.has(Trait.NO_FENCE_DEVICE)) {
            return true;
        }
        if (needsNodeLoss()) {
            return outcome.fenced().stream().anyMatch(this::mattersFor) || outcome.partitions().size() != 1 || mayPreventStarts();
        }
        // An error can change where resources ran before the event. A clone can steer others through node attributes.
        if (finding.severity() == Severity.ERROR || outcome.events().isEmpty() || !outcome.unavailable().isEmpty() || resources.isEmpty()
                || resources.stream().anyMatch(Clone.class::isInstance)) {
            return true;
        }
        return outcome.fates().stream().filter(fate -> fate.turn() != Turn.KEPT || fate.reason().isPresent()).map(Fate::resource).distinct()
                .anyMatch(name -> facts.resources().find(name).map(facts.resources()::outermost).map(this::concerns).orElse(true));
    }

    /// Unfencing and SBD also act while no node is fenced.
    private boolean mayPreventStarts() {
        return finding.severity() == Severity.ERROR && (facts.fencing().isByWatchdog() || facts.sbd().hasDisks()
                || facts.fencing().devices().stream().map(FenceDevice::agent).anyMatch(ACTS_AT_START::contains));
    }
}
