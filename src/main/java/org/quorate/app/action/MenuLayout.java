package org.quorate.app.action;

import static org.quorate.app.action.Command.*;

import java.util.List;
import java.util.stream.Stream;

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
        return menu("File", items(NEW, OPEN, IMPORT), line(), items(SAVE, SAVE_AS, SAVE_COPY, RELOAD, COMPARE), line(),
                items(EXPORT, EXPORT_PICTURE, REPORT, PRINT), line(), items(NEW_WINDOW, CLOSE, QUIT));
    }

    private static Group edit() {
        return menu("Edit", items(UNDO, REDO), line(), items(CUT, COPY, COPY_PICTURE, PASTE, PASTE_COMMANDS, DUPLICATE, DUPLICATE_SEVERAL),
                line(), items(RENAME, DELETE, CONNECT), submenu("Select", SELECT_ALL, SELECT_NONE, SELECT_SAME_KIND, SELECT_CONNECTED),
                submenu(Submenu.ALIGN), submenu(Submenu.DISTRIBUTE), items(LOCK), line(), items(COMMAND_PALETTE, PREFERENCES));
    }

    private static Group view() {
        return menu("View", items(VIEW_HARDWARE, VIEW_CLUSTER, VIEW_SERVICES, VIEW_TABLE, VIEW_GOALS), line(),
                items(ZOOM_IN, ZOOM_OUT, ZOOM_100, FIT, FIT_SELECTION), line(), submenu(Submenu.LAY_OUT),
                submenu("Diagram", FOLD, EXPAND_LANES, COLLAPSE_LANES, RELEASE_LINE, MINIMAP, GRID, SNAP, LEGEND), submenu(Submenu.PANELS),
                items(SIDE_PANELS), line(), items(FULL_SCREEN, PRESENT), submenu(Submenu.THEME));
    }

    private static Group cluster() {
        return menu("Cluster", items(CHECK), line(), items(CABLE, FENCE_ALL, NUMBER_ADDRESSES), line(),
                items(COLOCATE_SELECTED, ORDER_SELECTED, GROUP_SELECTED, TAG_SELECTED), line(),
                items(MAKE_CLONE, MAKE_PROMOTABLE, MAKE_SINGLE, MAKE_VM, MAKE_HOST));
    }

    private static Group whatIf() {
        return menu("What-if", items(WHAT_IF_MODE, WHAT_IF_NOW, FAIL_SELECTION), line(),
                items(SCENARIOS, SWEEP_PAIRS, ROLLING_UPDATE, SAVE_SCENARIO), line(), items(COMPARE_CRM_SIMULATE, RUN_LAB));
    }

    private static Group help() {
        return menu("Help", items(MANUAL, HELP_COMMANDS, MAKE_LESSON), line(), items(ABOUT));
    }

    @SafeVarargs
    private static Group menu(String title, List<Row>... parts) {
        return new Group(title, Stream.of(parts).flatMap(List::stream).toList());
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
