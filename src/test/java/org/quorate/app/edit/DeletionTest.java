package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.copying.Contents;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;

class DeletionTest {

    @Test
    void oneHostIsNotCounted() {
        Design design = Designs.cluster().site("hall").rack("rack-1", "hall").host("node1")
                .change(Host.class, "node1", host -> host.withPlace(Optional.of(ElementId.of("rack-1")))).design();
        assertThat(Deletion.question(Contents.of(design, List.of(ElementId.of("rack-1"))))).contains("Delete rack-1 and its contents (host)?");
        assertThat(Deletion.question(Contents.of(design, List.of(ElementId.of("hall"))))).contains("Delete hall and its contents (rack and host)?");
    }
}
