package org.quorate.app.dialog.picture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.task.Tasks;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Palette;
import org.quorate.export.ExportOptions;
import org.quorate.export.SlidePicture;
import org.quorate.model.ElementId;

/// Pictures out of the window.
@ExtendWith(WindowExtension.class)
class PictureCommandsTest {

    private static final ElementId NODE = ElementId.of("node1");

    @Test
    void aPictureIsWrittenBesideTheDesign(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Path file = window.home().resolve("picture.png");
        window.dialogs().willAnswer("Save…");
        window.dialogs().willChoose(file);
        window.run(Command.EXPORT_PICTURE);
        Frames.until(() -> Files.exists(file));
        assertThat(new Image(file.toUri().toString()).getWidth()).isGreaterThan(300);
    }

    @Test
    void thePreviewShowsThePictureAndItsSize(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        PicturePreview[] preview = new PicturePreview[1];
        Frames.after(() -> {
            preview[0] = new PicturePreview(new Tasks(Runnable::run, Runnable::run));
            preview[0].show(window.design(), SlidePicture.options(ExportOptions.DEFAULT, "", "", true), PictureFormat.PNG);
        });

        Image image = ((ImageView) preview[0].lookup("#picture-preview")).getImage();
        assertThat(image.getWidth() / image.getHeight()).isEqualTo(16.0 / 9);
        assertThat(((Label) preview[0].lookup("#picture-note")).getText()).isEqualTo("1920 × 1080 pixels");
    }

    @Test
    void theSelectionIsCopiedElseEverything(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Image everything = copied(window);
        window.select(NODE);
        Image withItsSwitches = copied(window);
        assertThat(withItsSwitches.getWidth() * withItsSwitches.getHeight()).isBetween(1e4,
                everything.getWidth() * everything.getHeight() / 2);
    }

    private static Image copied(TestWindow window) throws Exception {
        AtomicReference<Image> image = new AtomicReference<>();
        Frames.after(() -> Clipboard.getSystemClipboard().clear());
        window.run(Command.COPY_PICTURE);
        window.settle();
        Frames.after(() -> image.set(Clipboard.getSystemClipboard().getImage()));
        return image.get();
    }

    @Test
    @SuppressWarnings("unchecked")
    void theChoiceBecomesTheLook(TestWindow window) {
        AtomicReference<ExportOptions> asked = new AtomicReference<>();
        Frames.after(() -> {
            PictureChoice choice = new PictureChoice(true, Overlay.POWER, true);
            assertThat(choice.options(List.of(NODE), List.of()).select()).as("a finding may have made the selection").isEmpty();
            ((ComboBox<PictureChoice.Content>) choice.lookup("#picture-selected")).setValue(PictureChoice.Content.SELECTION);
            ((ComboBox<Palette>) choice.lookup("#picture-colours")).setValue(Palette.DARK);
            ((CheckBox) choice.lookup("#picture-legend")).setSelected(true);
            asked.set(choice.options(List.of(NODE), List.of()));
            ((ComboBox<PictureFormat>) choice.lookup("#picture-format")).setValue(PictureFormat.DRAWIO);
            assertThat(choice.lookup("#picture-scale").isDisabled()).isTrue();
            assertThat(choice.options(List.of(NODE), List.of())).isEqualTo(asked.get());
        });
        assertThat(asked.get().select()).containsExactly(NODE);
        assertThat(asked.get().look()).isEqualTo(new ExportOptions.Look(Palette.DARK, Overlay.POWER, true, 1, List.of(), Optional.empty()));
    }

    @Test
    void aSlideOfAStepSaysThatItShowsTheAffectedPart() throws Exception {
        List<Object> contents = new ArrayList<>();
        Frames.after(() -> {
            PictureChoice choice = new PictureChoice(false, Overlay.NONE, true);
            ComboBox<?> content = (ComboBox<?>) choice.lookup("#picture-selected");
            choice.offerAffected();
            ((CheckBox) choice.lookup("#picture-slide")).setSelected(true);
            contents.add(content.getValue());
            ((CheckBox) choice.lookup("#picture-slide")).setSelected(false);
            contents.add(content.getValue());
        });
        assertThat(contents).containsExactly(PictureChoice.Content.AFFECTED, PictureChoice.Content.WHOLE);
    }
}
