package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.control.Button;
import javafx.scene.control.TreeView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;

/// Designs that are opened, and files that change under the window.
@ExtendWith(WindowExtension.class)
class OpeningTest {

    @Test
    void aDesignIsShownAndRemembered(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        assertThat(window.stage().getTitle()).isEqualTo(file.getFileName() + " – Quorate");
        window.run(Command.PANEL_OUTLINE);
        assertThat(window.lookup("#outline").queryAs(TreeView.class).getRoot().getChildren()).isNotEmpty();
        assertThat(window.settings().recent()).containsExactly(file);
    }

    @Test
    void anUnusableFileIsToldAndTheDesignStays(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.open(Files.writeString(window.home().resolve("broken.yaml"), "quorate: 1\ntopology:\n  hosts:\n    - name: [\n"));
        Frames.until(() -> !window.dialogs().asked().isEmpty());
        assertThat(window.dialogs().asked().getFirst()).startsWith("broken.yaml cannot be opened.").contains("Line ").contains("unchanged");
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aFileThatChangedOnDiskIsNoticed(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        DesignFile.write(file, FixedDesigns.named("two-node-qdevice"), Comments.NONE);
        Frames.until(() -> window.lookup("#changed-on-disk").tryQuery().isPresent());
        assertThat(window.labels("#changed-on-disk .label")).first().asString()
                .matches("three-node.yaml has changed on disk in \\d+ objects, its title, .*");
        assertThat(window.session().isUnsaved()).as("the window has the only copy").isTrue();
        window.fire("#changed-on-disk .button");
        Frames.until(() -> window.lookup(".difference-object .label").tryQuery().isPresent());
        assertThat(window.design()).as("compared first").isNotEqualTo(TestWindow.read(file));
        Frames.after(window.lookup("#changed-on-disk .button").match(button -> ((Button) button).getText().equals("Reload"))
                .queryButton()::fire);
        Frames.until(() -> window.design().equals(TestWindow.read(file)));
        assertThat(window.lookup("#changed-on-disk").tryQuery()).isEmpty();
    }

    @Test
    void twoWindowsOnOneFileNoticeEachOther(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        assertThat(window.lookup("#open-beside").tryQuery()).isEmpty();
        OpenFiles openFiles = new OpenFiles(window.home().resolve("open"));
        openFiles.opened("other", file);
        Frames.until(() -> window.lookup("#open-beside").tryQuery().isPresent());
        openFiles.closed("other");
        Frames.until(() -> window.lookup("#open-beside").tryQuery().isEmpty());
    }
}
