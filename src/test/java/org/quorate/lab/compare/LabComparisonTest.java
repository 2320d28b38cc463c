package org.quorate.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.designfile.DesignText;
import org.quorate.lab.LabState;
import org.quorate.lab.Observation;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;

class LabComparisonTest {

    private static final String DESIGN = """
            quorate: 3
            cluster:
              name: test
              nodes: [{node: a}, {node: b}, {node: c}, {node: d}]
              resources:
                - {primitive: fence, agent: "stonith:fence_virsh", parameters: {ip: 192.0.2.9, pcmk_host_list: "a,b,c,d"}}
                - {primitive: first, agent: "ocf:pacemaker:Dummy"}
                - {primitive: second, agent: "ocf:pacemaker:Dummy"}
                - {group: both, members: [first, second]}
              constraints:
                - {location: on-a, resource: both, node: a, score: 100}
                - {location: on-b, resource: both, node: b, score: 50}
                - {location: on-c, resource: both, node: c, score: 50}
              fencingLevels: [{level: level, node: a, index: 1, devices: [fence]}]
            """;

    /// Level 0 means that the node was not fenced.
    @ParameterizedTest
    @CsvSource({"true, 1, b, b, true", "true, 1, c, c, true", "true, 1, d, d, false", "true, 1, b, c, false", "true, 1, c, b, false",
            "true, 1, b, , false", "false, 1, b, b, false", "true, 2, b, b, false", "true, 0, b, b, false"})
    void onlyTimesAndEqualScoresMayDiffer(boolean quorate, int level, String first, String second, boolean agrees) throws Exception {
        Facts facts = Facts.of(DesignText.parse("design", DESIGN).design().topology());
        LabComparison comparison =
                new LabComparison(facts, state(facts, List.of("a", "b", "c", "d"), true, 0, "a", "a"), Optional.empty());

        StepComparison step = comparison.next(List.of(WhatIf.of(facts).words().event("fail:a")),
                state(facts, List.of("b", "c", "d"), quorate, level, first, second));

        assertThat(comparison.start().agrees()).isTrue();
        assertThat(step.agrees()).as("%s", step.resources()).isEqualTo(agrees);
    }

    @ParameterizedTest
    @CsvSource({"1, , true", "999, , false", "1, b, false"})
    void aRecoveryThatIsNotDueYetMayStillFollow(long seconds, String node, boolean hasHint) throws Exception {
        Facts facts = Facts.of(DesignText.parse("design", DESIGN).design().topology());
        LabState seen = state(facts, List.of("b", "c", "d"), true, 1, node, node);
        LabState last = new LabState(seconds * 1000, true, seen.outage(), seen.partitions(), seen.nodes(), seen.instances(), seen.fenced(),
                List.of(), List.of(), 0);

        StepComparison step = new LabComparison(facts, state(facts, List.of("a", "b", "c", "d"), true, 0, "a", "a"), Optional.empty())
                .next(List.of(WhatIf.of(facts).words().event("fail:a")), last);

        assertThat(step.earlyEnd().filter(hint -> hint.contains("after 1 s") && hint.contains("first and second")).isPresent())
                .isEqualTo(hasHint);
        assertThat(step.earlyEnd().isPresent()).isEqualTo(hasHint);
    }

    @Test
    void thePredictedDowntimeOmitsTheWaitOfClients() throws Exception {
        assertThat(predictedDowntime(DESIGN.replace("second, agent: \"ocf:pacemaker:Dummy", "second, agent: \"ocf:heartbeat:nfsserver")))
                .isEqualTo(predictedDowntime(DESIGN));
    }

