package org.quorate.app.panel.preview;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeoutException;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.stage.Window;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.legibility.CutText;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.ElementId;
import org.quorate.model.VirtualMachine;

/// Measures the Export panel on a laptop's screen, and opens it from the context menus.
@ExtendWith(WindowExtension.class)
class ReadableExportTest {

    /// A screen of 1366 x 768 without a title bar and a task bar.
    private static final double WIDTH = 1366;
    private static final double HEIGHT = 700;

    private TestWindow window;
    private CanvasView canvas;
    private double formerWidth;
    private double formerHeight;

    @BeforeEach
    void shrink(TestWindow shown) {
        window = shown;
        canvas = window.lookup("#canvas").query();
        formerWidth = window.stage().getWidth();
        formerHeight = window.stage().getHeight();
        resize(WIDTH, HEIGHT);
    }

    @AfterEach
    void restore() {
        resize(formerWidth, formerHeight);
    }

    @Test
    void eachMainFormatShows80ColumnsAnd20LinesBelowTwoRowsOfControls() throws Exception {
        window.open(Designs.cluster().nodes(2).remote("far").resource("vip", "ocf:heartbeat:IPaddr2").resource("fs",
                "ocf:heartbeat:Filesystem")
                .resource("vm", "ocf:heartbeat:VirtualDomain").property("stonith-enabled", "false").design());
        window.run(Command.EXPORT);
        for (double width : List.of(WIDTH, 1280.0)) {
            resize(width, HEIGHT);
            for (String format : List.of("changes", "cib", "commands")) {
                window.fire("#export-" + format);
                settle();
                assertTwoRowsOfWholeControls();
                assertThat(CutText.inFrontOf(window.stage())).as(format).isEmpty();
                if (!format.equals("changes")) {
                    assertThat(window.lookup("#export-errors").query().isVisible()).isTrue();
                    assertRoomForText();
                }
            }
        }
    }

    private void assertRoomForText() {
        Text sample = new Text("x".repeat(80));
        sample.setFont(((Text) window.from(script()).lookup(".paragraph-text .text")
                .match(text -> !text.getStyleClass().contains("code-indent")).query()).getFont());
        List<TextFlow> lines = window.from(script()).lookup(".paragraph-text").queryAllAs(TextFlow.class).stream()
                .filter(line -> line.getParent().isVisible()).toList();
        double lineHeight = lines.stream().mapToDouble(Region::getHeight).min().orElseThrow();
        double height = script().getHeight() - script().getInsets().getTop() - script().getInsets().getBottom();
        assertThat(height / lineHeight).as("lines").isGreaterThanOrEqualTo(20);
        double margin = lines.stream().mapToDouble(line -> line.getInsets().getLeft()).min().orElseThrow();
        assertThat(lines).allSatisfy(line -> {
            assertThat(line.getWidth() - margin).as("80 columns").isGreaterThanOrEqualTo(sample.getLayoutBounds()
                    .getWidth());
            assertThat(inScene(line).getMaxX()).isLessThanOrEqualTo(inScene(script()).getMaxX());
        });
    }

    private void assertTwoRowsOfWholeControls() {
        Node panel = window.lookup("#export-controls").query();
        List<Region> controls = window.from(panel).lookup((Node each) -> each instanceof ButtonBase || each instanceof ComboBox)
                .queryAllAs(Region.class).stream().filter(Node::isVisible).toList();
        assertThat(controls).hasSizeGreaterThan(7).allSatisfy(control -> {
            assertThat(inScene(panel).contains(inScene(control))).as(control.getId()).isTrue();
            assertThat(control.getWidth()).as(control.getId()).isGreaterThanOrEqualTo(Math.floor(control.prefWidth(-1)));
        });
        double highest = controls.stream().mapToDouble(Region::getHeight).max().orElseThrow();
        assertThat(inScene(panel).getHeight()).as("less than three rows").isLessThan(3 * highest);
    }

