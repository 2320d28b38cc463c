package org.quorate.app.view.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Command;
import org.quorate.app.action.Menus;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Fields;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Popups;
import org.quorate.compose.table.CellFindings;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.StepCells;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.TableOptions;
import org.quorate.compose.table.VisibleTable;
import org.quorate.finding.Finding;
import org.quorate.layout.BoxId;
import org.quorate.model.ElementId;
import org.quorate.spreadsheet.CsvText;
import org.quorate.spreadsheet.XlsxWriter;

/// A tab that shows one of its tables, with a filter and a choice of columns. A table is created when it is first needed.
public final class GridTab implements TableTab {

    private static final List<List<Command>> MENU = List.of(List.of(Command.CUT, Command.COPY, Command.PASTE),
            List.of(Command.FILL_DOWN, Command.FILL_SERIES), List.of(Command.RENAME, Command.DELETE), List.of(Command.FAIL_SELECTION),
            Menus.EXPORTS);

    /// @param id its grid has the id `table-ID`
    record Part(String id, String title, TableSource source) {}

    private final String id;
    private final String title;
    private final TableContext context;
    private final List<Part> parts;
    private final Map<Part, Sheet> sheets = new HashMap<>();
    private final Map<Part, ToggleButton> segments = new HashMap<>();
    private final List<Node> controls = new ArrayList<>();
    private final TextField filter;
    private final StackPane content = new StackPane() {
        @Override
        public void requestFocus() {
            sheet().grid().requestFocus();
        }
    };
    private Part part;
    private boolean shown;
    private @Nullable ContextMenu menu;
    private List<Finding> findings = List.of();
    private Optional<Probe> probe = Optional.empty();

    GridTab(String id, String title, TableContext context, List<Part> parts) {
        this.id = id;
        this.title = title;
        this.context = context;
        this.parts = List.copyOf(parts);
        part = parts.getFirst();
        filter = Fields.search("table-filter-" + id, "Filter");
        filter.getStyleClass().add("table-filter");
        filter.textProperty().subscribe((_, text) -> sheet().choose(options().withFilter(text)));
        filter.addEventFilter(KeyEvent.KEY_PRESSED, this::leaveFilter);
        if (parts.size() > 1) {
            HBox choice = new HBox(parts.stream().map(this::segment).toArray(Node[]::new));
            choice.getStyleClass().add("segments");
            choice.setMinWidth(Region.USE_PREF_SIZE);
            controls.add(choice);
        }
        controls.addAll(List.of(filter, columnsButton()));
        content.setOnContextMenuRequested(this::openMenu);
        context.session().listen((_, _) -> update());
        context.selection().listen(() -> {
            if (shown) {
                sheet().followSelection();
            }
        });
    }

    /// Adds a button that runs a command on this tab.
    public GridTab withButton(Command command) {
        Button button = Buttons.of(command.text().replace("…", ""), command.icon().orElseThrow(), () -> {
            content.requestFocus();
            context.actions().run(command);
        });
        button.setId("table-" + id + "-" + command.id());
        Hints.on(button, command.text());
        // Commands are bound after the views are created.
        button.sceneProperty().subscribe((_, _) -> button.disableProperty().bind(context.actions().get(command).enabledProperty().not()));
        controls.add(button);
        return this;
    }

    GridTab withExport() {
        Button button = context.export().button(this::partId, () -> CsvText.rows(visible()),
                () -> parts.stream().map(each -> new XlsxWriter.Page(each.title(), CsvText.rows(sheet(each).table()))).toList());
        Hints.on(button, "Export the visible rows as .csv or .xlsx");
        controls.add(button);
        return this;
    }

    String partId() {
        return part.id();
    }

