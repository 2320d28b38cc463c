package org.quorate.lab.compare;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.lab.LabState;
import org.quorate.lab.Observation;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;

/// Compares the nodes on which each service was interrupted in one step. Every instance counts, even if others of its clone continue.
///
/// @param before the resources before the step
record Interruptions(Outcome predicted, LabState observed, List<StepComparison.ResourceRow> before) {

    /// Returns a row for each service, guest VM or supporting resource that is interrupted on either side.
    List<StepComparison.InterruptionRow> rows(Services services) {
        return services.units().stream().map(this::row).filter(row -> !row.predicted().isEmpty() || !row.observed().isEmpty()).toList();
    }

    private StepComparison.InterruptionRow row(Services.Unit unit) {
        List<StepComparison.ResourceRow> members = before.stream().filter(row -> unit.members().contains(row.resource())).toList();
        List<String> expected = members.stream().flatMap(this::predictedNodes).distinct().sorted().toList();
        List<String> seen = members.stream().flatMap(this::observedNodes).distinct().sorted().toList();
        // After a tie, the two sides begin on different nodes.
        boolean isTie = !expected.equals(seen) && expected.size() == seen.size()
                && members.stream().anyMatch(row -> row.agreement() == Agreement.TIE);
        return new StepComparison.InterruptionRow(unit.name(), expected, seen, isTie ? Agreement.TIE : Agreement.of(expected.equals(seen)));
    }

    private Stream<String> predictedNodes(StepComparison.ResourceRow member) {
        return predicted.fates().stream().filter(fate -> fate.resource().equals(member.resource()) && isInterrupted(fate, member))
                .flatMap(fate -> fate.from().stream()).filter(member.predicted().nodes()::contains);
    }

    private boolean isInterrupted(Fate fate, StepComparison.ResourceRow member) {
        return switch (fate.turn()) {
            case MOVED, RESTARTED, DEMOTED, ENDED, LOST -> true;
            case KEPT, PROMOTED, MIGRATED, STARTED, IDLE -> predicted.after().silent().contains(fate.instance());
            // A prediction leaves open whether a blocked instance still runs on its node.
            case BLOCKED -> observedNodes(member).anyMatch(node -> fate.from().equals(Optional.of(node)));
        };
    }

    /// Ignores the stop that follows a failed start, because the instance did not run on that node.
    private Stream<String> observedNodes(StepComparison.ResourceRow member) {
        Set<String> running = new HashSet<>(member.observed().nodes());
        nodes(member, Set.of(Observation.Kind.MIGRATED)).forEach(running::add);
        return nodes(member, Set.of(Observation.Kind.CRASHED, Observation.Kind.STOPPING, Observation.Kind.DEMOTED))
                .filter(running::contains);
    }

    private Stream<String> nodes(StepComparison.ResourceRow member, Set<Observation.Kind> kinds) {
        return observed.observations().stream().filter(each -> each.subject().equals(member.resource()) && kinds.contains(each.kind()))
                .map(Observation::node);
    }
}
