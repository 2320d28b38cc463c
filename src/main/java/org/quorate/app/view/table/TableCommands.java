package org.quorate.app.view.table;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.input.Clipboard;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.table.DesignTable;
import org.quorate.importing.shell.ShellLines;

/// Binds the commands of the Table view, and replaces the handlers of Hardware while the view is shown.
final class TableCommands {

    /// These need a drawing, so the window switches to one.
    private static final Set<Command> DRAWN = Set.of(Command.EXPORT_PICTURE, Command.COPY_PICTURE, Command.PRINT, Command.DUPLICATE_SEVERAL,
            Command.SELECT_CONNECTED, Command.SELECT_SAME_KIND);
    private static final Set<Command> INSERTING =
            Set.of(Command.INSERT_WORKLOAD, Command.QUICK_ADD, Command.COLOCATE_SELECTED, Command.ORDER_SELECTED, Command.TAG_SELECTED,
                    Command.GROUP_SELECTED);
    private static final Set<Command> ARRANGING = Set.of(Command.MEMBER_UP, Command.MEMBER_DOWN);
    private static final double ZOOM_STEP = 0.125;
    private static final double LEAST_ZOOM = 0.75;
    private static final double MOST_ZOOM = 1.5;

    private final TablesView view;
    private final Actions actions;

    TableCommands(TablesView view, Actions actions) {
        this.view = view;
        this.actions = actions;
    }

    static boolean runs(Command command) {
        return command.topic() == Topic.INSERT ? INSERTING.contains(command)
                : !DRAWN.contains(command) && command.submenu() != Command.Submenu.OVERLAY;
    }

    void bind() {
        actions.bind(Command.FILL_DOWN, onGrid(grid -> grid.fillDown(false)));
        actions.bind(Command.FILL_SERIES, onGrid(grid -> grid.fillDown(true)));
        actions.bind(Command.SHOW_CAPACITY, Handler.when(() -> actions.get(Command.VIEW_TABLE).enabledProperty().get(), () -> {
            actions.run(Command.VIEW_TABLE);
            view.open(CapacityTab.ID);
        }));
        bindGroup(Command.GROUP_BY_NONE, Optional.empty());
        bindGroup(Command.GROUP_BY_ROLE, Optional.of("role"));
        bindGroup(Command.GROUP_BY_RACK, Optional.of("rack"));
        bindGroup(Command.GROUP_BY_SITE, Optional.of("site"));
        bindGroup(Command.GROUP_BY_TYPE, Optional.of("type"));
        bindGroup(Command.GROUP_BY_AGENT, Optional.of("agent"));
        replaceInGrid(Command.CUT, _ -> true, EditableGrid::cut);
        replaceInGrid(Command.COPY, _ -> true, EditableGrid::copy);
        replaceInGrid(Command.PASTE, _ -> true, grid -> {
            if (ShellLines.hasClusterChanges(Objects.requireNonNullElse(Clipboard.getSystemClipboard().getString(), ""))) {
                actions.run(Command.PASTE_COMMANDS);
            } else {
                grid.paste();
            }
        });
        replaceInGrid(Command.DELETE, grid -> !grid.selectsRows(), EditableGrid::clear);
        replace(Command.SELECT_ALL, onGrid(EditableGrid::selectAll));
        replace(Command.ZOOM_IN, Handler.always(() -> zoomBy(ZOOM_STEP)));
        replace(Command.ZOOM_OUT, Handler.always(() -> zoomBy(-ZOOM_STEP)));
        Stream.of(Command.ZOOM_100, Command.FIT).forEach(command -> replace(command, Handler.always(() -> view.zoomTo(1))));
        Stream.concat(Stream.of(Command.GRID, Command.MINIMAP, Command.LEGEND, Command.FIT_SELECTION),
                Stream.of(Command.values()).filter(command -> command.topic() == Topic.ARRANGE && !ARRANGING.contains(command)))
                .forEach(command -> replace(command, Handler.when(() -> false, () -> {})));
    }

    private Optional<EditableGrid<DesignTable>> grid() {
        return view.grid().map(tab -> tab.sheet().grid());
    }

    private Handler onGrid(Consumer<EditableGrid<DesignTable>> action) {
        return Handler.when(() -> view.grid().isPresent(), () -> grid().ifPresent(action));
    }

    private void replace(Command command, Handler handler) {
        actions.replaceWhile(view::isActive, command, handler);
    }

    /// Elsewhere in the window, such as in the outline, the command still applies to objects.
    private void replaceInGrid(Command command, Predicate<EditableGrid<?>> applies, Consumer<EditableGrid<DesignTable>> action) {
        actions.replaceWhile(() -> grid().filter(grid -> grid.getScene() != null && grid.equals(grid.getScene().getFocusOwner()))
                .filter(applies).isPresent(), command, onGrid(action));
    }

    private void zoomBy(double step) {
        view.zoomTo(Math.clamp(view.zoomProperty().get() + step, LEAST_ZOOM, MOST_ZOOM));
    }

    /// @param column the id of the column
    private void bindGroup(Command command, Optional<String> column) {
        actions.bind(command, new Handler(() -> view.grid().ifPresent(tab -> tab.sheet().choose(tab.options().withGroupBy(column))),
                () -> view.grid().filter(tab -> column.isEmpty()
                        || tab.visible().whole().columns().stream().anyMatch(each -> each.id().equals(column.get()))).isPresent(),
                Optional::empty, Optional.of(() -> view.grid().flatMap(tab -> tab.options().groupBy()).equals(column))));
    }
}
