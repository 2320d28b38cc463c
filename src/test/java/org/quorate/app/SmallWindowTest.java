package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.legibility.CutText;
import org.quorate.app.view.cluster.ClusterView;
import org.quorate.cases.Farm;
import org.quorate.layout.Rect;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;

/// What the panels show on a screen of 1280 by 720.
@ExtendWith(WindowExtension.class)
class SmallWindowTest {

    private double width;
    private double height;

    @BeforeEach
    void shrink(TestWindow window) {
        width = window.stage().getWidth();
        height = window.stage().getHeight();
        resize(window, 1280, 720);
    }

    @AfterEach
    void restore(TestWindow window) {
        resize(window, width, height);
    }

    private static void resize(TestWindow window, double width, double height) {
        Frames.after(() -> {
            window.stage().setWidth(width);
            window.stage().setHeight(height);
        });
        Frames.pass();
    }

    private static double bottom(Node node) {
        return node.localToScene(node.getLayoutBounds()).getMaxY();
    }

    @Test
    void aLongValueEndsInAnEllipsisUntilItIsEdited(TestWindow window) throws Exception {
        Design sample = TestWindow.threeNodes();
        String title = sample.info().title() + ", in three racks of one hall";
        window.open(sample.withInfo(Components.with(sample.info(), "title", title)));
        Frames.pass();
        TextField field = window.lookup(".inspector .text-field").queryAllAs(TextField.class).stream()
                .filter(each -> each.getText().equals(title)).findFirst().orElseThrow();
        assertThat(((Text) field.lookup(".shortened-value .text")).getText()).startsWith(title.substring(0, 5)).endsWith("…");
        assertThat(field.getTooltip().getText()).isEqualTo(title);
        Frames.after(field::requestFocus);
        Frames.pass();
        assertThat(field.lookup(".shortened-value").isVisible()).isFalse();
    }

    @Test
    void defaultsAndSecretsLookUnlikeValues(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("outline");
        window.select(window.design().topology().named(Primitive.class, "fence-node1").orElseThrow().id());
        window.settle();
        Frames.pass();
        assertThat(window.labels(".field-label")).contains("Password (secret name)");
        assertThat(window.lookup(".known-parameters .text-field").queryAllAs(TextField.class)).anyMatch(field -> field.getLength() == 0)
                .allMatch(field -> field.getFont().getName().contains("Italic") == (field.getLength() == 0));
        assertThat(window.lookup(".outline-line .muted").queryAllAs(Label.class)).as("no stub of a summary")
                .filteredOn(label -> label.getText().startsWith("stonith:")).isNotEmpty().noneMatch(Label::isVisible);
    }

    @Test
    void anOpenedFindingShowsItsButtons(TestWindow window) throws Exception {
        window.open(Path.of("samples/review-me/cib.xml"));
        Frames.until(() -> window.finds("QUO-22"));
        window.settle();
        window.openPanel("problems");
        Frames.after(() -> window.lookup("#problems").queryListView().getSelectionModel().selectFirst());
        window.tap(KeyCode.RIGHT);
        window.settle();
        Frames.pass();
        assertThat(bottom(window.lookup("#apply-remedy").query())).isLessThan(bottom(window.lookup("#problems").query()));
        assertThat(window.parts().area().views().getHeight()).isGreaterThan(250);
        window.tap(KeyCode.LEFT);
    }

    @Test
    void theScriptMarksTheLinesOfAClusterNode(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("export");
        window.settle();
        CodeArea script = window.lookup("#script").queryAs(CodeArea.class);
        Frames.until(() -> script.getText().contains("cluster setup"));
        window.select(window.design().topology().named(ClusterNode.class, "node2").orElseThrow().machine().orElseThrow());
        assertThat(script.getParagraphs()).filteredOn(line -> line.getParagraphStyle().contains("marked"))
                .extracting(line -> line.getText().strip()).anyMatch(line -> line.startsWith("node2 addr="))
                .noneMatch(line -> line.startsWith("node1 "));
        assertThat(((Text) script.lookup(".paragraph-text .text")).getFont().getFamily()).isEqualTo("JetBrains Mono");
    }

