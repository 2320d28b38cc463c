package org.quorate.simulate.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.simulate.agreement.ActionComparison.Difference;
import org.quorate.simulate.agreement.ActionComparison.Kind;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.schedule.Action.Wait;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.TimelineStep;

class ActionComparisonTest {

    private static final Path CASES = Path.of("src/test/resources/agreement");

    @ParameterizedTest
    @ValueSource(strings = {"n1", "shutdown:n1", "standby:n1"})
    void clonesOnRemoteNodesContinueWhenTheirConnectionsMove(String event) throws IOException, UnusableFileException {
        Outcome outcome = confirmed(design("clone-on-remote-nodes.yaml"), event);

        assertThat(outcome.fates()).filteredOn(fate -> fate.resource().equals("worker")).hasSize(13)
                .allMatch(fate -> fate.turn() == Turn.KEPT);
    }

    @Test
    void aResourceThatRequiresOnlyQuorumStartsBeforeFencingEnds() throws IOException, UnusableFileException {
        Outcome outcome = confirmed(design("requires-quorum.yaml"), "split:n2/n1+n3");

        assertThat(first(outcome, TimelineStep.Kind.SERVICES).begin()).isLessThan(first(outcome, TimelineStep.Kind.FENCING).typical());
    }

    @Test
    void rulesReadPromotionScores() throws IOException, UnusableFileException {
        Path file = CASES.resolve("promotion-score-rule.crm");
        Design design = Importer.read(List.of(new NamedText(file.toString(), Files.readString(file))), false).design();

        assertThat(Play.on(design).condition().placement()).containsEntry("vip", "n1");
        assertThat(Gap.of(Facts.of(design.topology()))).noneMatch(gap -> gap.toString().contains("master-db"));
        assertThat(confirmed(design, "node:n1").after().placement()).containsEntry("vip", "n2");
    }

    @Test
    void aRemoteNodeIsFencedIfItsConnectionCanRunNowhere() throws IOException, UnusableFileException {
        Outcome outcome = confirmed(design("clone-on-remote-nodes.yaml"), "n1", "standby:n2", "standby:n3");

        assertThat(outcome.fenced()).extracting(FencingOutcome::node).contains("n1", "r01").doesNotContain("r02");
    }

    @Test
    void reportsAMissingActionAndAWrongWait() {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node1", "100")
                .location("web", "node2", "50").design();
        Outcome outcome = confirmed(design, "host1");
        Action start = new Action(Task.START, "web", "node2");
        Map<Action, Wait> wrong = new HashMap<>(outcome.actions());
        wrong.remove(Action.fence("node1"));
        wrong.put(start, Wait.NOT_FOR_FENCING);

        assertThat(differences(design, Components.with(outcome, "actions", wrong))).containsExactlyInAnyOrder(
                new Difference(start, Kind.WAIT_ONLY_SCHEDULED), new Difference(Action.fence("node1"), Kind.ONLY_SCHEDULED));
    }

    private static TimelineStep first(Outcome outcome, TimelineStep.Kind kind) {
        return outcome.timeline().stream().filter(step -> step.kind() == kind).findFirst().orElseThrow();
    }

    private static Design design(String name) throws IOException, UnusableFileException {
        return DesignFile.read(CASES.resolve(name)).design();
    }

    private static Outcome confirmed(Design design, String... events) {
        Outcome outcome = Play.on(design).then(events);
        assertThat(differences(design, outcome)).isEmpty();
        return outcome;
    }

    private static List<Difference> differences(Design design, Outcome outcome) {
        RealTool.require("crm_simulate");
        Facts facts = Play.engine(design).facts();
        return ActionComparison.of(engine -> WhatIf.of(facts, engine), List.of(outcome), CrmSimulate.find(60).orElseThrow()).differences();
    }
}
