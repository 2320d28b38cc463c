package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cli.SimulateAnswer;
import org.quorate.e2e.TestBed.Event;

/// Pulls the network cable of the machine that runs the writer, and compares the recovery with `quorate simulate`.
/// The machine keeps running, so the writer would run twice if fencing had no effect.
///
/// @param earlierSteps the events that have led to the cluster's state, for `simulate`
record IsolationTrial(EmulatedCluster cluster, String victim, List<String> earlierSteps) {
    private static final Pattern FENCED = Pattern.compile("<fence_event (?=[^>]*status=\"success\")[^>]*target=\"([^\"]+)\"");
    /// The number of writes, one a second, for which the recovered writer is watched.
    private static final int WRITES = 10;

    /// Returns the kinds of event that stopped the victim.
    List<String> assertFencedBy(String device) {
        return assertFenced(device, predict(cut(victim)), "cut");
    }

    /// The same for a victim whose kernel halts.
    List<String> assertHangFencedBy(String device) {
        return assertFenced(device, predict("fail:host:" + victim), "hang");
    }

    void assertRunsTwice() {
        SimulateAnswer predicted = predict(cut(victim));
        assertThat(predicted.warnings()).contains("not-reset");

        List<Event> events = cause("cut");

        assertThat(events).filteredOn(event -> event.machine().equals(victim)).extracting(Event::kind).containsOnly("CUT", "WRITE");
        assertThat(events.stream().dropWhile(event -> !isRecoveredWrite(event)).filter(IsolationTrial::isWrite)).extracting(Event::machine)
                .containsOnly(victim, predicted.node("writer"));
    }

    private List<String> assertFenced(String device, SimulateAnswer predicted, String fault) {
        assertThat(predicted.warnings()).doesNotContain("not-reset");
        assertThat(predicted.fenced()).singleElement().asString().startsWith(victim + " by ").contains("[" + device + "]");
        String successor = predicted.node("writer");
        String before = cluster.status();
        assertThat(ClusterStatus.running(before)).containsEntry("writer", victim);

        List<Event> events = cause(fault);

        String after = cluster.status();
        assertThat(fenced(after)).containsExactlyInAnyOrderElementsOf(Stream.concat(fenced(before).stream(), Stream.of(victim)).toList());
        assertThat(ClusterStatus.running(after)).containsEntry("writer", successor);
        Event recovery = events.stream().filter(this::isRecoveredWrite).findFirst().orElseThrow();
        List<Event> outage = events.subList(0, events.indexOf(recovery));
        assertThat(outage).extracting(Event::machine).containsOnly(victim);
        assertThat(outage).extracting(Event::kind).contains("WRITE").containsAnyOf("RESET", "POWER-OFF");
        assertThat(events.subList(outage.size(), events.size())).filteredOn(IsolationTrial::isWrite).extracting(Event::machine)
                .containsOnly(successor);
        List<Event> fencing = outage.stream().skip(1).filter(event -> !isWrite(event)).toList();
        double cut = events.getFirst().time();
        double worstCase = predicted.seconds("services", "bound").getLast();
        System.out.printf("%s by %s: %s at %.0f s; writer on %s at %.0f s, predicted %.0f s, worst case %.0f s%n", victim, device,
                fencing.getFirst().kind(), fencing.getFirst().time() - cut, successor, recovery.time() - cut,
                predicted.seconds("services", "typical").getLast(), worstCase);
        assertThat(recovery.time() - cut).isLessThan(worstCase);
        return fencing.stream().map(Event::kind).toList();
    }

    static String cut(String machine) {
        return "fail:host:" + machine + "/port1";
    }

    static String reconnection(String machine) {
        return "return:host:" + machine + "/port1,return:host:" + machine;
    }

    /// Returns the machines that have written since the boot, with an entry for each change of machine.
    static List<String> writers(TestBed bed) {
        List<String> writers = new ArrayList<>();
        for (Event event : bed.events()) {
            if (isWrite(event) && (writers.isEmpty() || !writers.getLast().equals(event.machine()))) {
                writers.add(event.machine());
            }
        }
        return writers;
    }

    private SimulateAnswer predict(String event) {
        List<String> arguments = new ArrayList<>(List.of(cluster.design().toString()));
        for (String step : Stream.concat(earlierSteps.stream(), Stream.of(event)).toList()) {
            arguments.add((arguments.size() == 1 ? "--do=" : "--then=") + step);
        }
        return SimulateAnswer.to(arguments.toArray(String[]::new));
    }

    /// Returns the events from the cut until the writer has recovered.
    private List<Event> cause(String fault) {
        TestBed bed = cluster.bed();
        int earlier = bed.events().size();
        bed.control(fault, victim);
        return TestBed.until("another machine writes",
                () -> bed.events().stream().skip(earlier).dropWhile(event -> !event.kind().equals("CUT")).toList(),
                events -> events.stream().filter(this::isRecoveredWrite).count() >= WRITES);
    }

    private boolean isRecoveredWrite(Event event) {
        return isWrite(event) && !event.machine().equals(victim);
    }

    private static boolean isWrite(Event event) {
        return event.kind().equals("WRITE");
    }

    static List<String> fenced(String status) {
        return FENCED.matcher(status).results().map(match -> match.group(1)).toList();
    }
}
