package org.quorate.app.view.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeoutException;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class CapacityTabTest {

    @BeforeEach
    void openWithThreeActions(TestWindow window) throws TimeoutException {
        window.open(TestWindow.read(Path.of("src/test/resources/fixed-designs/three-node-remotes-guests.yaml")));
        window.run(Command.COMMAND_PALETTE);
        Frames.after(() -> window.lookup("#finder-field").queryAs(TextField.class).setText("headroom"));
        window.push(KeyCode.ENTER);
        window.settle();
    }

    private static List<String> figures(TestWindow window) throws TimeoutException {
        window.settle();
        return window.lookup("#capacity-headline .figure").queryAllAs(Text.class).stream().map(each -> each.getText().replaceAll("\\D", ""))
                .toList();
    }

    @Test
    void theGuestSizeAndSituationsAreEditsOfTheDesign(TestWindow window) throws Exception {
        assertThat(figures(window)).containsExactlyInAnyOrder("20", "12");
        assertThat(window.lookup("#capacity-warning").tryQuery()).isPresent();
        TextField memory = window.lookup("#capacity-guestMemory").query();
        window.enter(memory, "much");
        assertThat(window.session().isUntouched()).isTrue();

        window.enter(memory, "32");
        assertThat(window.design().topology().intentions().guestMemory()).contains(32 * 1024);
        assertThat(figures(window)).contains("3");
        window.interact(window.session()::undo);
        assertThat(memory.getText()).isEqualTo("8");

        window.interact(() -> window.lookup("#capacity-add").queryAs(MenuButton.class).getItems().getFirst().fire());
        window.settle();
        window.fire("#capacity-node-2");
        assertThat(window.lookup(".capacity-failed").queryAll()).as("the last node loses quorum and resets").hasSize(3);

        Path file = Files.writeString(window.home().resolve("capacity.csv"), "mine");
        window.dialogs().willChoose(file);
        window.fire("#export-csv");
        assertThat(Files.readAllLines(file)).hasSize(1 + window.lookup(".capacity-row").queryAll().size());
        assertThat(file.resolveSibling("capacity.csv.1.bak")).hasContent("mine");
        assertThat(window.lookup(".note .label").queryLabeled().getText()).contains("capacity.csv.1.bak");
    }

    @Test
    void whatIfAddsItsScenario(TestWindow window) throws TimeoutException {
        window.fail("rack-b");
        window.run(Command.SHOW_CAPACITY);
        window.settle();

        assertThat(window.lookup("#capacity-scenario-0").queryAs(RadioButton.class).isSelected()).isTrue();
        assertThat(window.lookup(".capacity-stack .free").queryAll()).hasSize(12);
        assertThat(window.lookup("#capacity-guestMemory").query().isDisabled()).isTrue();
    }
}
