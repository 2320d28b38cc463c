package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javafx.scene.canvas.Canvas;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.DrawingPainter;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.RackRows;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.Templates;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.util.WaitForAsyncUtils;

/// A canvas on which only what has changed is painted looks like one that is painted whole.
@ExtendWith(ApplicationExtension.class)
class RepaintingLawTest {

    private static final int WIDTH = 900;
    private static final int HEIGHT = 600;

    private final Checker checker = new Checker(RuleCatalogue.standard());
    private final Colours colours = new Colours(Palette.LIGHT);

    @ParameterizedTest
    @CsvSource({"1, three-node-remotes-guests, 1, 1", "2, three-node-remotes-guests, 0.62, 1.5", "3, stretched-two-site, 0.37, 1",
            "4, two-node-qdevice, 1.7, 1", "5, scale-out-16-64-64, 0.33, 1.4", "6, stretched-two-site, 0.12, 2"})
    void afterEachEditAndItsCheck(long seed, String template, double zoom, double scale) {
        Bench bench = Bench.of(Templates.named(template).orElseThrow().create(Map.of()));
        RandomUser user = new RandomUser(seed, bench);
        Viewport viewport = new Viewport(zoom, -10.3, -7.9, WIDTH / scale, HEIGHT / scale);
        Canvas kept = canvas(scale);
        DrawingPainter painter = new DrawingPainter(kept, colours);
        for (int i = 0; i < Integer.getInteger("quorate.edits", 8); i++) {
            String done = user.act();
            Picture picture = bench.model.picture();
            Drawing unchecked = drawing(picture, List.of());
            for (Drawing drawing : List.of(unchecked, unchecked.marking(checker.check(picture.design(), picture.facts()).findings()),
                    unchecked)) {
                LinkSet links = i % 3 == 0 ? LinkSet.of(user.touched()) : LinkSet.NONE;
                Canvas whole = canvas(scale);
                int differing = fx(() -> {
                    painter.paint(drawing, viewport, View.at(zoom), links, colours, scale, true);
                    new DrawingPainter(whole, colours).paint(drawing, viewport, View.at(zoom), links, colours, scale, true);
                    return Arrays.mismatch(pixels(kept), pixels(whole));
                });
                assertThat(differing).as("the first pixel that differs after edit %d, %s", i, done).isNegative();
            }
        }
    }

    @Test
    void linesThatEnterTheViewArePainted() {
        Drawing drawing = new Drawing(Scene.of(RackRows.WITH_CORES.design(8)), new BundledFonts());
        Canvas kept = canvas(1);
        DrawingPainter painter = new DrawingPainter(kept, colours);
        for (int left : new int[] {0, 300, 900, 2500}) {
            Viewport viewport = new Viewport(1, left, 0, WIDTH, HEIGHT);
            Canvas whole = canvas(1);
            int differing = fx(() -> {
                painter.paint(drawing, viewport, View.at(1), LinkSet.NONE, colours, 1, true);
                new DrawingPainter(whole, colours).paint(drawing, viewport, View.at(1), LinkSet.NONE, colours, 1, true);
                return Arrays.mismatch(pixels(kept), pixels(whole));
            });
            assertThat(differing).as("the first pixel that differs at %d", left).isNegative();
        }
    }

    @Test
    void whatHasNotChangedIsNotPaintedAgain() {
        Bench bench = Bench.ofThreeNodes();
        Canvas canvas = canvas(1);
        DrawingPainter painter = new DrawingPainter(canvas, colours);
        Runnable paint = () -> painter.paint(drawing(bench.model.picture(), List.of()), Viewport.of(WIDTH, HEIGHT), View.at(1),
                LinkSet.NONE, colours, 1, true);
        int[] before = fx(() -> {
            paint.run();
            canvas.getGraphicsContext2D().getPixelWriter().setColor(0, 0, Color.RED);
            return pixels(canvas);
        });
        bench.model.session().commit(Edit.put("Unplug", bench.get(Host.class, "node1").withSupplies(List.of())));
        int[] after = fx(() -> {
            paint.run();
            return pixels(canvas);
        });
        assertThat(Arrays.mismatch(before, after)).isPositive();
    }

    private static Drawing drawing(Picture picture, List<Finding> found) {
        return new Drawing(new Scene(picture.design(), picture.facts(), picture.arrangement(), found), new BundledFonts());
    }

    private static Canvas canvas(double scale) {
        return fx(() -> {
            // loads the fonts
            Themes _ = new Themes(Theme.LIGHT);
            Canvas canvas = new Canvas(WIDTH, HEIGHT);
            canvas.getGraphicsContext2D().scale(scale, scale);
            return canvas;
        });
    }

    private static int[] pixels(Canvas canvas) {
        WritableImage image = canvas.snapshot(null, null);
        int[] pixels = new int[WIDTH * HEIGHT];
        image.getPixelReader().getPixels(0, 0, WIDTH, HEIGHT, PixelFormat.getIntArgbInstance(), pixels, 0, WIDTH);
        return pixels;
    }

    private static <T> T fx(Callable<T> work) {
        return WaitForAsyncUtils.waitForAsyncFx(60_000, work);
    }
}
