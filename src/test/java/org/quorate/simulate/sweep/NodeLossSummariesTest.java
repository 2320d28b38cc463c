package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.cli.GoalCases;
import org.quorate.rules.RandomMachineRoom;
import org.quorate.simulate.quorum.Margin;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;

/// "N nodes may fail" and "can be fenced" agree with the simulations of those failures.
class NodeLossSummariesTest {

    private static final String QNETD_ON_A_NODE = """
            quorate: 4
            topology:
              hosts: [{name: n1..n4}]
              virtualMachines: [{name: witness, host: n3}]
            cluster:
              name: demo
              nodes: [{node: n1..n4}]
              quorumDevices:
                - {name: qnetd, place: witness, net: {algorithm: ffsplit, host: qnetd}, options: {votes: 1}}
            """;

    private static Facts facts(String text) {
        return Facts.of(GoalCases.parsed(text).topology());
    }

    @Test
    void qnetdFailsWithTheNodeThatRunsIt() {
        Facts facts = facts(QNETD_ON_A_NODE);

        assertThat(QuorumTable.of(facts).tolerated()).hasValue(1);
        assertThat(QuorumTable.of(facts).byCount().get(2).lost()).contains("n3");
        assertThat(Margin.of(facts, QuorumOutlook.of(facts).running(), "n1")).hasValue(1);
        assertThat(QuorumTable.of(facts(QNETD_ON_A_NODE.replace(", host: n3", ""))).tolerated()).hasValue(2);
        assertAgreement(facts);
    }

    @Test
    void aNodeWhoseFenceDeviceFailsWithItCannotBeFenced() {
        Facts facts = facts("""
                quorate: 4
                topology:
                  hosts: [{name: n1..n3}]
                cluster:
                  name: demo
                  nodes: [{node: n1..n3}]
                  resources:
                    - {primitive: kdump, agent: 'stonith:fence_kdump', parameters: {pcmk_host_list: n1 n2 n3}}
                """);

        assertThat(FencingMatrix.of(facts).rows()).allMatch(row -> row.verdict().isPossible());
        assertThat(NodeFenceability.matrix(facts).rows()).hasSize(3).allMatch(row -> row.verdict().has(Verdict.Cause.FAILS_WITH_NODE));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void theToleranceIsThatOfAllSimulatedLosses(int seed) {
        assertAgreement(Facts.of(RandomMachineRoom.of(seed).topology()));
        assertAgreement(Facts.of(RandomShop.of(seed).topology()));
    }

    private static void assertAgreement(Facts facts) {
        List<Node> nodes = facts.nodes().clusterNodes();
        int fewestFatal = nodes.size();
        for (int set = 0; set < 1 << nodes.size(); set++) {
            List<Event> losses = new ArrayList<>();
            for (int i = 0; i < nodes.size(); i++) {
                if ((set & (1 << i)) != 0) {
                    losses.add(new Event.Fail(NodeLosses.part(facts, nodes.get(i))));
                }
            }
            if (losses.size() < fewestFatal && !keepsQuorum(WhatIf.of(facts).plan(losses))) {
                fewestFatal = losses.size();
            }
        }
        assertThat(QuorumTable.of(facts).tolerated().orElse(-1)).isEqualTo(fewestFatal - 1);
    }

    private static boolean keepsQuorum(FencingPlan plan) {
        return plan.isQuorate() && plan.membership().votes().stream().anyMatch(PartitionVotes::quorate);
    }
}
