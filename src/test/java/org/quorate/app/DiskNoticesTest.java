package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

class DiskNoticesTest {

    private final Design design = TestWindow.threeNodes();

    @Test
    void whatIsNoObjectIsADifferenceToo() {
        Design other = design.withScenarios(List.of()).withInfo(Components.with(design.info(), "notes", "Not before March"));
        assertThat(DiskNotices.difference(design, other)).isEqualTo(" in its notes and scenarios");
        assertThat(DiskNotices.difference(design, Edit.rename(ElementId.of("rack-a"), "east").apply(other)))
                .startsWith(" in its notes and scenarios; ").contains(" differ");
    }
}
