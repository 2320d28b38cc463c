package org.quorate.app.mode.whatif.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;

/// The list of what follows from a failure.
@ExtendWith(WindowExtension.class)
class ConsequencesPanelTest {

    private static List<String> consequences(TestWindow window) {
        return window.labels("#consequences .label");
    }

    @Test
    void theyAreThoseOfTheMomentThatIsLookedAt(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("rack:rack-b");
        window.run(Command.WHAT_IF_END);
        assertThat(consequences(window)).contains("The remaining nodes keep quorum");
        ListView<?> list = window.lookup("#consequences").queryListView();
        window.settle();
        // A list only estimates the height of rows that it has not shown, so one jump can end early.
        IntStream.range(0, list.getItems().size()).forEach(row -> Frames.after(() -> list.scrollTo(row)));
        Frames.after(() -> ((VirtualFlow<?>) list.lookup(".virtual-flow")).scrollPixels(list.getHeight()));
        assertThat(consequences(window)).anyMatch(text -> text.matches("\\d+ unaffected resources"));
        Frames.after(() -> list.scrollTo(0));
        Frames.after(() -> {
            for (int i = 0; i < 20; i++) {
                window.actions().run(Command.WHAT_IF_BACK);
            }
        });
        assertThat(consequences(window)).contains("The failure is not detected yet", "node2 is lost; not detected yet")
                .doesNotContain("The remaining nodes keep quorum");
    }

    @Test
    void whatStaysUnfoldsAndEveryRowSpeaks(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("host:node3");
        window.fire("#timeline-first");
        ListView<?> list = window.lookup("#consequences").queryListView();
        int folded = list.getItems().size();
        Frames.after(() -> list.getSelectionModel().select(list.getItems().size() - 1));
        window.clickOn(".instance-fold");
        Frames.pass();
        assertThat(list.getItems()).hasSizeGreaterThan(folded);
        assertThat(window.lookup("#consequences .list-cell").queryAllAs(ListCell.class)).filteredOn(cell -> !cell.isEmpty())
                .isNotEmpty().allSatisfy(cell -> assertThat(cell.getAccessibleText()).isNotBlank());
    }

    @Test
    void whatWouldPreventItLeadsToTheInspector(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("sw-1");
        window.fire("#timeline-first");
        assertThat(consequences(window)).as("before anybody knows what happens").doesNotContain("How to prevent this");
        window.run(Command.WHAT_IF_END);
        assertThat(consequences(window)).contains("How to prevent this");
        window.fire("#show-advice");
        window.settle();
        Frames.pass();
        window.fire(".prevention .hyperlink");
        assertThat(window.lookup("#what-if-bar").tryQuery()).isEmpty();
        assertThat(window.selection().primary()).isPresent();
    }

    @Test
    void whatIsAssumedCanBeToldAndTakenBack(TestWindow window) throws Exception {
        NamedText cib = new NamedText("cib.xml", Files.readString(Path.of("samples/review-me/cib.xml")));
        window.open(Importer.read(List.of(cib), false).design());
        window.fail("node:shop1");
        Region note = window.lookup(".assumed").query();
        assertThat(note.getHeight()).as("one line").isLessThan(35);
        window.fire(".assumed .folded-note-title");
        Frames.pass();
        Region text = window.lookup(".assumption").query();
        assertThat(note.getHeight()).isGreaterThan(35 + text.getHeight());
        assertThat(window.labels(".assumption")).containsExactly("token is unknown: assuming 3000 ms");
        window.fire("#tell-token");
        window.enter(window.lookup("#assume-token").queryAs(TextField.class), "soon");
        assertThat(window.labels(".assumptions .field-error")).singleElement().asString().contains("a whole number");
        window.enter(window.lookup("#assume-token").queryAs(TextField.class), "5000");
        window.settle();
        assertThat(window.design().topology().cluster().corosync().totem()).containsEntry("token", "5000");
        assertThat(window.labels(".assumption")).isEmpty();
        assertThat(window.lookup(".what-if-chip").queryAll()).as("what is tried stays").hasSize(1);
        window.run(Command.UNDO);
        window.settle();
        assertThat(window.labels(".assumption")).hasSize(1);
    }

    @Test
    void pacemakersOwnSimulatorGivesASecondOpinion(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.WHAT_IF_MODE);
        window.settle();
        assertThat(window.lookup("#compare .text").queryText().getText()).as("an underscore is no mnemonic")
                .isEqualTo("Compare with crm_simulate");
        assertThat(window.lookup("#compare").queryButton().isDisabled()).as("nothing is tried yet").isTrue();
        window.fail("host:node1");
        window.fire("#compare");
        Frames.until(() -> consequences(window).stream()
                .anyMatch(text -> text.matches("crm_simulate [0-9.]+ (agrees|places) .*|crm_simulate is not installed.*")));
    }
}
