package org.quorate.app.view.canvas;

import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.ShownDevices;
import org.quorate.drawing.shape.View;
import org.quorate.model.Design;

/// Keeps the canvas' picture in step with the design: at once for what people draw by hand, in the background for large
/// designs, where the picture of before is shown in the meantime.
final class PictureSource {

    /// elements; so many are arranged within a frame
    private static final int AT_ONCE = 600;

    private final CanvasModel model;
    private final Newest arranging;

    PictureSource(CanvasModel model, Tasks tasks) {
        this.model = model;
        arranging = new Newest(tasks);
        arranging.complete();
        model.session().listen((_, after) -> changed(after));
    }

    ObservableValue<Freshness> freshness() {
        return arranging.freshness();
    }

    private void changed(Design design) {
        Supplier<Picture> source = model.next();
        if (design.topology().elements().size() <= AT_ONCE) {
            model.show(source.get());
            arranging.complete();
        } else {
            View view = model.view();
            ShownDevices devices = model.devices();
            boolean labelsPorts = model.overlay() == Overlay.NETWORK;
            arranging.run(() -> routed(source.get(), devices, view, labelsPorts), this::arrived);
        }
    }

    /// Routes the cables before the window's thread needs them.
    private static Picture routed(Picture picture, ShownDevices devices, View view, boolean labelsPorts) {
        (labelsPorts ? picture.withPortLabels() : picture).seen(View.at(1)).showing(devices).at(view).cables();
        return picture;
    }

    private void arrived(Picture next) {
        Picture shown = model.picture();
        boolean isShown = shown.design() == next.design() && shown.facts() == next.facts();
        if (next.design() == model.session().design() && !isShown) {
            model.show(next);
        }
    }
}