    private static long predictedDowntime(String design) throws Exception {
        Facts facts = Facts.of(DesignText.parse("design", design).design().topology());
        StepComparison step = new LabComparison(facts, state(facts, List.of("a", "b", "c", "d"), true, 0, "a", "a"), Optional.empty())
                .next(List.of(WhatIf.of(facts).words().event("fail:a")), state(facts, List.of("b", "c", "d"), true, 1, "b", "b"));
        return step.resources().getLast().predicted().downtime().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"b, TIE", ", DIFFERENT"})
    void aDependentDiffersWithItsPrimary(String node, Agreement expected) throws Exception {
        String colocated = DESIGN.replace("members: [first, second]", "members: [first]").replace("constraints:",
                "constraints:\n    - {colocation: together, resource: second, with: both, score: INFINITY}");
        Facts facts = Facts.of(DesignText.parse("design", colocated).design().topology());
        LabComparison comparison =
                new LabComparison(facts, state(facts, List.of("a", "b", "c", "d"), true, 0, "a", "a"), Optional.empty());
        List<String> members = List.of("b", "c", "d");
        StepComparison tie = comparison.next(List.of(WhatIf.of(facts).words().event("fail:a")), state(facts, members, true, 1, "b", "b"));

        StepComparison step = comparison.next(List.of(WhatIf.of(facts).words().event("join")), state(facts, members, true, 0, node, "b"));

        assertThat(tie.resources()).extracting(StepComparison.ResourceRow::agreement).containsOnly(Agreement.TIE);
        assertThat(step.resources()).extracting(StepComparison.ResourceRow::agreement).containsOnly(expected);
    }

    @ParameterizedTest
    @CsvSource({"join, STOPPING, a, false", "join, CRASHED, a, false", "join, STOPPING, b, true", "crash:second, CRASHED, a, true",
            "crash:second, OPERATION_FAILED, a, false"})
    void interruptionsCountAlthoughThePlacementIsTheSame(String event, Observation.Kind kind, String node, boolean agrees)
            throws Exception {
        String monitored = DESIGN.replace("second, agent", "second, operations: [{name: monitor, interval: 10s}], agent");
        Facts facts = Facts.of(DesignText.parse("design", monitored).design().topology());
        LabState start = state(facts, List.of("a", "b", "c", "d"), true, 0, "a", "a");
        LabState after = new LabState(0, true, start.outage(), start.partitions(), start.nodes(), start.instances(), List.of(),
                List.of(new Observation(0, kind, node, "second")), List.of(), 0);

        StepComparison step = new LabComparison(facts, start, Optional.empty()).next(List.of(WhatIf.of(facts).words().event(event)), after);

        assertThat(step.differences()).isEqualTo(agrees ? List.of() : List.of("interruption of both"));
    }

    @Test
    void aServiceWithoutItsStorageIsUnavailable() throws Exception {
        String design = DESIGN.replace("first, agent: \"ocf:pacemaker:Dummy\"",
                "first, agent: 'ocf:heartbeat:Filesystem', parameters: {device: '192.0.2.7:/data', directory: /data, fstype: nfs}");
        Facts facts = Facts.of(DesignText.parse("design", design).design().topology());
        LabState start = state(facts, List.of("a", "b", "c", "d"), true, 0, "a", "a");
        LabComparison comparison = new LabComparison(facts, start, Optional.empty());
        Outcome predicted = comparison.predict(List.of(WhatIf.of(facts).words().event("unreachable:192.0.2.7@a")));
        LabState cut =
                new LabState(0, true, predicted.after().outage(facts), start.partitions(), start.nodes(), start.instances(), List.of(),
                        List.of(), List.of(), 0);

        assertThat(comparison.unavailable(cut)).extracting(each -> each.resource()).containsExactly("first", "second");
        assertThat(comparison.compare(predicted, cut).differences()).isEmpty();
        assertThat(comparison.compare(predicted, start).agrees()).isFalse();
    }

    @Test
    void aBlockedResourceThatRestartsDiffers() throws Exception {
        List<Observation> restart = List.of(new Observation(0, Observation.Kind.CRASHED, "a", "first"),
                new Observation(25_000, Observation.Kind.STARTED, "a", "first"));

        assertThat(differencesWithoutDevice(List.of(), "fail:a")).doesNotContain("placement of first");
        assertThat(differencesWithoutDevice(restart, "fail:a")).contains("placement of first");
    }

    @Test
    void aQueuedFencingIsNeverAttempted() throws Exception {
        assertThat(differencesWithoutDevice(List.of(), "fail:a", "fail:b")).doesNotContain("fencing of a", "fencing of b");
    }

    /// Node a cannot be fenced, and keeps its resources.
    private static List<String> differencesWithoutDevice(List<Observation> journal, String... events) throws Exception {
        String design = DESIGN.replace("a,b,c,d", "b,c,d,e").replace("{node: d}", "{node: d}, {node: e}").replaceAll(" *fencingLevels.*",
                "");
        Facts facts = Facts.of(DesignText.parse("design", design).design().topology());
        LabState start = state(facts, List.of("a", "b", "c", "d", "e"), true, 0, "a", "a");
        LabState after = new LabState(0, true, start.outage(), start.partitions(), start.nodes(), start.instances(),
                List.of(new LabState.Fenced("a", false, Optional.empty(), List.of(), 9_000)), journal, List.of(), 0);
        return new LabComparison(facts, start, Optional.empty())
                .next(WhatIf.of(facts).words().instants(List.of(List.of(events))).getFirst(), after).differences();
    }

    @Test
    void aStopWithoutQuorumCountsFromTheSplit() {
        LabState state = new LabState(0, true, FaultTree.of(Facts.of(Designs.cluster().design().topology())).outage(List.of()), List.of(),
                List.of(), List.of(), List.of(),
                List.of(new Observation(9_000, Observation.Kind.QUORUM_LOST, "a", ""),
                        new Observation(15_000, Observation.Kind.STOPPING, "a", "db"),
                        new Observation(25_000, Observation.Kind.STARTED, "b", "db")), List.of(), 0);
        assertThat(LabComparison.downtime("db", state)).contains(25_000L);
    }

    private static LabState state(Facts facts, List<String> members, boolean quorate, int level, String first, String second) {
        return new LabState(0, true, FaultTree.of(facts).outage(List.of()),
                List.of(new LabState.Partition(members, members.size(), 3, quorate)),
                List.of(), Stream.concat(Stream.ofNullable(first).map(node -> new LabState.Instance("first", node, false)),
                        Stream.ofNullable(second).map(node -> new LabState.Instance("second", node, false))).toList(),
                level == 0 ? List.of() : List.of(new LabState.Fenced("a", true, Optional.of(level), List.of("fence"), 999_000)),
                members.contains("a") ? List.of() : List.of(new Observation(0, Observation.Kind.CRASHED, "a", "first")),
                List.of(), 0);
    }
}
