package org.quorate.simulate.goal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.DesignCheck;

/// A service prefers one guest node, whose disks are on one array. Pacemaker can start it in another guest, which may lack its software.
class StrayServiceTest {

    private static GoalCell rack(String placeOfArray) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/conditions/preferred-guest.yaml"));
        Design design = DesignText.parse("design.yaml", text.replace("name: san-1,", "name: san-1," + placeOfArray)).design();
        return DesignCheck.of(Advise.CHECKER, design).verdicts().including(List.of(FailureKind.RACK)).cell("cad", FailureKind.RACK)
                .orElseThrow();
    }

    @Test
    void aRecoveryOutsideThePreferredGuestDoesNotMeetAGoal() throws Exception {
        GoalCell cell = rack(" place: rack-1,");

        assertThat(cell.verdict()).contains(GoalVerdict.UNKNOWN);
        assertThat(cell.gap().orElseThrow().text()).contains("cad starts on g-maps, which may lack its software and data");
    }

    @Test
    void aFactThatCanLeadToSuchARecoveryIsAskedFor() throws Exception {
        assertThat(rack("").conditions()).extracting(Assumption::fact).contains(MissingFact.PLACE);
    }
}
