package org.quorate.app.canvas.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.layout.Rect;

class HandlesTest {

    @Test
    void fromAfarACornerDoesNotReachIntoTheNameAbove() {
        Viewport afar = new Viewport(0.36, 0, 0, 800, 600);
        Rect host = new Rect(100, 100, 240, 180);
        Rect corner = new Handles.Handle(Handles.Use.CORNER, -1, -1, host).square(afar);
        assertThat(corner.y()).isEqualTo((double) Math.round(afar.screen(host).y() - Handles.gap(afar)));
    }
}
