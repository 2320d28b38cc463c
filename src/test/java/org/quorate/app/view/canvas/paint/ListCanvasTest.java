package org.quorate.app.view.canvas.paint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.canvas.Canvas;
import javafx.scene.image.PixelFormat;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.app.WindowExtension;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Rect;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceDesigns;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.model.ElementId;
import org.testfx.util.WaitForAsyncUtils;

/// Compares a canvas that is painted in strips with one that is painted at once.
@ExtendWith(WindowExtension.class)
class ListCanvasTest {

    private static final int WIDTH = 720;
    private static final int HEIGHT = 540;
    /// Smoothing differs by up to this much of 255 with the place at which a curve is clipped.
    private static final int TOLERANCE = 40;
    private static final ServicesDiagram DIAGRAM =
            new ServicesDiagram(ServiceDesigns.showcase(8).facts(), List.of(), ServiceOptions.WHOLE, new RowCache());

    private final Colours colours = new Colours(Palette.LIGHT);

    private static List<Group> selecting(String name) {
        return new ServicesDrawing(DIAGRAM, Set.of(ElementId.of(name)), ServicesDrawing.Use.EDITING).list().groups();
    }

    @ParameterizedTest
    @CsvSource({"1", "0.62", "1.2"})
    void pansAndChangesGiveThePixelsOfOnePainting(double zoom) {
        Random random = new Random(1);
        ListCanvas kept = fx(ListCanvas::new);
        Viewport viewport = new Viewport(zoom, 0, 0, WIDTH, HEIGHT);
        for (int i = 0; i < 10; i++) {
            Viewport next = viewport.panned(10 - random.nextInt(90), 20 - random.nextInt(90));
            List<Group> groups = selecting(i % 6 < 3 ? "nfs-fs" : "pg-dump");
            List<Shape> above = i % 4 < 2 ? List.of() : List.of(new Shape.Frame(new Rect(300 + 9 * i, 250, 90, 60), Token.ACCENT, 2));
            long differing = fx(() -> {
                kept.paint(groups, above, next, colours);
                Canvas whole = new Canvas(WIDTH, HEIGHT);
                new ListPainter(whole).paint(groups, above, next, colours, 1);
                return differing(pixels(kept), pixels(whole));
            });
            assertThat(differing).as("pixels that differ after step %d", i).isZero();
            viewport = next;
        }
    }

    @Test
    void aPanMovesWhatIsPainted() {
        List<Group> groups = selecting("nfs-fs");
        int[] pixels = fx(() -> {
            ListCanvas canvas = new ListCanvas();
            canvas.paint(groups, List.of(), Viewport.of(WIDTH, HEIGHT), colours);
            canvas.lookupAll("Canvas").forEach(tile -> ((Canvas) tile).getGraphicsContext2D().getPixelWriter().setColor(50, 50, Color.RED));
            canvas.paint(groups, List.of(), Viewport.of(WIDTH, HEIGHT).panned(-30, -20), colours);
            return pixels(canvas);
        });
        assertThat(pixels[30 * WIDTH + 20]).isEqualTo(0xFFFF0000);
    }

    private static long differing(int[] one, int[] other) {
        return IntStream.range(0, one.length).filter(i -> one[i] != other[i] && IntStream.of(0, 8, 16)
                .anyMatch(shift -> Math.abs((one[i] >> shift & 255) - (other[i] >> shift & 255)) > TOLERANCE)).count();
    }

    private static int[] pixels(Node node) {
        int[] pixels = new int[WIDTH * HEIGHT];
        node.snapshot(new SnapshotParameters(), null).getPixelReader().getPixels(0, 0, WIDTH, HEIGHT, PixelFormat.getIntArgbInstance(),
                pixels, 0, WIDTH);
        return pixels;
    }

    private static <T> T fx(Callable<T> work) {
        return WaitForAsyncUtils.waitForAsyncFx(60_000, work);
    }
}
