package org.quorate.app.dialog.picture;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.image.Image;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.mode.Caption;
import org.quorate.app.mode.present.Presentation;
import org.quorate.app.shell.Notices;
import org.quorate.app.task.Tasks;
import org.quorate.designfile.Passwords;
import org.quorate.drawing.scene.Overlay;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportOptions.Look;
import org.quorate.export.HardwarePicture;
import org.quorate.export.SlidePicture;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.profile.Places;

/// Saves pictures of the design, and copies them.
public final class PictureCommands {

    private final DesignSession session;
    private final Selection selection;
    private final DesignStore store;
    private final Shown shown;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Notices notices;

    /// What the window shows beside the design.
    public record Shown(Supplier<ViewPicture> view, Supplier<Overlay> overlay, Supplier<List<Finding>> findings,
            Presentation presentation) {
    }

    public PictureCommands(DesignSession session, Selection selection, DesignStore store, Shown shown, Tasks tasks, Dialogs dialogs,
            Notices notices) {
        this.session = session;
        this.selection = selection;
        this.store = store;
        this.shown = shown;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.notices = notices;
    }

    public void bind(Actions actions) {
        actions.bind(Command.EXPORT_PICTURE, () -> {
            if (shown.presentation().isOn()) {
                saveSlide();
            } else {
                ask();
            }
        });
        actions.bind(Command.COPY_PICTURE, this::copy);
    }

    private List<ElementId> selected() {
        return List.copyOf(selection.ids());
    }

    /// A presentation is its own preview, so only the file is asked for. Its extension selects the format.
    private void saveSlide() {
        Look look = Look.PRINT.withOverlay(shown.overlay().get(), shown.findings().get()).withSeen(session.facts().observed())
                .withView(shown.view().get()).withLegend(false);
        Caption caption = shown.presentation().slideCaption();
        ExportOptions options =
                SlidePicture.options(ExportOptions.DEFAULT.withLook(look), caption.text(), caption.moves(), caption.detail(),
                        shown.presentation().framesStep());
        List<PictureFormat> formats = Stream.of(PictureFormat.values()).filter(PictureFormat::hasSize).toList();
        dialogs.exportFile("Save slide", store.nameBeside("." + PictureFormat.PNG.extension()),
                formats.stream().map(PictureFormat::fileKind).toList(), store.folder())
                .ifPresent(file -> write(file, formats.stream().filter(format -> format.names(file)).findFirst().orElse(PictureFormat.PNG),
                        options));
    }

    private void ask() {
        PictureChoice choice =
                new PictureChoice(!selection.isEmpty(), shown.overlay().get(), shown.view().get() instanceof HardwarePicture);
        String heading = "Export a picture" + (store.found().isPresent() ? " of the design, with all changes since the import" : "");
        Presentation presentation = shown.presentation();
        if (presentation.framesStep()) {
            choice.offerAffected();
        }
        // Playback may go on behind the dialog.
        ViewPicture view = shown.view().get();
        Caption caption = presentation.slideCaption();
        PicturePreview preview = new PicturePreview(tasks);
        Runnable draw = () -> preview.show(session.design(), options(choice, view, caption), choice.format());
        choice.listen(draw);
        draw.run();
        boolean isConfirmed = dialogs.confirm(heading, new HBox(20, choice, preview), "Save…");
        preview.forget();
        if (isConfirmed) {
            PictureFormat format = choice.format();
            ExportOptions options = options(choice, view, caption);
            dialogs.exportFile("Save picture", store.nameBeside("." + format.extension()),
                    List.of(format.fileKind()),
                    store.folder()).ifPresent(file -> write(file, format, options));
        }
    }

    private ExportOptions options(PictureChoice choice, ViewPicture view, Caption caption) {
        ExportOptions chosen = choice.options(selected(), shown.findings().get());
        ExportOptions plain = chosen.withLook(chosen.look().withSeen(session.facts().observed()).withView(view));
        boolean frames = shown.presentation().frames() && !choice.isWhole();
        return choice.isSlide() ? SlidePicture.options(plain, caption.text(), caption.moves(), caption.detail(), frames) : plain;
    }

    private void say(String message) {
        if (shown.presentation().isOn()) {
            shown.presentation().say(message);
        } else {
            notices.say(message);
        }
    }

    private void write(Path file, PictureFormat format, ExportOptions options) {
        Design design = session.design();
        tasks.run("Drawing the picture", _ -> Places.ofUser().outputFiles(Passwords.NONE).write(file, format.bytes(design, options)),
                kept -> say(file.getFileName() + " was saved." + kept.map(" "::concat).orElse("")),
                failed -> failed(file.getFileName() + " could not be saved.", failed));
    }

    /// The selection, or everything, with what the overlay shows.
    private void copy() {
        Design design = session.design();
        Look look = Look.PRINT.withOverlay(shown.overlay().get(), shown.findings().get()).withSeen(session.facts().observed())
                .withView(shown.view().get()).withLegend(!(shown.view().get() instanceof HardwarePicture));
        ExportOptions options = ExportOptions.DEFAULT.withSelect(selected()).withLook(look);
        tasks.run("Drawing the picture", _ -> new Image(new ByteArrayInputStream(PictureFormat.PNG.bytes(design, options))), image -> {
            ClipboardContent content = new ClipboardContent();
            content.putImage(image);
            Clipboard.getSystemClipboard().setContent(content);
            say(options.select().isEmpty() ? "The diagram was copied as a picture." : "The selection was copied as a picture.");
        }, failed -> failed("The picture could not be copied.", failed));
    }

    private void failed(String heading, Exception failure) {
        if (failure instanceof IOException || failure instanceof IllegalArgumentException) {
            dialogs.tell(heading, Objects.toString(failure.getMessage(), ""));
        } else {
            throw new IllegalStateException(failure);
        }
    }
}
