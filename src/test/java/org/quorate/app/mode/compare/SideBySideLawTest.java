package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Group;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.widget.theme.Theme;
import org.quorate.drawing.DiffDrawings;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.edit.Edit;

/// Side by side, Fit shows both designs whole.
@ExtendWith(WindowExtension.class)
class SideBySideLawTest {

    private static final List<String> DESIGNS = List.of("samples/three-node-remotes-guests.yaml", "samples/two-node-qdevice.yaml",
            "samples/stretched-two-site.yaml", "src/test/resources/cases/meeting/two-racks.yaml");
    private static final int SEEDS = 24;

    @Test
    void fitShowsBothDesignsWhole(TestWindow window) {
        List<String> faults = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            Design before = TestWindow.read(Path.of(DESIGNS.get(seed % DESIGNS.size())));
            DiffDrawings pictures = withNote(before, random.nextInt(2000), random.nextInt(1200));
            String story = "seed " + seed;
            Frames.after(() -> {
                ComparedDrawings drawings = fitted(pictures, 700 + random.nextInt(500), 450 + random.nextInt(300));
                if (!isWhole(canvas(drawings, "#canvas"), pictures.before()) || !isWhole(canvas(drawings, "#canvas-now"), pictures
                        .after())) {
                    faults.add(story);
                }
            });
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void wideDesignsAreAboveEachOther(TestWindow window) {
        DiffDrawings pictures = withNote(TestWindow.read(Path.of(DESIGNS.getFirst())), 1500, 0);
        List<Double> widths = new ArrayList<>();

        Frames.after(() -> widths.add(canvas(fitted(pictures, 860, 560), "#canvas-now").getWidth()));

        assertThat(widths).containsExactly(860.0);
    }

    private static DiffDrawings withNote(Design before, int x, int y) {
        ElementId id = ElementId.of("remark");
        Design after = Edit.put("Add", new Note(id, "remark", "Variant B: a second room. Open: uplinks and VM disks.")).apply(before);
        after = after.withDiagram(after.diagram().with(Map.of(id, Spot.at(x, y))));
        return DiffDrawings.of(Scene.of(before), Scene.of(after), List.of(id), new BundledFonts());
    }

    private static ComparedDrawings fitted(DiffDrawings pictures, double width, double height) {
        ComparedDrawings drawings = new ComparedDrawings("canvas", new SimpleObjectProperty<>(Theme.LIGHT), () -> {}, _ -> {});
        drawings.setPrefSize(width, height);
        Group root = new Group(drawings);
        new javafx.scene.Scene(root).getRoot().applyCss();
        drawings.show(pictures, new Sides("old", "new"));
        drawings.use(ComparedDrawings.Look.BESIDE);
        root.applyCss();
        root.layout();
        return drawings;
    }

    private static ComparedCanvas canvas(ComparedDrawings drawings, String selector) {
        return (ComparedCanvas) drawings.lookup(selector);
    }

    private static boolean isWhole(ComparedCanvas canvas, Drawing drawing) {
        Rect drawn = drawing.scene().seen(canvas.view()).bounds();
        return canvas.viewport().visible().contains(drawn);
    }
}
