package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.app.TestWindow;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.View;
import org.quorate.model.Design;

class HoverHintTest {

    @Test
    void onlyACableToASwitchIsDraggedToAnotherSwitch() {
        Design design = TestWindow.read(Path.of("src/test/resources/canvas/direct-cables.yaml"));
        List<Link> lines = new Drawing(Scene.of(design), new BundledFonts()).lines(View.at(1), new LinkSet(Set.of(), Overlay.NONE.kinds()));

        assertThat(lines.stream().map(line -> line.caption() + HoverHint.advice(line, design.topology())))
                .contains("ctl1/port2 on ring1 to ctl2. A direct cable, without a switch")
                .anyMatch(hint -> hint.startsWith("ctl1/port1") && hint.endsWith("Drag to another switch"));
    }
}
