package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.cli.GoalCases;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.safety.CheckedDesign;

class ObstaclesTest {

    @Test
    void aSwitchWithoutPowerGetsThePowerCureAsInCheck() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts/all-on-one-switch.yaml"));
        CheckedDesign design = DesignCheck.of(Advise.CHECKER, GoalCases.parsed(text.replace("survive: [network]", "survive: [power]")));
        Weakness weakness = Advise.goals(design.design()).proposals().getFirst().weakness();
        Rules rules = Advise.CHECKER.rules();

        NoAdvice none = new Obstacles(weakness, design, rules).noAdvice(true);

        assertThat(none.text()).contains(rules.page(GoalMiss.RULE).orElseThrow().fixOfCase("power").orElseThrow());
    }
}
