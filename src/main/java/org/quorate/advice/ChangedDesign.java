package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate;
import org.quorate.advice.cure.Cure;
import org.quorate.advice.cure.OwnerDecisions;
import org.quorate.advice.cure.StandardDesign;
import org.quorate.analysis.Facts;
import org.quorate.compose.consequences.RefusedEdit;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.simulate.Status;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.text.Ranges;

/// A design after some candidates.
///
/// @param isUnsafe whether a change is known to be unsafe before any failure is simulated
/// @param moved    the objects that the changes have put into another place
record ChangedDesign(List<Change> changes, Design design, Facts facts, boolean isUnsafe, Set<ElementId> moved, EditPath path) {

    private static final int LISTED = 2;

    /// One cure, applied to one or more objects with the same weakness.
    record Change(Cure cure, boolean isWayRound, List<Candidate> candidates) {

        Change with(Candidate next) {
            return new Change(cure, isWayRound, Stream.concat(candidates.stream(), Stream.of(next)).toList());
        }

        boolean isSmallPurchase() {
            return !(cure instanceof StandardDesign) && candidates.getFirst().effort() == Candidate.Effort.EQUIPMENT;
        }

        Edit edit(Topology topology) {
            Edit all = candidates.stream().map(Candidate::edit).reduce(Edit::and).orElseThrow();
            if (candidates.getLast().isTotal()) {
                return Edit.of(candidates.getLast().edit().label(), all.change()).assuming(all.assumed());
            }
            List<String> others = candidates.stream().skip(1).flatMap(each -> each.element().flatMap(topology::find).stream())
                    .map(Element::name).distinct().toList();
            return candidates.size() <= LISTED || others.isEmpty() ? all
                    : Edit.of("%s, and do the same for %s".formatted(candidates.getFirst().edit().label(), Ranges.of(others)), all.change())
                            .assuming(all.assumed());
        }
    }

    /// Safe changes come first, then cures before ways round, and then the cheaper ones.
    record Cost(boolean isUnsafe, long waysRound, long weight) {

        static final Comparator<Cost> ORDER =
                Comparator.comparing(Cost::isUnsafe).thenComparingLong(Cost::waysRound).thenComparingLong(Cost::weight);
    }

    /// The candidates see the user's own agents, as the facts do.
    static ChangedDesign of(CheckedDesign unchanged) {
        Topology topology = unchanged.design().topology().withOwnAgents(unchanged.facts().topology().ownAgents());
        return new ChangedDesign(List.of(), unchanged.design().withTopology(topology), unchanged.facts(), false, Set.of(),
                unchanged.editPath());
    }

    Cost costWith(Change next, Topology unchanged) {
        List<Change> all = Stream.concat(changes.stream(), Stream.of(next)).toList();
        Topology changed = next.candidates().getFirst().edit().apply(design).topology();
        long effort = all.stream().mapToLong(change -> change.candidates().getFirst().effort().weight()).sum();
        return new Cost(isUnsafe, all.stream().filter(Change::isWayRound).count(), effort + NeededHardware.weight(unchanged, changed));
    }

    /// Adds a change with one candidate, and its consequences. It joins an earlier change of the same cure, if that has the same effort.
    ///
    /// @return empty if it is refused, reverses a decision of the owner or an earlier change, moves an object a second time, or fails the
    ///         guard's screening
    Optional<ChangedDesign> with(Change next) {
        Candidate candidate;
        try {
            candidate = next.candidates().getFirst().withConsequences(path, design);
        } catch (RefusedEdit _) {
            return Optional.empty();
        }
        Design changed = candidate.edit().apply(design);
        Set<ElementId> allMoved = new HashSet<>(movedIn(changed));
        if (!Collections.disjoint(moved, allMoved)) {
            return Optional.empty();
        }
        allMoved.addAll(moved);
        Facts after = Facts.of(changed.topology(), Status.ifHealthy(facts.observed()));
        if (changed.equals(design) || isUndoneIn(changed) || !OwnerDecisions.areKept(design, facts, changed, after)
                || !ChangeGuard.passesScreening(facts, after)) {
            return Optional.empty();
        }
        List<Change> all = new ArrayList<>(changes);
        all.add(!all.isEmpty() && continues(all.getLast(), next) ? all.removeLast().with(candidate)
                : new Change(next.cure(), next.isWayRound(), List.of(candidate)));
        boolean isNowUnsafe = isUnsafe || ChangeGuard.isPlainlyUnsafe(facts, after)
                || (!next.cure().enablesOthers() && ChangeGuard.stopsResources(facts, after));
        return Optional.of(new ChangedDesign(List.copyOf(all), changed, after, isNowUnsafe, Set.copyOf(allMoved), path));
    }

    /// Takes back an earlier change. That needs no consequences and no screening, because it restores what the owner had.
    ChangedDesign withReversal(Edit reversal) {
        Candidate candidate = new Candidate(reversal, Optional.empty(), Candidate.Effort.CONFIGURATION, List.of(), false);
        Change change = new Change(_ -> List.of(candidate), false, List.of(candidate));
        Design restored = reversal.apply(design);
        return new ChangedDesign(Stream.concat(changes.stream(), Stream.of(change)).toList(), restored,
                Facts.of(restored.topology(), Status.ifHealthy(facts.observed())), isUnsafe, moved, path);
    }

    private List<ElementId> movedIn(Design changed) {
        List<ElementId> ids = new ArrayList<>();
        for (PhysicalElement object : design.topology().all(PhysicalElement.class).toList()) {
            Optional<ElementId> place = PlaceTree.place(object);
            if (changed.topology().find(object.id()).filter(later -> !PlaceTree.place(later).equals(place)).isPresent()) {
                ids.add(object.id());
            }
        }
        return ids;
    }

    static boolean continues(Change earlier, Change next) {
        return earlier.cure().getClass() == next.cure().getClass() && next.cure().isRepeatable()
                && earlier.candidates().getFirst().effort() == next.candidates().getFirst().effort();
    }

    /// A quorum device removes the quorum options that exclude it, which an earlier change may have set.
    private boolean isUndoneIn(Design changed) {
        Corosync corosync = changed.topology().cluster().corosync();
        return candidates().filter(each -> each.effort() == Candidate.Effort.OPTION).map(each -> each.edit().apply(changed))
                .anyMatch(again -> !again.topology().cluster().corosync().equals(corosync));
    }

    Stream<Candidate> candidates() {
        return changes.stream().flatMap(change -> change.candidates().stream());
    }

    List<Edit> edits() {
        return changes.stream().map(change -> change.edit(design.topology())).toList();
    }

    Edit edit() {
        return edits().stream().reduce(Edit::and).orElseThrow();
    }
}
