package org.quorate.app.view.goals;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignText;
import org.quorate.simulate.goal.search.WeakDesigns;

@ExtendWith(WindowExtension.class)
class MissingTimeTest {

    @Test
    void aMetGoalIsExplainedBeforeItsOnlyMissingTime(TestWindow window) throws Exception {
        window.open(WeakDesigns.read("two-buildings", "place: site1", "place: qnetd-site", " +memory: 65536\n", "", "memory: 32768, ", "",
                "quorate: 4", "quorate: 6", "mirrors: ", "witness: qnetd-site, mirrors: "));
        window.run(Command.VIEW_GOALS);
        window.settle();
        window.clickOn("#goal-0-site");
        window.settle();

        assertThat(window.labels("#goal-title")).singleElement().asString().contains("lis-db recovers in about");
        assertThat(window.lookup(".goal-answer .text-field").queryAll()).hasSize(1);
        assertThat(window.lookup("#goal-why").query().getLayoutY()).isLessThan(window.lookup(".goal-answer").query().getLayoutY());

        window.fire("#goals-add-data");
        window.settle();
        window.enter(window.lookup("#answer-memory .text-field").query(), "64 GiB");
        window.settle();
        assertThat(window.lookup(".goal-answer").query().isFocusWithin()).as("the next question has the focus").isTrue();
    }

    @Test
    void anUnknownTimeLeadsToItsField(TestWindow window) throws Exception {
        window.open(FixedDesigns.named("two-node-qdevice"));
        window.run(Command.VIEW_GOALS);
        window.settle();
        window.clickOn("#goal-0-host");
        window.settle();
        window.fire("#answer-inspector");

        Frames.until(() -> window.lookup("#inspector #field-times").tryQuery().filter(field -> field.isFocusWithin()).isPresent());
        assertThat(window.selection().ids()).hasSize(1);
    }

    @Test
    void enterAppliesTheValuesOfAllCards(TestWindow window) throws Exception {
        window.open(WeakDesigns.read("two-buildings", "place: site1", "place: qnetd-site", " +memory: 65536\n", ""));
        window.run(Command.VIEW_GOALS);
        window.settle();
        window.fire("#goals-add-data");
        window.settle();

        enter(window, "#answer-times .text-field", "77");
        enter(window, "#answer-memory .text-field", "96 GiB");
        window.tap(KeyCode.ENTER);
        Frames.pass();
        window.settle();

        assertThat(window.design().topology().elements().toString()).contains("98304").containsPattern("start=\\w+\\[(77|PT1M17S)");
    }

    private static void enter(TestWindow window, String query, String text) {
        TextField field = window.lookup(query).queryAs(TextField.class);
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
        });
    }

    @Test
    void aGuestNodeWithoutAServiceGetsAdvice(TestWindow window) throws Exception {
        window.open(DesignText.parse("guest.yaml", """
                quorate: 4
                cluster:
                  name: c
                  nodes: [{node: node1..node3}]
                  resources: [{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', meta: {remote-node: guest}}]
                """).design());
        window.run(Command.VIEW_GOALS);
        window.settle();

        assertThat(window.labels("#goals-main .label")).anyMatch(text -> text.contains("Add the service that runs in it"));
    }
}
