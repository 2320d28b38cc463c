package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.rules.goals.CauseCase;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.CauseChain;

class CuresTest {

    private static final Facts FACTS = Facts.of(Designs.cluster().design().topology());

    /// A fault is cured by the fix of the finding that reports it.
    @ParameterizedTest
    @EnumSource(CauseChain.Kind.class)
    void eachCauseHasACureOrADecisionForTheOwner(CauseChain.Kind kind) {
        String caseId = CauseCase.of(FACTS, new CauseChain.Root(kind, List.of()), FailureKind.HOST);

        String sentence = RuleCatalogue.standard().page(GoalMiss.RULE).orElseThrow().fixOfCase(caseId).orElseThrow();

        assertThat(sentence.startsWith("Decide ")).isEqualTo(!Cures.of(kind).hasOwnCure() && kind != CauseChain.Kind.FAULT);
    }

    @ParameterizedTest
    @CsvSource({"QUORUM, '', true, power", "PATH, sw, true, power", "DEPENDENCY, netapp, true, power", "DEPENDENCY, netapp, false, storage",
            "DEPENDENCY, kvm1-ssd, false, local-disks", "DEPENDENCY, kvm1, false, server"})
    void theFailureAndTheLostObjectSelectTheCure(CauseChain.Kind kind, String lost, boolean isPowerFailure, String expected)
            throws IOException {
        Design design = GoalCases.parsed(Files.readString(Path.of("src/test/resources/cases/advice/disk-in-host.yaml")));

        String caseId = CauseCase.of(Facts.of(design.topology()), new CauseChain.Root(kind, List.of(lost)),
                isPowerFailure ? FailureKind.POWER : FailureKind.HOST);

        assertThat(caseId).isEqualTo(expected);
        assertThat(RuleCatalogue.standard().page(GoalMiss.RULE).orElseThrow().fixOfCase(caseId).orElseThrow()).doesNotStartWith("Decide ");
        assertThat(Cures.of(kind).hasOwnCure()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            payroll, node: moss1 | payroll, node: moss2 | false
            payroll, node: moss1 | payroll, node: oak1  | false
            [crash, host]        | [crash]              | false
            hv_memory: 65536     | hv_memory: 98304     | true
            """)
    void adviceKeepsServicesWhereTheyBelongAndRelaxesNoGoal(String old, String changed, boolean isAllowed) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/advice/guests-too-big.yaml"));

        assertThat(keepsDecisions(GoalCases.parsed(text), GoalCases.parsed(text.replace(old, changed)))).isEqualTo(isAllowed);
    }

    @Test
    void aSwitchStaysInItsSite() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/window-ship/ship.yaml"));

        assertThat(keepsDecisions(GoalCases.parsed(text), GoalCases.parsed(text.replace("sw-1, place: site1", "sw-1, place: engine2"))))
                .isFalse();
    }

    private static boolean keepsDecisions(Design before, Design after) {
        return OwnerDecisions.areKept(before, Facts.of(before.topology()), after, Facts.of(after.topology()));
    }
}
