package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.quorate.advice.cure.DraftCase;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.safety.CheckedDesign;

/// A plan leaves a design, a text and tasks that an expert would sign.
class FinishedDraftTest {

    private record Finished(CheckedDesign result, String text, List<String> tasks) {

        static Finished draft(String name, String... replacements) throws IOException {
            Design draft = DraftCase.read(name, replacements);
            Plan plan = Advise.goals(draft);
            String text = plan.steps().stream().flatMap(step -> step.lines().stream()).map(Proposal.Line::text)
                    .collect(Collectors.joining("\n"));
            CheckedDesign result = plan.advice().getLast().after();
            assertThat(plan.isUnsafe()).as(text).isFalse();
            assertThat(result.goals().required()).as(text).allMatch(GoalCell::isPromised);
            FirstDraftLawTest.assertAppliesProvedDesign(plan, draft);
            return new Finished(result, text, plan.edit().orElseThrow().apply(draft).info().outside());
        }

        Facts facts() {
            return result.facts();
        }
    }

    @Test
    void aFindingThatKeepsAVerdictUnknownIsFixed() throws IOException {
        Finished finished = Finished.draft("ungrouped-database-in-vms");

        assertThat(finished.text()).contains("Colocate vip with db", "db, fs and vip can survive").doesNotContain("unknown", "of none");
        assertThat(finished.facts().fencing().levels("pos1")).as("its only device needs no level").isEmpty();
    }

    @Test
    void eachBmcGetsOneDeviceAndTheFirstNodeWinsAFenceRace() throws IOException {
        Finished finished = Finished.draft("unfenced-remote-nodes");

        assertThat(finished.facts().fencing().devices()).hasSize(4);
        assertThat(finished.result().findings()).extracting(Finding::rule).doesNotContain("FEN-28");
        assertThat(finished.tasks()).anyMatch(task -> task.contains("Assumed") && task.contains("ctl1 win a fence race"));
        assertThat(finished.text()).doesNotContain("unknown");
    }

    @Test
    void bmcsFenceBeforeTheWatchdogAndTheTaskForAMirrorStatesItsCondition() throws IOException {
        Finished finished = Finished.draft("unused-bmcs");

        assertThat(finished.facts().fencing().covering("blei1").map(FenceDevice::agent)).contains(FenceAgent.CONTROLLER);
        assertThat(finished.facts().fencing().steps("blei1").getFirst().devices()).containsExactly("fence-blei1");
        assertThat(finished.tasks()).anyMatch(task -> task.contains("synchronous") && task.contains("automatically"));
    }

    @Test
    void localDisksStayInTheirHostAndATimeLimitIsStatedOnce() throws IOException {
        Finished finished = Finished.draft("guests-on-one-local-disk");

        assertThat(finished.text()).doesNotContain("Move local1", "to sbd-target").containsOnlyOnce("within 300 s");
        assertThat(finished.tasks().getFirst()).contains("1 storage array, 1 switch");
    }

    @Test
    void aPduFencesThePeersOfTheNodeThatNeedsIt() throws IOException {
        String bmc = "controller: {address: \"10.7.9.{n+20}\", port: {network: oob, through: tor}}, ";
        Facts facts = Finished.draft("remote-nodes-on-one-pdu", bmc, "").facts();

        assertThat(facts.nodes().all())
                .allMatch(node -> facts.fencing().covering(node.name()).anyMatch(device -> device.agent() == FenceAgent.OUTLET));
    }

    @Test
    void sbdTargetsAreSmallAndHaveAddressesAndEachMoveIsOneTask() throws IOException {
        Finished finished = Finished.draft("remote-nodes-in-one-rack");

        assertThat(finished.facts().topology().all(SharedStorage.class)).hasSize(3)
                .allMatch(target -> target.ports().stream().anyMatch(port -> port.fixedAddress().isPresent()));
        assertThat(finished.text()).contains("Assumed address of sbd-target-3", "has no monitor").doesNotContain("array");
        assertThat(finished.tasks().getFirst()).contains("3 small iSCSI targets").doesNotContain("array");
        assertThat(finished.tasks()).filteredOn(task -> task.contains("pcs cluster stop q2")).hasSize(1);
    }
}
