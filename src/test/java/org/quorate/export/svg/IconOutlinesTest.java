package org.quorate.export.svg;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.drawing.shape.Icon;

class IconOutlinesTest {

    @Test
    void everyIconCanBeExported() {
        IconOutlines outlines = new IconOutlines();
        assertThat(Icon.values()).allSatisfy(icon -> assertThat(outlines.path(icon)).startsWith("M"));
    }
}
