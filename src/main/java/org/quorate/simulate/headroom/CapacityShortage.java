package org.quorate.simulate.headroom;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Changes;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.state.Situation;

/// Finds the resources that do not fit after a failure.
///
/// If the placement strategy uses utilization, the prediction decides. Otherwise Pacemaker starts everything, and the question is
/// whether any arrangement avoids overloading a node.
public final class CapacityShortage {

    private final Facts facts;
    private final Lazy<WhatIf> whatIf;
    private final Map<Situation, List<Resource>> predicted = new ConcurrentHashMap<>();

    private CapacityShortage(Facts facts) {
        this.facts = facts;
        whatIf = new Lazy<>(() -> WhatIf.of(facts.fencing().hasMeans() ? facts : withoutFencing(facts)));
    }

    public static CapacityShortage of(Facts facts) {
        return facts.keep(CapacityShortage.class, "", () -> new CapacityShortage(facts));
    }

    /// Pacemaker would start nothing in a draft that has no fence device yet.
    private static Facts withoutFencing(Facts facts) {
        return Facts.of(Changes.property(Design.of(facts.topology()), "stonith-enabled", Optional.of("false")).topology());
    }

    public boolean isEnforced() {
        return Capacity.of(facts).isHeeded() && Capacity.of(facts).isByUtilization();
    }

    /// Names the missing data because of which a shortage can go unnoticed.
    public Optional<String> missing() {
        boolean hasNothingToFit = Capacity.of(facts).vms().findAny().isEmpty()
                && facts.topology().all(Primitive.class).allMatch(resource -> Capacity.of(facts).demand(resource).isEmpty());
        return isEnforced() || hasNothingToFit || Capacity.of(facts).isKnown() ? Capacity.of(facts).unsizedText()
                : Optional
                        .of("The design does not specify the capacity of every cluster node and the utilization of the virtual machines.");
    }

    /// Returns the cluster nodes, and the remote nodes whose loss sends utilization to other nodes. Clone instances do not count.
    public List<Node> nodesToFail() {
        Set<String> loaded = new HashSet<>();
        if (isEnforced()) {
            whatIf.get().running().placement().forEach((instance, node) -> facts.topology().named(Primitive.class, instance)
                    .filter(each -> !Capacity.of(facts).demand(each).isEmpty()).ifPresent(_ -> loaded.add(node)));
        }
        return facts.nodes().all().stream()
                .filter(node -> node.isClusterNode() || (node.kind() == Node.Kind.REMOTE && loaded.contains(node.name()))).toList();
    }

    public String consequence() {
        return isEnforced() ? "Resources that do not fit stay stopped."
                : "Pacemaker starts these resources anyway and overloads the nodes.";
    }

    public List<? extends Resource> after(Outage outage) {
        if (isEnforced()) {
            FencingPlan plan = whatIf.get().plan(outage);
            return plan.isQuorate() ? predicted.computeIfAbsent(plan.situation(), _ -> stopped(plan)) : List.of();
        }
        List<Node> left = facts.nodes().clusterNodes().stream().filter(outage::works).toList();
        return !Capacity.of(facts).isKnown() ? List.of() : Capacity.of(facts).homeless(left, facts.locations()::allows).stream()
                .filter(each -> left.stream().anyMatch(node -> facts.locations().allows(each, node))).toList();
    }

    private List<Resource> stopped(FencingPlan plan) {
        return whatIf.get().fates(plan).stream()
                .filter(fate -> fate.from().isPresent() && fate.reason().equals(Optional.of(new FateReason.Unplaced(Reason.CAPACITY))))
                .map(Fate::resource).distinct().flatMap(name -> facts.resources().find(name).stream()).toList();
    }
}
