package org.quorate.app.panel.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class WhySectionTest {

    private TestWindow window;

    private static Designs design() {
        return Designs.cluster().hosts(3).fenceEach().resource("db").location("db", "node1", "200").location("db", "node3", "100");
    }

    @BeforeEach
    void show(TestWindow shown) {
        window = shown;
    }

    private void open(Designs design) throws TimeoutException {
        window.commit(Edit.of("Begin", _ -> design.design()));
        window.settle();
    }

    private List<String> texts(String query) throws TimeoutException {
        window.settle();
        return window.lookup(query).queryAll().stream().filter(WhySectionTest::isShown).map(node -> ((Labeled) node).getText()).toList();
    }

    private static boolean isShown(Node node) {
        return node.isVisible() && (node.getParent() == null || isShown(node.getParent()));
    }

    @Test
    void scoresFollowEditsAndACellSelectsItsConstraint() throws TimeoutException {
        open(design());
        window.select(Designs.id("db"));
        assertThat(texts("#why .score-total")).containsExactly("200", "100", "0");

        open(design().location("db", "node2", "500"));
        assertThat(texts("#why .score-node.strong")).containsExactly("node2");

        window.fire("#why .hyperlink");
        assertThat(window.selection().elements()).singleElement().isInstanceOf(Constraint.class).extracting(Element::name)
                .isEqualTo("loc-db-node2");
        assertThat(texts("#why .score-total")).isEmpty();
    }

    @Test
    void aVmShowsTheScoresOfItsResourceEvenBeforeThereIsAFenceDevice() throws TimeoutException {
        open(Designs.cluster().hosts(2).guest("vm1", "guest1")
                .location("vm1", "node2", "50"));

        window.select(Designs.id("vm1-machine"));

        assertThat(texts("#why .score-node.strong")).containsExactly("node2");
    }

    @Test
    void whatIfExplainsTheCurrentStep() throws TimeoutException {
        open(design());
        window.select(Designs.id("db"));
        window.fail("node1");

        window.fire("#tab-why");

        assertThat(window.lookup("#why-resource").queryAs(ComboBox.class).getValue()).isEqualTo("db");
        window.fire("#timeline-first");
        assertThat(texts("#why-at-step .score-node.strong")).containsExactly("node1");
        window.fire("#timeline-last");
        assertThat(texts("#why-at-step .score-node.strong")).containsExactly("node3");
    }

    @Test
    void whatIfOpensOnTheFirstAffectedService() throws TimeoutException {
        open(Designs.cluster().hosts(3).fenceEach().resource("a").location("a", "node1", "100").resource("b").location("b", "node2",
                "100"));
        window.fail("node2");

        window.fire("#tab-why");

        assertThat(window.lookup("#why-resource").queryAs(ComboBox.class).getValue()).isEqualTo("b");
    }
}
