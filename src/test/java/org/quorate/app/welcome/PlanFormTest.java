package org.quorate.app.welcome;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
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

    @Test
    void racksFollowTheSitesAndAnAddedQuorumDeviceIsAnnounced() {
        WaitForAsyncUtils.waitForAsyncFx(30_000, () -> {
            PlanForm form = new PlanForm();
            List<Spinner<?>> counts =
                    form.getChildren().stream().filter(Spinner.class::isInstance).<Spinner<?>>map(Spinner.class::cast).toList();
            counts.getFirst().increment(2);
            assertThat(form.plan(Infrastructure.NONE).racks()).isEqualTo(2);
            assertThat(form.getChildren()).anyMatch(
                    node -> node instanceof Label label && label.isVisible() && label.getText().equals("added to keep quorum"));

            counts.get(1).increment(4);
            counts.getFirst().increment();
            assertThat(form.plan(Infrastructure.NONE).racks()).as("the user's number stays").isEqualTo(6);
        });
    }
}
