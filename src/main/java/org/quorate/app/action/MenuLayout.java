package org.quorate.app.action;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.app.action.Command.Submenu;

/// Lists the menus of the menu bar. A command that the palette, a panel or the view switch offers has no menu item; its keys and the
/// search still run it.
final class MenuLayout {

    /// A row of a menu.
    sealed interface Row {}

    record Item(Command command) implements Row {}

    record Line() implements Row {}

    record Group(String title, List<Row> rows) implements Row {}

    static final List<Group> MENUS = List.of(file(), edit(), view(), cluster(), whatIf(), help());

    private MenuLayout() {
    }

    private static Group file() {
        return menu("File", items(Command.NEW, Command.OPEN, Command.IMPORT), line(),
                items(Command.SAVE, Command.SAVE_AS, Command.SAVE_COPY, Command.RELOAD, Command.COMPARE), line(),
                items(Command.EXPORT, Command.EXPORT_PICTURE, Command.REPORT, Command.PRINT), line(),
                items(Command.NEW_WINDOW, Command.CLOSE, Command.QUIT));
    }

    private static Group edit() {
        return menu("Edit", items(Command.UNDO, Command.REDO), line(),
                items(Command.CUT, Command.COPY, Command.COPY_PICTURE, Command.PASTE, Command.PASTE_COMMANDS, Command.DUPLICATE,
                        Command.DUPLICATE_SEVERAL),
                line(), items(Command.RENAME, Command.DELETE, Command.CONNECT),
                submenu("Select", Command.SELECT_ALL, Command.SELECT_NONE, Command.SELECT_SAME_KIND, Command.SELECT_CONNECTED),
                submenu(Submenu.ALIGN), submenu(Submenu.DISTRIBUTE), items(Command.LOCK), line(),
                items(Command.COMMAND_PALETTE, Command.PREFERENCES));
    }

    private static Group view() {
        return menu("View",
                items(Command.VIEW_HARDWARE, Command.VIEW_CLUSTER, Command.VIEW_SERVICES, Command.VIEW_TABLE, Command.VIEW_GOALS), line(),
                items(Command.ZOOM_IN, Command.ZOOM_OUT, Command.ZOOM_100, Command.FIT, Command.FIT_SELECTION), line(),
                submenu(Submenu.LAY_OUT),
                submenu("Diagram", Command.FOLD, Command.EXPAND_LANES, Command.COLLAPSE_LANES, Command.RELEASE_LINE, Command.MINIMAP,
                        Command.GRID, Command.SNAP, Command.LEGEND),
                submenu(Submenu.PANELS),
                items(Command.SIDE_PANELS), line(), items(Command.FULL_SCREEN, Command.PRESENT), submenu(Submenu.THEME));
    }

    private static Group cluster() {
        return menu("Cluster", items(Command.CABLE, Command.FENCE_ALL, Command.NUMBER_ADDRESSES, Command.ADD_GOAL), line(),
                items(Command.COLOCATE_SELECTED, Command.ORDER_SELECTED, Command.GROUP_SELECTED, Command.TAG_SELECTED), line(),
                items(Command.MAKE_CLONE, Command.MAKE_PROMOTABLE, Command.MAKE_SINGLE, Command.MAKE_VM, Command.MAKE_HOST));
    }

    private static Group whatIf() {
        return menu("What-if", items(Command.WHAT_IF_MODE, Command.WHAT_IF_NOW, Command.FAIL_SELECTION), line(),
                items(Command.SCENARIOS, Command.SWEEP_PAIRS, Command.ROLLING_UPDATE, Command.SAVE_SCENARIO), line(),
                items(Command.COMPARE_CRM_SIMULATE, Command.RUN_LAB));
    }

    private static Group help() {
        return menu("Help", items(Command.MANUAL, Command.HELP_COMMANDS, Command.MAKE_LESSON), line(), items(Command.ABOUT));
    }

    @SafeVarargs
    private static Group menu(String title, List<Row>... parts) {
        List<Row> rows = new ArrayList<>();
        for (List<Row> part : parts) {
            rows.addAll(part);
        }
        return new Group(title, rows);
    }

    private static List<Row> items(Command... commands) {
        return Stream.of(commands).<Row>map(Item::new).toList();
    }

    private static List<Row> line() {
        return List.of(new Line());
    }

    private static List<Row> submenu(String title, Command... commands) {
        return List.of(new Group(title, items(commands)));
    }

    private static List<Row> submenu(Submenu submenu) {
        return submenu(submenu.title(), submenu.commands().toArray(Command[]::new));
    }
}
