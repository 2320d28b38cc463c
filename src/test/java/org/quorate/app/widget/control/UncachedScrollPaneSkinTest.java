package org.quorate.app.widget.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class UncachedScrollPaneSkinTest {

    @Test
    void noViewportKeepsAnImageOfItsContent(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.VIEW_GOALS);
        window.settle();

        Set<Node> viewports = window.lookup(".scroll-pane > .viewport").queryAll();
        assertThat(viewports).isNotEmpty().noneMatch(Node::isCache);
    }
}
