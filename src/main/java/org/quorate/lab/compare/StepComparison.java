package org.quorate.lab.compare;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.lab.LabState;
import org.quorate.simulate.whatif.Outcome;

/// The predicted and observed results of one step. Times are in ms, and never count as a difference.
public record StepComparison(Outcome predicted, LabState observed, List<FencingRow> fencing, List<ResourceRow> resources) {

    public record FencingRow(String node, Optional<LabState.Fenced> predicted, Optional<LabState.Fenced> observed) {

        public Agreement agreement() {
            return Agreement.of(predicted.map(FencingRow::essence).equals(observed.map(FencingRow::essence)));
        }

        private static List<Object> essence(LabState.Fenced fenced) {
            return List.of(fenced.succeeded(), fenced.level().filter(_ -> fenced.succeeded()));
        }
    }

    /// @param downtime empty: the resource was not interrupted, or has not recovered
    public record Place(List<String> nodes, List<String> promoted, Optional<Long> downtime) {

        boolean isSameAs(Place other) {
            return nodes.equals(other.nodes) && promoted.equals(other.promoted);
        }
    }

    public record ResourceRow(String resource, Place predicted, Place observed, Agreement agreement) {}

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

    public boolean agrees() {
        return quorum() == Agreement.SAME && Stream.concat(fencing.stream().map(FencingRow::agreement),
                resources.stream().map(ResourceRow::agreement)).noneMatch(Agreement.DIFFERENT::equals);
    }
}
