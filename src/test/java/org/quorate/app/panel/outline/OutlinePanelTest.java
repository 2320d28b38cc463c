package org.quorate.app.panel.outline;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.TextField;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.widget.kind.Kind;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// The tree of the design, in step with the selection.
@ExtendWith(WindowExtension.class)
class OutlinePanelTest {

    @Test
    void anEditThatChangesNoLineLaysOutNeitherItNorTheInspector(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_OUTLINE);
        window.settle();
        Host host = window.design().topology().named(Host.class, "node2").orElseThrow();
        List<Parent> panels = List.of(window.lookup("#outline .sheet").queryParent(), window.lookup(".inspector").queryParent());
        Frames.after(() -> {
            window.session().commit(Edit.put("Edit", host.withWatchdog(Optional.of("/dev/watchdog1"))));
            assertThat(panels).noneMatch(Parent::isNeedsLayout);
        });
    }

    @Test
    void treeAndSelectionFollowEachOther(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_OUTLINE);
        TreeView<?> tree = window.lookup("#outline").queryAs(TreeView.class);
        ElementId host = window.design().topology().named(Host.class, "node2").orElseThrow().id();
        window.select(host);
        assertThat(tree.getSelectionModel().getSelectedItem().getValue()).isEqualTo(new Outline.Item(host));
        Frames.after(tree::requestFocus);
        window.push(KeyCode.DOWN);
        Frames.pass();
        assertThat(window.selection().ids()).hasSize(1).doesNotContain(host);
    }

    @Test
    void theSearchFramesWhatItFindsAndGoesThere(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_OUTLINE);
        TextField search = window.lookup("#outline-search").queryAs(TextField.class);
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Frames.after(() -> {
            search.requestFocus();
            search.setText("GUEST3");
        });
        ElementId machine = window.design().topology().named(VirtualMachine.class, "guest3").orElseThrow().id();
        assertThat(canvas.model().sought()).contains(machine).allSatisfy(
                id -> assertThat(window.design().topology().find(id).orElseThrow().name()).contains("guest3").doesNotStartWith("vm-"));
        window.push(KeyCode.ENTER);
        assertThat(window.selection().ids()).hasSize(1).allSatisfy(id -> assertThat(canvas.model().sought()).contains(id));
        ElementId first = window.selection().primary().orElseThrow();
        window.push(KeyCode.DOWN);
        assertThat(window.selection().primary()).isNotEqualTo(Optional.of(first));
        window.push(KeyCode.ESCAPE);
        assertThat(search.getText()).isEmpty();
        assertThat(canvas.model().sought()).isEmpty();
    }

    @Test
    void whatIsFramedFollowsTheDesign(TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(2).design());
        window.run(Command.PANEL_OUTLINE);
        TextField search = window.lookup("#outline-search").queryAs(TextField.class);
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Frames.after(() -> search.setText("host1"));
        window.commit(Edit.rename(Designs.id("host1"), "other"));
        Set<ElementId> framed = canvas.model().sought();
        Frames.after(search::clear);

        assertThat(framed).isEmpty();
    }

    @Test
    void aDesignThatIsReadAgainShowsItsOwnNames(TestWindow window) throws Exception {
        Design design = Designs.cluster().hosts(2).design();
        window.open(design);
        window.run(Command.PANEL_OUTLINE);
        window.settle();
        Frames.after(() -> TestWindow.load(window.session(), Edit.rename(Designs.id("host1"), "other").apply(window.design())));
        Frames.pass();
        assertThat(window.labels("#outline .label")).contains("other").doesNotContain("host1");
    }

    @Test
    void aKindIsFramedAsAWhole(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_OUTLINE);
        TreeView<?> tree = window.lookup("#outline").queryAs(TreeView.class);
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Frames.after(() -> tree.getRoot().getChildren().getFirst().setExpanded(true));
        int row = tree.getRoot().getChildren().getFirst().getChildren().stream().map(TreeItem::getValue).toList()
                .indexOf(new Outline.Tally(Kind.RACK, window.design().topology().all(Rack.class).map(Rack::id).toList()));
        Frames.after(() -> tree.getSelectionModel().select(row + 1));
        assertThat(canvas.model().sought()).hasSize(3);
        window.select(window.design().topology().named(Host.class, "node2").orElseThrow().id());
        assertThat(canvas.model().sought()).as("another selection ends it").isEmpty();
    }

    @Test
    void theLineOfAMachineIsMarkedForWhatIsFoundAtItsNode(TestWindow window) throws Exception {
        window.open(Path.of("samples/review-me"));
        Frames.until(() -> window.finds("FEN-03"));
        window.settle();
        window.run(Command.PANEL_OUTLINE);
        Frames.pass();
        assertThat(window.lookup("#outline .tree-cell").queryAllAs(Node.class))
                .filteredOn(cell -> String.valueOf(cell.getAccessibleText()).startsWith("shop4"))
                .isNotEmpty().allMatch(cell -> cell.lookup(".error-icon") != null);
    }
}
