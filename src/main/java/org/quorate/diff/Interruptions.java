package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.ScsiDeviceUpdates;
import org.quorate.model.Bundle;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Topology;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.simulate.whatif.fencing.PendingRecovery;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Says which services a change script interrupts in spite of its stages.
public final class Interruptions {

    private static final int NAMED = 6;
    /// Limits the objects of a design, so that fixes and advice for a large one stay quick.
    private static final int MOST_OBJECTS = 500;

    private Interruptions() {
    }

    /// Returns the interruptions and the risks of a proposed change; empty if it has none.
    ///
    /// @param explainsStops whether it states each stop of the whole cluster with its reasons
    public static List<String> ofProposal(Design before, Design after, Optional<Observed> status, boolean explainsStops) {
        return ofProposal(before, after, status, explainsStops, () -> Hazards.of(before, after));
    }

    /// The same for advice, whose designs have their facts already.
    public static List<String> ofAdvice(CheckedDesign before, Design after, Facts itsFacts) {
        return ofProposal(before.design(), after, before.facts().observed(), false,
                () -> Hazards.of(before.design(), after, before.facts().withoutStatus(), itsFacts.withoutStatus()));
    }

    private static List<String> ofProposal(Design before, Design after, Optional<Observed> status, boolean explainsStops,
            Supplier<List<Hazard>> findHazards) {
        List<ObjectChange> changes = Differences.between(before, after);
        if (changes.isEmpty()) {
            return List.of();
        }
        if (after.topology().elements().size() > MOST_OBJECTS) {
            return List.of("Interruptions were not simulated for this large design. Run 'quorate diff' before you change the cluster.");
        }
        List<Hazard> hazards = findHazards.get();
        return Stream.concat(of(before, after, changes, explainsStops ? List.of() : hazards, status).stream(),
                hazards.stream().filter(each -> explainsStops || !each.isStop()).map(Hazard::what)).toList();
    }

    /// Returns the sentences for two designs without a cluster status; empty if the script interrupts nothing.
    public static List<String> of(Design before, Design after, List<ObjectChange> changes, List<Hazard> hazards) {
        return of(before, after, changes, hazards, Optional.empty());
    }

    /// Starts from the cluster status of the earlier design, if there is one.
    public static List<String> of(Design before, Design after, List<ObjectChange> changes, List<Hazard> hazards,
            Optional<Observed> status) {
        Alignment aligned = Alignment.of(before, after, changes);
        Optional<Observed> start = Comparison.startingStatus(before, status);
        ResourceMoves moves = new ResourceMoves(Facts.of(aligned.before().topology(), start), Facts.of(aligned.after().topology(), start),
                ScsiDeviceUpdates.between(before.topology(), after.topology(), status));
        return sentences(moves.all(), before.topology(), hazards);
    }

    /// Returns a sentence for each node that waits for fencing in the status. Each push makes Pacemaker try that fencing again.
    static List<String> pendingFencing(Facts before, Facts after) {
        List<String> sentences = new ArrayList<>();
        for (PendingFencing pending : StartState.of(before).recovery().map(PendingRecovery::fencing).orElse(List.of())) {
            String node = pending.node();
            String outlook = FoundState.of(after).flatMap(found -> outlook(found, node)).orElse("");
            sentences.add("%s is unclean and waits for fencing.%s".formatted(node, outlook));
        }
        return sentences;
    }

    /// Names the services that the change stops for good, although the later design wants them to run. Clones and bundles are not
    /// considered.
    static Optional<String> lostServices(List<ResourceMove> moves, Facts after) {
        List<String> lost = new ArrayList<>();
        for (ResourceMove move : among(moves, after.topology())) {
            String name = move.resource();
            boolean isOnlyStopped = moves.stream().allMatch(other -> other.kind() == ResourceMove.Kind.STOP || !other.resource().equals(
                    name));
            boolean isWanted = after.resources().find(name)
                    .filter(resource -> !after.resources().isDisabled(resource, after.topology().cluster().resourceDefaults())).isPresent();
            boolean hasInstances = after.resources().cloneOf(name).isPresent()
                    || after.resources().find(name).map(after.resources()::outermost).filter(Bundle.class::isInstance).isPresent();
            if (isOnlyStopped && isWanted && !hasInstances) {
                lost.add(name);
            }
        }
        return lost.isEmpty() ? Optional.empty()
                : Optional.of("After the change, no node can run %s. Check bans, standby and maintenance."
                        .formatted(Names.listed(lost, lost.size())));
    }

    /// Names the services that are interrupted only when maintenance ends.
    static Optional<String> postponed(List<ResourceMove> atOnce, List<ResourceMove> whenManaged, Topology before) {
        Set<String> announced = among(atOnce, before).stream().map(ResourceMove::resource).collect(Collectors.toSet());
        List<String> names = among(whenManaged, before).stream().map(ResourceMove::resource).filter(name -> !announced.contains(name))
                .distinct().toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Once maintenance has ended and everything is managed, this change interrupts %s."
                        .formatted(Names.listed(names, NAMED)));
    }

    private static Optional<String> outlook(FoundState found, String node) {
        List<String> waiting = found.onUncleanNodes().entrySet().stream().filter(each -> each.getValue().contains(node))
                .map(Map.Entry::getKey).toList();
        String recovery = waiting.isEmpty() ? "" : ", and then recover " + Names.listed(waiting, NAMED);
        return found.fencing(node).map(fencing -> fencing.obstacle().map(" That fails after the change, because %s."::formatted)
                .orElse(" If its fencing works, the push lets Pacemaker fence %s%s.".formatted(node, recovery)));
    }

    /// Fence devices do not count: they fence wherever they run.
    static List<ResourceMove> among(List<ResourceMove> moves, Topology before) {
        Set<String> devices = before.fenceDevices().map(Element::name).collect(Collectors.toSet());
        return moves.stream().filter(move -> move.interrupts() && !devices.contains(move.resource())).toList();
    }

    static List<String> sentences(List<ResourceMove> moves, Topology before, List<Hazard> hazards) {
        List<String> sentences = new ArrayList<>();
        if (hazards.stream().anyMatch(Hazard::isStop)) {
            sentences.add("This change stops the whole cluster.");
        }
        List<ResourceMove> interruptions = among(moves, before);
        List<String> actions = new ArrayList<>();
        for (ResourceMove.Kind kind : ResourceMove.Kind.values()) {
            List<String> names = interruptions.stream().filter(move -> move.kind() == kind).map(ResourceMove::resource).distinct().toList();
            if (!names.isEmpty()) {
                actions.add(kind.word().toLowerCase(Locale.ROOT) + "s " + Names.listed(names, NAMED));
            }
        }
        if (!actions.isEmpty()) {
            long count = interruptions.stream().map(ResourceMove::resource).distinct().count();
            sentences.add("This change interrupts %s: Pacemaker %s.".formatted(Count.of(count, "resource"), String.join("; ", actions)));
        }
        return sentences;
    }
}
