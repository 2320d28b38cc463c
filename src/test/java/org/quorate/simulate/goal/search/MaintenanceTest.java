package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

class MaintenanceTest {

    private static Design onTwoRemoteNodes() throws IOException, UnusableFileException {
        return DesignFile.read(Path.of("src/test/resources/verdicts/remote-maintenance.yaml")).design();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceOnTwoRemoteNodesMissesTheGoal(boolean withShortcuts) throws IOException, UnusableFileException {
        Design design = onTwoRemoteNodes();
        SearchLimits limits = withShortcuts ? new SearchLimits(0, Long.MAX_VALUE) : SearchLimits.DEFAULT;

        GoalMatrix matrix = GoalSearch.of(Facts.of(design.topology()), limits).required(design, LocalDate.EPOCH);

        GoalCell cell = matrix.cell("shop", FailureKind.HOST).orElseThrow();
        assertThat(cell.verdict()).contains(GoalVerdict.NOT_MET);
        assertThat(cell.worst().orElseThrow().replay()).containsExactly("--do", "standby:w1", "--then", "host:w2");
    }

    @Test
    void theReplayNamesTheGoal() throws IOException, UnusableFileException, UnclearEventException {
        Design design = onTwoRemoteNodes();
        WhatIf whatIf = WhatIf.of(Facts.of(design.topology()));
        List<Outcome> steps = whatIf.play(whatIf.words().instants(List.of(List.of("standby:w2"), List.of("host:w1"))));

        List<StepGoals.Result> results = new StepGoals(whatIf, design, LocalDate.EPOCH).results(steps.subList(0, 1), steps.getLast());

        assertThat(results).extracting(StepGoals.Result::verdict).containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void aRemoteNodeThatCanRunNoServiceIsLeftOut() {
        Designs designs = Designs.cluster().hosts(2).remote("used").remote("idle").resource("web").location("web", "idle", "-INFINITY");

        assertThat(Maintenance.of(Facts.of(designs.design().topology())).nodes()).extracting(Node::name)
                .containsExactlyInAnyOrder("node1", "node2", "used");
    }
}
