package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.MissingFact;

/// The assumptions that make no verdict conditional, but may require a purchase. They are shown beside a goal that is met.
public record Premises(Facts facts) {

    /// Returns a sentence for each one on which the goals rely.
    public List<String> of(GoalMatrix matrix) {
        return of(matrix, matrix.required());
    }

    /// Returns a sentence for each one on which some cells rely.
    public List<String> of(GoalMatrix matrix, List<GoalCell> cells) {
        List<FailureKind> kinds = cells.stream().filter(GoalCell::isPromised).map(GoalCell::kind).filter(kind -> kind != FailureKind.CRASH)
                .distinct().toList();
        List<GoalFailure> failures = matrix.columns().stream().filter(column -> kinds.contains(column.kind()))
                .flatMap(column -> column.failures().stream()).toList();
        List<String> sentences = new ArrayList<>();
        mirroring().filter(_ -> takesMirror(failures)).ifPresent(sentences::add);
        capacity().filter(_ -> !failures.isEmpty()).ifPresent(sentences::add);
        return sentences;
    }

    Stream<Assumption> all() {
        return Stream.concat(mirroring().map(Assumption::note).stream(),
                capacity().map(sentence -> Assumption.note(MissingFact.CAPACITY, sentence)).stream());
    }

    private Optional<String> mirroring() {
        List<String> volumes = facts.topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream())
                .filter(lun -> !lun.mirrors().isEmpty()).map(SharedStorage.Lun::name).distinct().toList();
        return volumes.isEmpty() ? Optional.empty()
                : Optional.of("Assuming that the mirroring of " + Conditions.listed(volumes)
                        + " is synchronous and fails over automatically.");
    }

    private boolean takesMirror(List<GoalFailure> failures) {
        Set<ElementId> arrays = new HashSet<>();
        for (SharedStorage storage : facts.topology().all(SharedStorage.class).toList()) {
            storage.luns().stream().filter(lun -> !lun.mirrors().isEmpty()).forEach(lun -> {
                arrays.add(storage.id());
                arrays.addAll(lun.mirrors());
            });
        }
        for (GoalFailure failure : failures) {
            Outage outage = FaultTree.of(facts).outage(failure.parts());
            if (!arrays.stream().allMatch(outage::works)) {
                return true;
            }
        }
        return false;
    }

    private Optional<String> capacity() {
        return Optional.of("Assuming that the VMs fit on the remaining nodes: the design specifies no memory sizes.")
                .filter(_ -> MissingSizes.of(facts).isAssumed());
    }
}
