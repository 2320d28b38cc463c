package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class FoldedSectionsTest {

    @Test
    void aFoldedFieldEntersTheSceneWhenItIsAskedFor(TestWindow window) {
        // Rebuilds the form, which earlier tests may have unfolded.
        window.run(Command.INSERT_SITE);
        window.select();
        Node inspector = window.lookup("#inspector").query();
        assertThat(inspector.lookup("#field-title")).isNotNull();
        assertThat(inspector.lookup("#field-totem")).isNull();

        Frames.after(() -> window.parts().area().panels().inspector().focus("totem"));

        assertThat(Stream.iterate(inspector.getScene().getFocusOwner(), Objects::nonNull, Node::getParent))
                .contains(inspector.lookup("#field-totem")).allMatch(Node::isVisible);
    }
}
