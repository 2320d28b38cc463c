package org.quorate.app.panel.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.FencingUser;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.compose.services.AgentChange;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// The items of the status bar.
@ExtendWith(WindowExtension.class)
class StatusItemsTest {

    @Test
    void theyLeadToThePanelsOfTheMode(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        Frames.until(() -> !window.lookup("#status-problems").queryButton().getText().isEmpty());
        assertThat(window.lookup("#status-problems").query().isVisible()).isTrue();
        assertThat(window.lookup("#status-problems").query().getAccessibleText()).as("a skipped rule has not passed")
                .startsWith("Findings, open").endsWith("skipped");
        window.run(Command.SCENARIOS);
        window.settle();
        assertThat(window.lookup("#status-problems").query().getParent().isVisible()).isFalse();
        assertThat(window.lookup("#status-mode-1-text").queryAs(Label.class).getText()).isEqualTo("What-if: the design is not changed");
        assertThat(window.lookup("#consequences").tryQuery()).isEmpty();
        window.clickOn("#status-mode-2");
        Frames.pass();
        assertThat(window.lookup("#consequences").tryQuery()).isPresent();
        window.run(Command.WHAT_IF_MODE);
        window.clickOn("#status-problems");
        Frames.pass();
        assertThat(window.lookup("#status-problems").query().getParent().isVisible()).isTrue();
    }

    @Test
    void theSignOfTheFindingsDoesNotFlickerAtAnEdit(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        Label problems = window.lookup("#status-problems .label").queryAs(Label.class);
        Node sign = problems.getGraphic();
        Frames.after(() -> {
            window.session().commit(Edit.put("Add", new Site(ElementId.of("far"), "far", Optional.empty())));
            assertThat(problems.getGraphic()).isSameAs(sign);
        });
    }

    @Test
    void aNarrowBarShortensWordsBeforeItCutsThem(TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(5).fenceEach().resource("web").design());
        window.settle();
        Region bar = window.lookup(".status-bar").queryAs(Region.class);
        Button fencing = window.lookup("#status-fencing").queryButton();

        Frames.after(() -> {
            bar.resize(2000, bar.getHeight());
            bar.layout();
            assertThat(fencing.getText()).isEqualTo("5 of 5 can be fenced, unless the BMC fails too");
            bar.resize(1280, bar.getHeight());
            bar.layout();
            assertThat(fencing.getText()).isEqualTo("5 of 5, unless the BMC fails too");
            assertThat(fencing.getAccessibleText()).isEqualTo("Fencing, open: 5 of 5 can be fenced, unless the BMC fails too");
            assertThat(bar.lookupAll(".status-step")).hasSize(6)
                    .allSatisfy(step -> assertThat(((Button) step).getWidth()).isGreaterThanOrEqualTo(step.prefWidth(-1)));
        });
    }

    @Test
    void fencingIsSetUpFromTheBarWhichThenHasTheWordsOfTheDialog(TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(3).remote("r1").remote("r2").design());
        window.settle();
        Node fencing = window.lookup("#status-fencing").query();
        assertThat(fencing.getAccessibleText()).isEqualTo("Fencing, failed: 0 of 5 can be fenced");

        window.clickOn(fencing);
        FencingUser user = new FencingUser(window);
        user.awaitForecast();
        assertThat(window.labels("#fencing-verdict .label")).containsExactly("5 of 5 can be fenced", "unless the BMC fails too");
        user.apply();
        window.settle();

        assertThat(fencing.getAccessibleText()).isEqualTo("Fencing, open: 5 of 5 can be fenced, unless the BMC fails too");
        window.clickOn(fencing);
        Frames.pass();
        assertThat(window.labels(".matrix-verdict")).hasSize(5).containsOnly("can be fenced, unless the BMC fails too");
    }

    @Test
    void cablesSelectsThePortWithoutASwitch(TestWindow window) throws Exception {
        window.open(StepsTest.cabled(1));
        window.settle();

        window.clickOn("#status-cables");
        Frames.pass();

        assertThat(window.labels("#status-selected-line")).singleElement().asString().contains("host1", "switch not stated");
    }

    @Test
    void noGoalsAreNoWarningAndNothingIsGreenInAnEmptyDesign(TestWindow window) throws Exception {
        window.run(Command.NEW_EMPTY);
        window.settle();

        assertThat(window.lookup("#status-goals").query().getAccessibleText()).isEqualTo("Goals, no verdict: none stated");
        assertThat(window.lookup(".status-step .ok-icon").queryAll()).isEmpty();
        assertThat(window.lookup("#status-problems").query().getAccessibleText()).isEqualTo("Findings, no verdict: none");
        assertThat(window.labels(".status-bar .label")).doesNotContain("Saved");
    }

    @Test
    void aChangeOfAgentSaysWhatItRemovesAndIsOneStep(TestWindow window) throws Exception {
        Design before = Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").param("f", "lanplus", "1").design();
        window.open(before);
        Primitive device = window.design().topology().named(Primitive.class, "f").orElseThrow();

        window.commit(Edit.put("Change agent", AgentChange.of(device, AgentName.stonith("fence_kdump"))));

        assertThat(window.labels(".note .label")).anyMatch(text -> text.startsWith("Removed") && text.contains("lanplus"));
        window.run(Command.UNDO);
        assertThat(window.design().topology()).isEqualTo(before.topology());
    }
}
