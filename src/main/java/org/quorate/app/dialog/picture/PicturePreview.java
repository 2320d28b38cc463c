package org.quorate.app.dialog.picture;

import java.io.ByteArrayInputStream;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.export.ExportOptions;
import org.quorate.export.picture.Picture;
import org.quorate.model.Design;

/// Shows the picture that would be written, or why there is none.
final class PicturePreview extends VBox {

    private static final int WIDTH = 576;
    private static final int HEIGHT = 324;

    private final ImageView image = new ImageView();
    private final Label note = Labels.wrapped("", "muted");
    private final Newest drawing;

    private record Result(Optional<Image> image, String note) {}

    PicturePreview(Tasks tasks) {
        super(6);
        drawing = new Newest(tasks);
        new PendingMark(drawing.freshness()).dim(image);
        image.setId("picture-preview");
        image.setPreserveRatio(true);
        image.setFitWidth(WIDTH);
        image.setFitHeight(HEIGHT);
        note.setId("picture-note");
        note.setAlignment(Pos.TOP_LEFT);
        note.setMinHeight(44);
        note.setPrefSize(WIDTH, 44);
        StackPane page = new StackPane(image);
        page.setId("picture-page");
        page.setMinSize(WIDTH + 2, HEIGHT + 2);
        page.setMaxSize(WIDTH + 2, HEIGHT + 2);
        getChildren().addAll(page, note);
    }

    void show(Design design, ExportOptions options, PictureFormat format) {
        note.setText("Drawing the picture…");
        drawing.run(() -> drawn(design, options, format), result -> {
            image.setImage(result.image().orElse(null));
            note.setText(result.note());
        });
    }

    void forget() {
        drawing.forget();
    }

    /// Twice the pixels keep the preview sharp on a dense screen.
    private static Result drawn(Design design, ExportOptions options, PictureFormat format) {
        try {
            Picture.Thumbnail thumbnail = Picture.thumbnail(design, options, 2 * WIDTH, 2 * HEIGHT);
            String size = format == PictureFormat.PNG ? "%d × %d pixels".formatted(thumbnail.fullWidth(), thumbnail.fullHeight()) : "";
            return new Result(Optional.of(new Image(new ByteArrayInputStream(thumbnail.png()))), size);
        } catch (IllegalArgumentException impossible) {
            return new Result(Optional.empty(), Objects.toString(impossible.getMessage(), ""));
        }
    }
}
