package org.quorate.lab.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.lab.LabState;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Names;

/// The predicted and observed results of one step. Times are in ms, and never count as a difference.
public record StepComparison(Outcome predicted, LabState observed, List<FencingRow> fencing, List<ResourceRow> resources,
        List<InterruptionRow> interruptions) {

    public record FencingRow(String node, Optional<LabState.Fenced> predicted, Optional<LabState.Fenced> observed) {

        public Agreement agreement() {
            return Agreement.of(predicted.map(FencingRow::essence).equals(observed.map(FencingRow::essence)));
        }

        private static List<Object> essence(LabState.Fenced fenced) {
            return List.of(fenced.succeeded(), fenced.level().filter(_ -> fenced.succeeded()));
        }
    }

    /// @param unavailable the nodes on which it runs, but cannot serve
    /// @param downtime    empty: the resource was not interrupted, or has not recovered
    public record Place(List<String> nodes, List<String> promoted, List<String> unavailable, Optional<Long> downtime) {

        boolean isSameAs(Place other) {
            return nodes.equals(other.nodes) && promoted.equals(other.promoted) && unavailable.equals(other.unavailable);
        }
    }

    public record ResourceRow(String resource, Place predicted, Place observed, Agreement agreement) {}

    /// The nodes on which a service fails, is stopped or is demoted.
    public record InterruptionRow(String service, List<String> predicted, List<String> observed, Agreement agreement) {}

    /// Returns the nodes that have quorum at the end.
    public List<String> predictedQuorum() {
        return predicted.partitions().stream().filter(each -> each.quorate() && each.acts()).flatMap(each -> each.nodes().stream())
                .filter(node -> predicted.fenced().stream().noneMatch(each -> each.possible() && each.node().equals(node))).sorted()
                .toList();
    }

    public List<String> observedQuorum() {
        return observed.partitions().stream().filter(LabState.Partition::quorate).flatMap(each -> each.nodes().stream()).distinct().sorted()
                .toList();
    }

    public Agreement quorum() {
        return Agreement.of(predictedQuorum().equals(observedQuorum()));
    }

    /// Names the results that differ, such as `fencing of node1`.
    public List<String> differences() {
        List<String> all = new ArrayList<>(quorum() == Agreement.DIFFERENT ? List.of("quorum") : List.of());
        fencing.stream().filter(row -> row.agreement() == Agreement.DIFFERENT).forEach(row -> all.add("fencing of " + row.node()));
        resources.stream().filter(row -> row.agreement() == Agreement.DIFFERENT).forEach(row -> all.add("placement of " + row.resource()));
        interruptions.stream().filter(row -> row.agreement() == Agreement.DIFFERENT)
                .forEach(row -> all.add("interruption of " + row.service()));
        return all;
    }

    /// Says which different resources are predicted to recover only after the observation ended. The lab cannot tell whether they will.
    public Optional<String> earlyEnd() {
        List<ResourceRow> awaited = resources.stream().filter(row -> row.agreement() == Agreement.DIFFERENT
                && row.observed().downtime().isEmpty() && row.predicted().downtime().orElse(0L) > observed.millis()).toList();
        List<String> names = awaited.stream().map(ResourceRow::resource).toList();
        return awaited.stream().flatMap(row -> row.predicted().downtime().stream()).max(Long::compare)
                .map(due -> "The lab stopped waiting after %d s, but the recovery of %s is predicted to take %d s. It may still follow."
                        .formatted(Downtime.toSeconds(observed.millis()), Names.listed(names, 4), Downtime.toSeconds(due)));
    }

    public boolean agrees() {
        return differences().isEmpty();
    }
}