    @Test
    void aRackFailureLeavesTheRoomToTheDiagramAndTheServices(TestWindow window) throws Exception {
        window.open(Farm.design());
        window.select(window.design().topology().named(Rack.class, "rack-3").orElseThrow().id());
        window.run(Command.FAIL_SELECTION);
        Frames.until(() -> window.labels("#consequences .instance-name").contains("pgsql"));
        Frames.pass();
        Node lanes = window.lookup("#timeline-lanes").query();

        assertThat(lanes.isVisible()).isFalse();
        assertThat(window.lookup("#timeline").query().getLayoutBounds().getHeight()).isLessThan(50);
        assertThat(window.labels("#consequences .instance-name")).contains("mysql");

        window.run(Command.VIEW_CLUSTER);
        Frames.until(() -> !window.lookup("#cluster-view").queryAs(ClusterView.class).model().isBusy());
        Frames.pass();
        assertClusterNodesAreInView(window);
        assertThat(window.lookup("#sizing").query().getLayoutBounds().getHeight()).isLessThan(50);
        Node legend = window.lookup("#legend-more").query().getParent();
        double folded = legend.getLayoutBounds().getHeight();
        assertThat(folded).as("two rows").isLessThan(60);
        window.fire("#legend-more");
        Frames.pass();
        assertThat(legend.getLayoutBounds().getHeight()).isGreaterThan(folded);
        window.fire("#legend-more");

        window.fire("#timeline-fold");
        Frames.pass();
        assertThat(lanes.isVisible()).isTrue();
        assertClusterNodesAreInView(window);
        window.run(Command.WHAT_IF_MODE);
    }

    @Test
    void fitKeepsTheRowLabelsInViewWithTheClusterNodes(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(8).fenceEach().design());
        window.run(Command.WHAT_IF_MODE);
        window.run(Command.VIEW_CLUSTER);
        window.settle();
        Frames.pass();

        assertClusterNodesAreInView(window);
        assertThat(window.lookup("#cluster-view").queryAs(ClusterView.class).lens().viewport().left()).isNotPositive();
        window.run(Command.WHAT_IF_MODE);
    }

    private static void assertClusterNodesAreInView(TestWindow window) {
        ClusterView view = window.lookup("#cluster-view").queryAs(ClusterView.class);
        List<ElementId> nodes = window.design().topology().all(ClusterNode.class).map(ClusterNode::id).toList();
        Frames.after(() -> assertThat(view.boundsOf(nodes).orElseThrow()).matches(new Rect(0, 0, view.getWidth(), view
                .getHeight())::contains));
    }

    @Test
    void theQuorumOfAClusterInTroubleCanBeReadInTheNarrowestWindow(TestWindow window) throws Exception {
        window.open(Path.of("src/test/resources/cases/recovery/lost-node.xml"));
        Frames.until(() -> window.session().status().isPresent());
        resize(window, 1000, 720);
        window.openPanel("quorum");
        window.settle();

        assertThat(window.labels("#quorum-losses .label")).contains("1 vote, 2 required");
        Frames.after(() -> assertThat(CutText.in(window.lookup("#quorum").query())).isEmpty());
    }

    @Test
    void theMatrixHasLinesAndSaysNoNumberTwice(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("fencing");
        window.settle();
        assertThat(window.lookup(".matrix-line").queryAll()).hasSize(6);
        assertThat(window.labels(".matrix-cell .label")).contains("fence-node1", "watchdog");
        Set<Node> cells = window.lookup(".matrix-cell").queryAll();
        assertThat(cells)
                .allSatisfy(cell -> assertThat(cells).filteredOn(other -> other.getBoundsInParent().intersects(cell.getBoundsInParent()))
                        .containsExactly(cell));
        assertThat(window.lookup(".palette-item .text").queryAllAs(Text.class)).isNotEmpty()
                .noneMatch(text -> text.getText().endsWith("..."));
    }
}
