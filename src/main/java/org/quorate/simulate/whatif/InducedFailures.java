package org.quorate.simulate.whatif;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Replication;

/// Finds the failures that a planned recovery causes. The prediction is then repeated with them.
final class InducedFailures {

    private InducedFailures() {
    }

    /// For operations that time out, see [InducedTimeouts].
    static List<Event> in(Facts facts, ClusterCondition before, Outcome planned) {
        return Stream.concat(siteFailures(before.replication(), planned), RemoteConsequences.induced(facts, before, planned))
                .filter(failure -> !planned.events().contains(failure)).toList();
    }

    /// Returns the crashes that follow from an outcome: a primary fails together with any worker of its site.
    private static Stream<Event> siteFailures(Replication replication, Outcome planned) {
        return replication.known().flatMap(each -> planned.fates().stream()
                .filter(fate -> fate.resource().equals(each.resource()) && fate.role().before() && fate.from().equals(fate.to()))
                .flatMap(fate -> fate.from().stream())
                .filter(leader -> each.set().site(leader).stream().skip(1).anyMatch(worker -> fails(each.resource(), worker, planned)))
                .map(leader -> new Event.Crash(Part.of(each.set().resource().id()), Optional.of(leader))));
    }

    private static boolean fails(String resource, String worker, Outcome planned) {
        return planned.after().standby().contains(worker) ? planned.fenced().stream().anyMatch(each -> each.node().equals(worker))
                : planned.fates().stream().anyMatch(
                        fate -> fate.resource().equals(resource) && fate.from().equals(Optional.of(worker)) && fate.turn() != Turn.KEPT);
    }
}
