package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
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
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;

/// Limits the predictions that one of the [Doubts] can change.
///
/// @param needsNodeLoss whether it concerns fencing, or the capacity of the remaining nodes
/// @param resources the outermost resources that the finding concerns; empty: the whole cluster
record DoubtScope(Facts facts, Finding finding, boolean needsNodeLoss, List<Resource> resources) {

    private static final Set<FenceAgent> ACTS_AT_START = Set.of(FenceAgent.FABRIC, FenceAgent.SBD, FenceAgent.PRETENCE, FenceAgent.OTHER);

    /// Returns one scope for each part of a merged finding.
    static Stream<DoubtScope> of(Facts facts, Finding finding) {
        return (finding.parts().isEmpty() ? Stream.of(finding) : finding.parts().stream()).map(part -> ofPart(facts, part));
    }

    private static DoubtScope ofPart(Facts facts, Finding finding) {
        List<Resource> named = finding.subjects().stream().flatMap(subject -> resourceNames(facts, subject))
                .flatMap(name -> facts.resources().find(name).stream()).map(facts.resources()::outermost).distinct().toList();
        List<Resource> others =
                named.stream().filter(each -> !facts.resources().primitives(each).allMatch(Primitive::isFenceDevice)).toList();
        boolean namesDevice = named.stream().flatMap(facts.resources()::primitives).anyMatch(Primitive::isFenceDevice);
        boolean needsNodeLoss = finding.rule().startsWith("FEN-") || lacksCapacity(finding) || (namesDevice && others.isEmpty());
        return new DoubtScope(facts, finding, needsNodeLoss, needsNodeLoss ? List.of() : named);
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
        return resources.isEmpty() || resources.stream().anyMatch(each -> dependsOn(service, each));
    }

    private boolean dependsOn(Resource service, Resource other) {
        return service.id().equals(other.id()) || facts.colocations().follows(service, other) || facts.startOrder().isBefore(other, service)
                || facts.resources().primitives(other).anyMatch(each -> providesNode(each, service));
    }

    private boolean providesNode(Primitive provider, Resource service) {
        Optional<String> node = provider.isRemoteConnection() ? Optional.of(provider.name()) : provider.guestNode();
        return node.flatMap(facts.nodes()::find).filter(each -> facts.locations().allowed(service).contains(each)).isPresent();
    }

    boolean canChange(Outcome outcome) {
        if (lacksCapacity(finding) || finding.has(Trait.NO_FENCE_DEVICE)) {
            return true;
        }
        if (needsNodeLoss) {
            return !outcome.fenced().isEmpty() || outcome.partitions().size() != 1 || mayPreventStarts();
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
