package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.ElementId;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class ClosingTest {

    private static final Edit ADD = Edit.put("Add", new Site(ElementId.of("far"), "far", Optional.empty()));

    @Test
    void theQuestionSaysThatTheFileIsGone(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(ADD);
        Files.delete(file);
        window.run(Command.CLOSE);
        assertThat(window.dialogs().asked().getLast()).contains(file.getFileName() + " no longer exists on disk.");
    }

    @Test
    void aDesignThatIsSavedAsItIsClosedGetsItsPicture(TestWindow window) throws Exception {
        window.run(Command.NEW_EMPTY);
        window.commit(ADD);
        window.settle();
        Path pictures = window.home().resolve("recent");
        int before = count(pictures);
        window.dialogs().willAnswer("Save");
        window.dialogs().willChoose(window.home().resolve("closed.yaml"));
        window.run(Command.CLOSE);
        Frames.until(() -> count(pictures) > before);
    }

    private static int count(Path folder) {
        String[] names = folder.toFile().list((_, name) -> !name.endsWith(".tmp"));
        return names == null ? 0 : names.length;
    }

    @Test
    void whatIsCutAndNotPastedIsAskedAbout(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("remote1"));
        window.run(Command.CUT);
        window.run(Command.SAVE);
        window.dialogs().willAnswer("Restore", "Cancel");
        Frames.after(() -> window.stage().fireEvent(new WindowEvent(window.stage(), WindowEvent.WINDOW_CLOSE_REQUEST)));
        assertThat(window.dialogs().asked()).hasSize(2).first().asString().startsWith("Restore remote1?");
        assertThat(window.design().topology().find(ElementId.of("remote1"))).isPresent();
    }

    @Test
    void savingSaysThatARefusedTextIsLeftOut(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("remote1"));
        window.run(Command.RENAME);
        Frames.after(() -> {
            window.lookup("#canvas-rename").queryTextInputControl().setText("node1");
            window.actions().run(Command.SAVE);
            assertThat(window.labels(".note .label")).anyMatch(text -> text.contains("red field"));
        });
    }
}
