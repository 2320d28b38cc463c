package org.quorate.app.view.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.geometry.VerticalDirection;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.spreadsheet.Spreadsheet;

@ExtendWith(WindowExtension.class)
class TablesViewTest {

    private static final Design SAMPLE = TestWindow.read(Path.of("src/test/resources/fixed-designs/three-node-remotes-guests.yaml"));

    @BeforeEach
    void open(TestWindow window) throws TimeoutException {
        window.open(SAMPLE);
        window.push(KeyCode.SHORTCUT, KeyCode.ALT, KeyCode.DIGIT4);
        window.fire("#table-tab-resources");
        assertThat(window.session().isUntouched()).as("the shortcut types nothing").isTrue();
    }

    private static EditableGrid<DesignTable> grid(TestWindow window, String id) {
        return window.lookup("#table-" + id).query();
    }

    private static Position at(EditableGrid<DesignTable> grid, String name, String column) {
        return new Position(names(grid).indexOf(name), grid.table().columns().stream().map(Table.Column::id).toList().indexOf(column));
    }

    private static List<String> names(EditableGrid<DesignTable> grid) {
        return IntStream.range(0, grid.table().rowCount()).mapToObj(row -> grid.table().cell(new Position(row, 0)).text()).toList();
    }

    private static void go(EditableGrid<DesignTable> grid, Position cell) {
        Frames.after(() -> {
            grid.requestFocus();
            grid.select(cell, false);
        });
    }

    private static Primitive primitive(TestWindow window, String name) {
        return window.design().topology().named(Primitive.class, name).orElseThrow();
    }

    @Test
    void namesStayInViewWhileTheTableScrolls(TestWindow window) {
        window.fire("#table-split");
        EditableGrid<DesignTable> grid = grid(window, "resources");
        Supplier<List<Double>> edges =
                () -> grid.lookupAll(".name").stream().map(cell -> cell.localToScene(0, 0).getX()).distinct().toList();
        List<Double> before = edges.get();
        go(grid, new Position(0, grid.table().columns().size() - 1));
        window.moveTo(grid).scroll(30, VerticalDirection.DOWN);
        Frames.pass();

        assertThat(grid.lookup(".grid-cell.name").getTranslateX()).isPositive();
        assertThat(edges.get()).isEqualTo(before);
        assertThat(grid.isInView(0)).isFalse();
        assertThat(grid.isInView(grid.table().rowCount())).isTrue();
    }

    @Test
    void theRightPanelsAreFoldedUntilAConstraintIsChosen(TestWindow window) {
        window.fire("#table-tab-constraints");
        window.fire("#fold-right");
        Node rail = window.lookup(".right-rail").query();
        assertThat(rail.isVisible()).isTrue();
        window.run(Command.VIEW_HARDWARE);
        assertThat(rail.isVisible()).isFalse();
        window.run(Command.VIEW_TABLE);
        assertThat(rail.isVisible()).isTrue();

        go(grid(window, "constraints"), new Position(1, 0));
        assertThat(rail.isVisible()).isFalse();
        assertThat(window.selection().elements()).singleElement().isInstanceOf(Constraint.class);
    }

    @Test
    void theVisibleRowsAreExportedAndImportedAgain(TestWindow window) throws Exception {
        window.fire("#table-tab-machines");
        window.interact(() -> window.lookup("#table-filter-machines").queryAs(TextField.class).setText("remote"));
        Path file = window.home().resolve("visible.csv");
        window.dialogs().willChoose(file);
        window.fire("#export-csv");
        assertThat(Files.readAllLines(file)).hasSize(3);

        Path workbook = window.home().resolve("visible.xlsx");
        window.dialogs().willChoose(workbook);
        window.fire("#export-csv");
        assertThat(Spreadsheet.read(workbook, Set.of()).sheets()).extracting(sheet -> sheet.source().name() + " " + sheet.rows().size())
                .containsExactly("Hosts 2", "VMs 4");

        Files.writeString(file, Files.readString(file).replace(",64,", ",32,"));
        window.dialogs().willOpen(file);
        window.dialogs().willAgree();
        window.run(Command.IMPORT_FILES);
        Frames.until(() -> !window.session().isUntouched());
        assertThat(window.design().topology().named(Host.class, "remote2").flatMap(Host::memory)).contains(32 * 1024);
    }

    @Test
    void aNewRoleAsksAboutTheServicesOfTheGuest(TestWindow window) {
        window.fire("#table-tab-machines");
        window.fire("#table-part-vms");
        EditableGrid<DesignTable> grid = grid(window, "vms");
        go(grid, at(grid, "guest1", "role"));
        window.dialogs().willAnswer("Delete web-1");
        window.interact(() -> Copied.text("managed VM"));
        window.push(KeyCode.SHORTCUT, KeyCode.V);
        window.fire("#table-part-hosts");

        assertThat(primitive(window, "vm-guest1").guestNode()).isEmpty();
        assertThat(window.design().topology().named(Primitive.class, "web-1")).isEmpty();
        assertThat(window.session().steps()).hasSize(1);
    }

