package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javafx.scene.Group;
import javafx.scene.image.WritableImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.TitleBlock;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Shape;
import org.quorate.model.Design;

/// The drawing on paper.
@ExtendWith(WindowExtension.class)
class PrintingTest {

    private static final double WIDTH = 780;
    private static final double HEIGHT = 530;

    @Test
    void thePageHasTheWholeDrawingOnWhite(TestWindow window) {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Picture picture = Picture.of(design, Facts.of(design.topology()));
        Drawing drawing = new Drawing(new Scene(design, picture.facts(), picture.arrangement(), List.of()), new BundledFonts());
        AtomicReference<WritableImage> image = new AtomicReference<>();
        Frames.after(() -> {
            Group page = new Printing(drawing, LinkSet.NONE, new TitleBlock("Shop", "revision 3")).page(WIDTH, HEIGHT, 3);
            assertThat(page.getBoundsInParent().getWidth()).isEqualTo(WIDTH);
            assertThat(page.getBoundsInParent().getHeight()).isEqualTo(HEIGHT);
            image.set(page.snapshot(null, null));
        });
        Set<Integer> middle = new HashSet<>();
        for (int x = 0; x < WIDTH; x++) {
            middle.add(image.get().getPixelReader().getArgb(x, (int) HEIGHT / 2));
        }
        assertThat(middle).hasSizeGreaterThan(5);
        assertThat(image.get().getPixelReader().getArgb(2, 2)).as("the margin").isEqualTo(0xFFFFFFFF);
    }

    @Test
    void thePageIsShownBeforeItIsPrinted(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PRINT);
        assertThat(window.dialogs().asked()).as("cancelled").singleElement().asString().startsWith("Print diagram");
    }

    @Test
    void theTitleFitsWhateverTheDesignIsCalled() {
        String version = "revision 1 · SHA-256 446b69419e4c";
        String name = "A very long name of a shop ".repeat(20);
        List<Shape.Text> texts = new TitleBlock(name, version).shapes(WIDTH).stream()
                .filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast).toList();
        assertThat(texts).extracting(Shape.Text::text).contains(version, "Date");
        Shape.Text first = texts.getFirst();
        assertThat(first.text()).startsWith("A very long name").endsWith("…");
        assertThat(new BundledFonts().width(first.text(), first.font())).isLessThan(texts.get(1).x());
    }
}
