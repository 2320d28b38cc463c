package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.sweep.DataRisks;
import org.quorate.text.Ranges;

/// Finds the replicas and mirrors that must be synchronous for a goal with `loseData: false`, and are not known to be.
record DataConditions(SearchContext context, FailureKind kind) {

    /// @param trials those of the service
    List<Assumption> of(GoalService service, Requirement requirement, List<GoalTrial> trials) {
        if (requirement.loseData()) {
            return List.of();
        }
        boolean isUnverified = trials.stream().anyMatch(trial -> requirement.isDataUnverified(trial.effect()));
        List<Assumption> mirrors = new MirrorConditions(context, kind).onCommits(service);
        return Stream.concat(isUnverified ? replicas(service) : Stream.empty(), mirrors.stream()).distinct().toList();
    }

    /// The service can need another replicated resource after a move, so all are named if it needs none at the start.
    private Stream<Assumption> replicas(GoalService service) {
        List<ReplicaSet> unverified = ReplicaSet.of(facts()).stream()
                .filter(set -> set.nodes().stream().anyMatch(node -> DataRisks.isUnverified(set, node))).toList();
        List<ReplicaSet> needed = unverified.stream().filter(set -> needs(service, set.resource())).toList();
        return (needed.isEmpty() ? unverified : needed).stream().map(set -> Assumption.onReplication(set.resource(), kind, clause(set)));
    }

    private static String clause(ReplicaSet set) {
        String name = set.resource().name();
        if (!set.hasKnownRules()) {
            return name + " promotes only replicas with all commits";
        }
        List<String> nodes = set.nodes().stream().filter(node -> DataRisks.isUnverified(set, node)).toList();
        return "%s replicates synchronously to %s, whose replica mode is not specified".formatted(name, Ranges.sorted(nodes));
    }

    private boolean needs(GoalService service, Primitive source) {
        return DataRisks.needs(facts(), context.whatIf().running(), service.resource(), source);
    }

    private Facts facts() {
        return context.whatIf().facts();
    }
}