    @Test
    void theDiagramStaysBesideTheWrappedScriptWhichIsCopiedAndSavedUnwrapped() throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.EXPORT);
        settle();
        assertThat(canvas.getWidth()).isGreaterThan(600);
        Bounds card = canvas.localToScreen(canvas.boundsOf(guest()).orElseThrow());
        window.clickOn(card.getCenterX(), card.getMinY() + 3);
        settle();

        assertThat(script().getVisibleParagraphs()).filteredOn(line -> line.getParagraphStyle().contains("marked"))
                .anyMatch(line -> line.getText().contains("resource create") && line.getText().contains("vm-guest2"));
        int wrapped = script().firstVisibleParToAllParIndex();
        while (script().getParagraphLength(wrapped) < 100) {
            wrapped++;
        }
        assertThat(script().getParagraphLinesCount(wrapped)).isGreaterThan(1);
        assertThat(window.from(script()).lookup(".paragraph-text.marked").queryAllAs(TextFlow.class)).as("wrapped rows stay indented")
                .isNotEmpty().allMatch(line -> line.getInsets().getLeft() > 4 * 7);
        Path file = window.home().resolve("cluster.sh");
        window.dialogs().willChoose(file);
        window.fire("#export-save");
        Frames.until(() -> Files.isExecutable(file));
        assertThat(Files.readAllLines(file)).contains(script().getText(wrapped)).hasSize(script().getParagraphs().size() - 1);
        String saved = Files.readString(file);
        window.fire("#export-copy");
        Frames.after(() -> assertThat(Clipboard.getSystemClipboard().getString()).isEqualTo(saved));

        window.run(Command.VIEW_CLUSTER);
        window.run(Command.VIEW_HARDWARE);
        window.openPanel("inspector");
        settle();
        assertThat(window.lookup("#palette").tryQuery()).as("the palette returns").isPresent();
        assertThat(canvas.getWidth()).isGreaterThan(800);
    }

    @Test
    void eachContextMenuExportsItsObjectAndBothFormatsNameWhatTheyOmit() throws Exception {
        window.open(TestWindow.threeNodes());
        for (Command view : List.of(Command.VIEW_TABLE, Command.VIEW_SERVICES, Command.VIEW_CLUSTER, Command.VIEW_HARDWARE)) {
            window.run(view);
            window.select(guest());
            settle();
            Node focused = window.stage().getScene().getFocusOwner();
            assertThat(exports(contextMenuOf(focused))).as(view.text()).hasSize(2).noneMatch(MenuItem::isDisable);
        }
        window.openPanel("outline");
        assertThat(exports(window.lookup(".tree-view").queryAs(TreeView.class).getContextMenu().getItems())).as("outline").hasSize(2);
        List<MenuItem> exports = exports(contextMenuOf(canvas));
        for (MenuItem export : exports) {
            Frames.after(export::fire);
            settle();
            assertThat(script().getText()).contains(export.equals(exports.getFirst()) ? "add-guest guest2" : "<primitive")
                    .doesNotContain("vm-guest1");
            assertThat(window.labels("#export-complete")).singleElement().asString().contains("omits the services on guest2: web-2");
            assertThat(window.lookup("#export-complete").query().getStyleClass()).contains("incomplete");
        }

        window.run(Command.EXPORT);
        settle();
        assertThat(script().getText()).as("the whole design again").contains("vm-guest1");
    }

    private List<MenuItem> contextMenuOf(Node node) {
        Bounds card = canvas.localToScene(canvas.boundsOf(guest()).orElseThrow());
        Frames.after(() -> Event.fireEvent(node, new ContextMenuEvent(ContextMenuEvent.CONTEXT_MENU_REQUESTED, card.getCenterX(),
                card.getMinY() + 3, 0, 0, !node.equals(canvas), null)));
        ContextMenu menu = Window.getWindows().stream().filter(ContextMenu.class::isInstance).map(ContextMenu.class::cast).findFirst()
                .orElseThrow();
        Frames.after(menu::hide);
        return List.copyOf(menu.getItems());
    }

    private static List<MenuItem> exports(List<MenuItem> items) {
        return items.stream().filter(item -> String.valueOf(item.getId()).startsWith("menu-export-selection")).toList();
    }

    private ElementId guest() {
        return window.design().topology().named(VirtualMachine.class, "guest2").orElseThrow().id();
    }

    private CodeArea script() {
        return window.lookup("#script").queryAs(CodeArea.class);
    }

    private static Bounds inScene(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private void settle() throws TimeoutException {
        window.settle();
        Frames.pass();
    }

    private void resize(double width, double height) {
        Frames.after(() -> {
            window.stage().setWidth(width);
            window.stage().setHeight(height);
        });
        Frames.pass();
    }
}