    /// The visible rows and columns.
    public VisibleTable visible() {
        return sheet().table();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public Region node() {
        return content;
    }

    @Override
    public List<Node> controls() {
        return controls;
    }

    @Override
    public void setShown(boolean now) {
        if (now != shown) {
            shown = now;
            if (now) {
                show(part);
            }
        }
    }

    @Override
    public void probe(Optional<Probe> now) {
        probe = now;
        mark();
    }

    boolean isShown() {
        return shown;
    }

    void showFindings(List<Finding> now) {
        findings = now;
        mark();
    }

    Sheet sheet() {
        return sheet(part);
    }

    TableOptions options() {
        return sheet().table().options();
    }

    boolean lists(Collection<ElementId> ids) {
        return listing(ids).isPresent();
    }

    /// Scrolls to objects. Switches the table and clears the filter if they hide all of the objects.
    void reveal(Collection<ElementId> ids) {
        listing(ids).ifPresent(found -> {
            if (!found.equals(part)) {
                show(found);
            }
            if (visible().rowsOf(ids).isEmpty()) {
                filter.clear();
                sheet().choose(options().withFilter(""));
            }
            layOut();
            sheet().reveal(ids);
        });
    }

    /// Forgets the tables with their filters, because another design was opened.
    void reset() {
        sheets.values().forEach(sheet -> sheet.grid().cancel());
        sheets.clear();
        part = parts.getFirst();
        if (shown) {
            show(part);
        }
    }

    private Optional<Part> listing(Collection<ElementId> ids) {
        return Stream.concat(Stream.of(part), parts.stream()).filter(each -> sheet(each).lists(ids)).findFirst();
    }

    private Sheet sheet(Part wanted) {
        Sheet sheet = sheets.computeIfAbsent(wanted, _ -> new Sheet("table-" + wanted.id(), context, wanted.source()));
        sheet.update();
        return sheet;
    }

    private void show(Part wanted) {
        boolean focused = content.getScene() != null && WindowFrame.isWithin(content.getScene().getFocusOwner(), content);
        part = wanted;
        content.getChildren().setAll(sheet());
        filter.setText(options().filter());
        mark();
        update();
        sheet().followSelection();
        context.actions().refresh();
        if (focused) {
            content.requestFocus();
        }
    }

    private void update() {
        if (shown) {
            sheet().update();
            segments.forEach((each, segment) -> {
                DesignTable table = each.equals(part) ? visible().whole()
                        : each.source().read(context.session().design(), context.session().facts());
                segment.setText(each.title() + " " + table.rowCount());
                segment.setSelected(each.equals(part));
            });
        }
    }

    private void mark() {
        if (shown) {
            sheet().mark(new CellFindings(findings), probe.map(now -> new StepCells(now.step())));
        }
    }

    private void layOut() {
        content.applyCss();
        content.layout();
    }

    private ToggleButton segment(Part each) {
        ToggleButton segment = new ToggleButton(each.title());
        segment.setId("table-part-" + each.id());
        segment.getStyleClass().setAll("segment");
        segment.setOnAction(_ -> {
            show(each);
            content.requestFocus();
        });
        segments.put(each, segment);
        return segment;
    }

    private MenuButton columnsButton() {
        MenuButton button = new MenuButton("Columns", Icons.of("mdi2v-view-column-outline"));
        button.setId("table-columns-" + id);
        Hints.on(button, "Show or hide columns");
        // A menu without items does not open.
        button.getItems().add(new MenuItem());
        button.setOnShowing(_ -> button.getItems().setAll(visible().whole().columns().stream().skip(1).map(this::columnItem).toList()));
        return button;
    }

    private MenuItem columnItem(Table.Column column) {
        CheckMenuItem item = new CheckMenuItem(column.line());
        item.setId("table-column-" + column.id());
        item.setMnemonicParsing(false);
        item.setSelected(options().shows(column));
        item.setOnAction(_ -> sheet().choose(options().withColumn(column.id(), !options().shows(column))));
        return item;
    }

    private void leaveFilter(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            filter.clear();
            content.requestFocus();
            event.consume();
        } else if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.DOWN) {
            sheet().goTo(new Table.Position(0, 0));
            event.consume();
        }
    }

    private void openMenu(ContextMenuEvent event) {
        event.consume();
        if (probe.isPresent()) {
            context.selection().primary()
                    .ifPresent(object -> probe.orElseThrow().menu(BoxId.of(object), event.getScreenX(), event.getScreenY()));
            return;
        }
        if (menu == null) {
            menu = new Menus(context.actions()).context(MENU);
        }
        Popups.closeAtClickOn(content, menu);
        menu.show(content, event.getScreenX(), event.getScreenY());
    }
}
