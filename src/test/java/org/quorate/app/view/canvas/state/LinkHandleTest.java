package org.quorate.app.view.canvas.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.FencingOverlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.View;

class LinkHandleTest {

    @Test
    void theHandleAtAChipLeavesItsSignFree() {
        Drawing drawing = new Drawing(Scene.of(Designs.cluster().hosts(2).fenceEach().design()), new BundledFonts());
        assertThat(drawing.showing(FencingOverlay.LINKS).lines(View.at(1), FencingOverlay.LINKS)).hasSize(2).allSatisfy(
                link -> assertThat(LinkHandle.of(link).getFirst().place().x() + 5).isLessThanOrEqualTo(link.route().getFirst().x()));
    }
}
