package org.quorate.app.dialog.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.blueprint.Distributions;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Site;
import org.quorate.template.Template;
import org.quorate.template.Templates;

@ExtendWith(WindowExtension.class)
class BlueprintDialogTest {

    @Test
    void aDatabaseInTwoZonesIsCreatedAndItsScenariosRun(TestWindow window) throws Exception {
        window.run(Command.NEW);
        window.write("pgsqlms");
        window.clickOn("#platform-azure");
        type(window, "nodes", "db1, db2");
        Frames.after(() -> window.lookup("#blueprint-value-distribution").<String>queryComboBox().setValue("debian-12"));
        Frames.until(() -> !window.lookup("#blueprint-summary").queryLabeled().getText().isEmpty());
        assertThat(window.lookup("#blueprint-results .ok-icon").queryAll()).hasSize(3);
        assertThat(window.lookup("#blueprint-script").queryTextInputControl().getText()).contains("db1:db1;db2:db2");
        assertThat(window.lookup("#blueprint-results .muted").queryAllAs(Labeled.class)).extracting(Labeled::getText)
                .containsSubsequence("Before the deployment", "1", "2");
        window.clickOn("#blueprint-apply");
        window.settle();

        assertThat(window.design().topology().all(Site.class)).hasSize(2);
        assertThat(window.design().info().pacemaker()).contains("2.1.5");
        assertThat(window.lookup("#blueprint-dialog").tryQuery()).isEmpty();
    }

    @Test
    void theDistributionHasADefaultAndCanBeLeftOut(TestWindow window) throws Exception {
        window.run(Command.NEW);
        window.write("pgsqlms");
        ComboBox<String> distribution = window.lookup("#blueprint-value-distribution").queryComboBox();
        assertThat(distribution.getValue()).isEqualTo("debian-13");

        Frames.after(() -> distribution.setValue(""));
        window.clickOn("#blueprint-apply");
        window.settle();

        assertThat(window.design().topology().all(ClusterNode.class)).isNotEmpty().allMatch(node -> node.platform().isEmpty());
    }

    @Test
    void valuesSurviveAnotherCardAndABadOneBlocksTheButton(TestWindow window) throws Exception {
        window.run(Command.NEW);
        Templates.all().forEach(_ -> window.tap(KeyCode.RIGHT));
        assertThat(window.lookup("#platform-aws").query().isDisabled()).isTrue();
        type(window, "nodes", "alone");
        window.tap(KeyCode.RIGHT);
        assertThat(window.lookup("#platform-aws").query().isDisabled()).isFalse();
        assertThat(window.lookup("#blueprint-value-nodes").queryTextInputControl().getText()).isEqualTo("alone");
        Frames.until(() -> window.lookup("#blueprint-apply").query().isDisabled());
        window.tap(KeyCode.ESCAPE);
        assertThat(window.lookup("#blueprint-dialog").tryQuery()).isEmpty();
    }

    @Test
    void addingIsConfirmedAndIsOneUndoStep(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.run(Command.INSERT_WORKLOAD);
        assertThat(window.lookup("#starter-two-node-qdevice").tryQuery()).isEmpty();
        window.write("mssql");
        window.dialogs().willAnswer("Cancel", "Add");
        window.fire("#blueprint-apply");
        assertThat(window.design()).isSameAs(before);
        window.fire("#blueprint-apply");
        assertThat(window.design().topology().named(Clone.class, "ag-clone")).isPresent();
        window.run(Command.UNDO);
        assertThat(window.design()).isEqualTo(before);
    }

    @Test
    void aRangeIsListedAsPairs(TestWindow window) throws Exception {
        window.run(Command.NEW);
        window.write("lustre");

        type(window, "oss", "oss[09-12]");

        assertThat(window.lookup("#blueprint-pairs-oss").<String>queryListView().getItems())
                .containsExactly("oss09 and oss10", "oss11 and oss12");
        window.tap(KeyCode.ESCAPE);
    }

    @Test
    void aTemplateTakesItsNumbersAndACurrentDistribution(TestWindow window) throws Exception {
        window.run(Command.NEW);
        window.write("pgsqlms");
        type(window, "nodes", "db1, db2");
        Frames.after(() -> window.lookup("#blueprint-search").queryTextInputControl().setText("template guest"));
        assertThat(window.lookup("#blueprint-value-nodes").queryTextInputControl().getText()).isEqualTo("3");

        for (String wrong : List.of("4", "17", "many")) {
            type(window, "nodes", wrong);
            Frames.until(() -> window.lookup("#blueprint-apply").query().isDisabled());
        }
        type(window, "nodes", "5");
        window.fire("#blueprint-apply");

        assertThat(window.design().topology().all(ClusterNode.class)).hasSize(5);
        assertThat(Distributions.of(window.design())).isEqualTo("debian-13");
    }

    @Test
    void nothingIsCutOffForATemplate(TestWindow window) throws Exception {
        window.run(Command.NEW);
        for (Template template : Templates.all()) {
            assertThat(window.lookup("#starter-" + template.name() + " > .label").queryAllAs(Labeled.class)).hasSize(2)
                    .allSatisfy(BlueprintDialogTest::assertIsWhole);
            assertThat(window.lookup(".blueprint-label").queryAllAs(Labeled.class)).hasSize(template.parameters().size() + 1)
                    .allSatisfy(BlueprintDialogTest::assertIsWhole);
            window.tap(KeyCode.RIGHT);
        }
        window.tap(KeyCode.ESCAPE);
    }

    private static void assertIsWhole(Labeled label) {
        assertThat(((Text) label.lookup(".text")).getText()).isEqualTo(label.getText());
    }

    private static void type(TestWindow window, String parameter, String value) {
        Frames.after(() -> window.lookup("#blueprint-value-" + parameter).queryTextInputControl().setText(value));
    }
}
