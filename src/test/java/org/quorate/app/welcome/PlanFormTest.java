package org.quorate.app.welcome;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.compose.plan.Infrastructure;
import org.quorate.compose.plan.Plan;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(ApplicationExtension.class)
class PlanFormTest {

    @Test
    void addressesInTheNetworkOfTheClusterNodesStayInIt() {
        Plan plan = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> {
            PlanForm form = new PlanForm();
            ((TextField) form.lookup("#plan-first-guest")).setText("172.16.0.9");
            TextField first = (TextField) form.lookup("#plan-first-node");
            first.clear();
            "192.168.5.11".chars().forEach(typed -> first.appendText(Character.toString(typed)));
            return form.plan(Infrastructure.NONE);
        });

        assertThat(plan.remotes().first()).isEqualTo("192.168.5.61");
        assertThat(plan.guests().first()).isEqualTo("172.16.0.9");
        assertThat(plan.secondLink()).contains("10.0.1.11");
    }
}