    @Test
    void aPasteIsOneStepThatAddsRowsAndReportsRejectedValuesAndConflicts(TestWindow window) throws TimeoutException {
        EditableGrid<DesignTable> grid = grid(window, "resources");
        Design before = window.design();
        go(grid, new Position(grid.table().rowCount(), 0));
        window.interact(() -> Copied.text("ip1\t\tIPaddr2\tip=10.0.0.200\nip2\t\tIPaddr2\tip=10.0.0.200\tsoon\n"));
        window.push(KeyCode.SHORTCUT, KeyCode.V);
        window.settle();

        assertThat(primitive(window, "ip2").parameter("ip")).contains("10.0.0.200");
        assertThat(window.selection().elements()).extracting(Element::name).containsExactly("ip1", "ip2");
        assertThat(window.lookup("#table-rejected").tryQuery()).isPresent();
        window.fire("#table-conflict .hyperlink");
        assertThat(grid.range().cursor()).isEqualTo(at(grid, "ip1", "parameters"));
        assertThat(grid.table().cell(grid.range().cursor()).state()).isEqualTo(Table.State.ERROR);

        window.fire("#table-edit .hyperlink");
        assertThat(window.design()).isSameAs(before);
        assertThat(window.lookup("#table-edit").tryQuery()).isEmpty();
    }

    @Test
    void typingFillingAndDeletingEditTheFilteredRows(TestWindow window) {
        EditableGrid<DesignTable> grid = grid(window, "resources");
        window.interact(() -> window.lookup("#table-filter-resources").queryAs(TextField.class).setText("vm-guest"));
        assertThat(names(grid)).containsExactly("vm-guest1", "vm-guest2", "vm-guest3", "vm-guest4");
        go(grid, at(grid, "vm-guest1", "resource-stickiness"));
        window.write("7", 0).push(KeyCode.ENTER).push(KeyCode.SHORTCUT, KeyCode.D);
        assertThat(primitive(window, "vm-guest2").meta("resource-stickiness")).contains("7");

        window.drag(".grid-handle", MouseButton.PRIMARY).dropBy(0, 50);
        assertThat(primitive(window, "vm-guest4").meta("resource-stickiness")).contains("9");
        window.push(KeyCode.SHORTCUT, KeyCode.C);
        window.interact(() -> assertThat(Clipboard.getSystemClipboard().getString()).isEqualTo("7\n8\n9"));
        window.tap(KeyCode.DELETE);
        assertThat(primitive(window, "vm-guest4").meta("resource-stickiness")).isEmpty();

        go(grid, at(grid, "vm-guest4", "name"));
        window.write("other", 0).push(KeyCode.ENTER);
        assertThat(names(grid)).as("an edited row stays despite the filter").endsWith("other");
        window.tap(KeyCode.ENTER);
        window.tap(KeyCode.F2);
        window.tap(KeyCode.ENTER);
        assertThat(names(grid)).endsWith("other", "service1");
        go(grid, at(grid, "service1", "name"));
        window.tap(KeyCode.DELETE);
        assertThat(window.design().topology().named(Primitive.class, "service1")).isEmpty();
    }

    @Test
    void switchingRevealsTheSelectionAndSplitShowsTwoTabs(TestWindow window) {
        Constraint constraint = window.design().topology().all(Constraint.class).toList().getLast();
        window.run(Command.VIEW_HARDWARE);
        window.select(constraint.id());
        window.run(Command.VIEW_TABLE);
        EditableGrid<DesignTable> constraints = grid(window, "constraints");
        assertThat(constraints.range().cursor()).isEqualTo(at(constraints, constraint.name(), "name"));

        window.openPanel("export");
        go(constraints, new Position(0, 0));
        assertThat(window.lookup("#export-format").tryQuery()).as("the inspector replaces the export").isEmpty();

        window.fire("#table-split");
        window.fire("#table-lower-tab-resources");
        window.fire("#table-tab-resources");
        assertThat(window.lookup(".grid-sheet").queryAll().stream().map(Node::getId))
                .containsExactlyInAnyOrder("table-resources", "table-constraints");
    }

    @Test
    void aBmcAddressIsWrittenAtOnceAndWhatIfMakesItReadOnly(TestWindow window) throws TimeoutException {
        assertThat(window.lookup("#table-tab-fencing").tryQuery()).as("fencing has one matrix").isEmpty();
        window.fire("#table-tab-machines");
        EditableGrid<DesignTable> grid = grid(window, "hosts");
        go(grid, at(grid, "node1", "bmc-address"));
        window.write("10.0.9.99", 0).push(KeyCode.TAB);
        window.settle();
        assertThat(primitive(window, "fence-node1").parameter("ip")).contains("10.0.9.99");
        assertThat(grid.table().cell(at(grid, "node1", "fencing")).state()).isEqualTo(Table.State.GOOD);
        assertThat(window.selection().ids()).containsExactly(window.design().topology().named(Host.class, "node1").orElseThrow().id());

        window.push(KeyCode.SHIFT, KeyCode.F9);
        window.settle();
        window.run(Command.WHAT_IF_END);
        window.settle();
        assertThat(List.of("node1", "node2", "remote1")).extracting(node -> grid.table().cell(at(grid, node, "step-state")).state())
                .containsExactly(Table.State.ERROR, Table.State.GOOD, Table.State.GOOD);
        Design before = window.design();
        go(grid, at(grid, "node2", "bmc-address"));
        window.interact(() -> Copied.text("10.0.9.98"));
        window.push(KeyCode.SHORTCUT, KeyCode.V);
        assertThat(window.design()).isSameAs(before);
    }
}
