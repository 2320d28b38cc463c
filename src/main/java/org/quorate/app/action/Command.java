package org.quorate.app.action;

import static org.quorate.app.action.Command.Submenu.NONE;
import static org.quorate.app.action.MenuName.ARRANGE;
import static org.quorate.app.action.MenuName.CLUSTER;
import static org.quorate.app.action.MenuName.EDIT;
import static org.quorate.app.action.MenuName.FILE;
import static org.quorate.app.action.MenuName.HELP;
import static org.quorate.app.action.MenuName.INSERT;
import static org.quorate.app.action.MenuName.TOOLS;
import static org.quorate.app.action.MenuName.VIEW;
import static org.quorate.app.action.MenuName.WHAT_IF;

import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCombination;
import org.quorate.platform.OperatingSystem;

/// What a user can tell the program to do, in the order of the menus: name, icon, keys. What happens then is bound in
/// [Actions].
public enum Command {

    NEW(FILE, 0, NONE, "New empty design", "mdi2f-file-plus-outline", "Shortcut+N"),
    NEW_CLUSTER(FILE, 0, NONE, "New cluster for a workload…", "mdi2v-view-grid-plus-outline"),
    PLAN(FILE, 0, NONE, "Plan racks and nodes…", "mdi2a-auto-fix", "Shortcut+Alt+N"),
    NEW_FROM_TEMPLATE(FILE, 0, NONE, "New from template…", "mdi2f-file-tree-outline"),
    OPEN(FILE, 0, NONE, "Open…", "mdi2f-folder-open-outline", "Shortcut+O"),
    IMPORT(FILE, 0, NONE, "Import a cluster…", "mdi2i-import", "Shortcut+I"),
    IMPORT_RUNNING(FILE, 0, NONE, "Import a running cluster…", "mdi2s-server-network"),
    IMPORT_SPREADSHEET(FILE, 0, NONE, "Import a spreadsheet…", "mdi2t-table-arrow-left"),
    IMPORT_INTO(FILE, 0, NONE, "Import into this design…", "", "Shortcut+Shift+I"),
    SAVE(FILE, 1, NONE, "Save", "mdi2c-content-save-outline", "Shortcut+S"),
    SAVE_AS(FILE, 1, NONE, "Save as…", "", "Shortcut+Shift+S"),
    SAVE_COPY(FILE, 1, NONE, "Save a copy…", ""),
    RELOAD(FILE, 1, NONE, "Reload from disk", "mdi2r-reload"),
    EXPORT(FILE, 2, NONE, "Export…", "mdi2e-export", "Shortcut+Shift+E"),
    EXPORT_PICTURE(FILE, 2, NONE, "Export picture…", "mdi2i-image-outline"),
    PRINT(FILE, 2, NONE, "Print…", "mdi2p-printer-outline", "Shortcut+P"),
    PROPERTIES(FILE, 2, NONE, "Design properties", "mdi2t-tune"),
    NEW_WINDOW(FILE, 3, NONE, "New window", "", "Shortcut+Shift+N"),
    CLOSE(FILE, 3, NONE, "Close", "", "Shortcut+W"),
    QUIT(FILE, 3, NONE, "Quit", "", "Shortcut+Q"),

    UNDO(EDIT, 0, NONE, "Undo", "mdi2u-undo", "Shortcut+Z"),
    REDO(EDIT, 0, NONE, "Redo", "mdi2r-redo", "Shortcut+Y", "Shortcut+Shift+Z"),
    CUT(EDIT, 1, NONE, "Cut", "mdi2c-content-cut", "Shortcut+X"),
    COPY(EDIT, 1, NONE, "Copy", "mdi2c-content-copy", "Shortcut+C"),
    COPY_PICTURE(EDIT, 1, NONE, "Copy as picture", "", "Shortcut+Shift+C"),
    PASTE(EDIT, 1, NONE, "Paste", "mdi2c-content-paste", "Shortcut+V"),
    PASTE_COMMANDS(EDIT, 1, NONE, "Paste pcs or crm commands…", "mdi2c-console"),
    DUPLICATE(EDIT, 1, NONE, "Duplicate", "mdi2c-content-duplicate", "Shortcut+D"),
    DUPLICATE_SEVERAL(EDIT, 1, NONE, "Duplicate several times…", "", "Shortcut+Shift+D"),
    FILL_DOWN(EDIT, 1, NONE, "Fill down", "mdi2a-arrow-down"),
    FILL_SERIES(EDIT, 1, NONE, "Fill series", "", "Shortcut+E"),
    RENAME(EDIT, 2, NONE, "Rename", "mdi2p-pencil-outline", "F2"),
    DELETE(EDIT, 2, NONE, "Delete", "mdi2d-delete-outline", "Delete"),
    SELECT_ALL(EDIT, 3, NONE, "Select all", "", "Shortcut+A"),
    SELECT_NONE(EDIT, 3, NONE, "Select none", "", "Shortcut+Shift+A"),
    SELECT_SAME_KIND(EDIT, 3, NONE, "Select same type", ""),
    SELECT_CONNECTED(EDIT, 3, NONE, "Select connected", "", "Shortcut+Alt+A"),
    FIND(EDIT, 4, NONE, "Find…", "mdi2m-magnify", "Shortcut+F"),
    PREFERENCES(EDIT, 5, NONE, "Preferences…", "mdi2c-cog-outline", "Shortcut+Comma"),

    VIEW_HARDWARE(VIEW, 0, NONE, "Hardware", "mdi2s-server", "Shortcut+Alt+1"),
    VIEW_CLUSTER(VIEW, 0, NONE, "Cluster", "mdi2l-lan", "Shortcut+Alt+2"),
    VIEW_SERVICES(VIEW, 0, NONE, "Services", "mdi2f-family-tree", "Shortcut+Alt+3"),
    VIEW_TABLE(VIEW, 0, NONE, "Table", "mdi2t-table", "Shortcut+Alt+4"),
    VIEW_GOALS(VIEW, 0, NONE, "Goals", "mdi2t-target", "Shortcut+Alt+5"),
    ZOOM_IN(VIEW, 1, NONE, "Zoom in", "mdi2p-plus", "Shortcut+Plus", "Shortcut+Equals"),
    ZOOM_OUT(VIEW, 1, NONE, "Zoom out", "mdi2m-minus", "Shortcut+Minus"),
    ZOOM_100(VIEW, 1, NONE, "100 %", "", "Shortcut+0"),
    FIT(VIEW, 1, NONE, "Zoom to fit", "mdi2f-fit-to-page-outline", "Shortcut+1"),
    FIT_SELECTION(VIEW, 1, NONE, "Zoom to selection", "", "Shortcut+2"),
    OVERLAY_NONE(VIEW, 2, Submenu.OVERLAY, "None", "", "Alt+1"),
    OVERLAY_POWER(VIEW, 2, Submenu.OVERLAY, "Power", "", "Alt+2"),
    OVERLAY_NETWORK(VIEW, 2, Submenu.OVERLAY, "Network", "", "Alt+3"),
    OVERLAY_FENCING(VIEW, 2, Submenu.OVERLAY, "Fencing", "", "Alt+4"),
    OVERLAY_QUORUM(VIEW, 2, Submenu.OVERLAY, "Quorum", "", "Alt+5"),
    OVERLAY_PLACEMENT(VIEW, 2, Submenu.OVERLAY, "Placement", "", "Alt+6"),
    OVERLAY_SERVICES(VIEW, 2, Submenu.OVERLAY, "Services", "", "Alt+7"),
    OVERLAY_FINDINGS(VIEW, 2, Submenu.OVERLAY, "Findings", "", "Alt+8"),
    SHOW_ALL(VIEW, 2, Submenu.SHOW, "All resources", ""),
    SHOW_RELATED(VIEW, 2, Submenu.SHOW, "Related to selection", ""),
    SHOW_FINDINGS(VIEW, 2, Submenu.SHOW, "With findings", ""),
    SHOW_INFRASTRUCTURE(VIEW, 2, Submenu.SHOW, "Also fence devices and connections", ""),
    GROUP_BY_NONE(VIEW, 2, Submenu.GROUP_BY, "None", ""),
    GROUP_BY_ROLE(VIEW, 2, Submenu.GROUP_BY, "Role", ""),
    GROUP_BY_RACK(VIEW, 2, Submenu.GROUP_BY, "Rack", ""),
    GROUP_BY_SITE(VIEW, 2, Submenu.GROUP_BY, "Site", ""),
    GROUP_BY_TYPE(VIEW, 2, Submenu.GROUP_BY, "Type", ""),
    GROUP_BY_AGENT(VIEW, 2, Submenu.GROUP_BY, "Agent", ""),
    EXPAND_LANES(VIEW, 2, NONE, "Expand all lanes", ""),
    COLLAPSE_LANES(VIEW, 2, NONE, "Collapse all lanes", ""),
    PANEL_PALETTE(VIEW, 3, Submenu.PANELS, "Palette", "", "Shortcut+Shift+1"),
    PANEL_OUTLINE(VIEW, 3, Submenu.PANELS, "Outline", "", "Shortcut+Shift+2"),
    PANEL_INSPECTOR(VIEW, 3, Submenu.PANELS, "Inspector", "", "Shortcut+Shift+3"),
    PANEL_PROBLEMS(VIEW, 3, Submenu.PANELS, "Findings", "", "Shortcut+Shift+4"),
    PANEL_EXPORT(VIEW, 3, Submenu.PANELS, "Export", "", "Shortcut+Shift+5"),
    PANEL_FENCING(VIEW, 3, Submenu.PANELS, "Fencing matrix", "", "Shortcut+Shift+6"),
    PANEL_QUORUM(VIEW, 3, Submenu.PANELS, "Quorum", "", "Shortcut+Shift+7"),
    PANEL_STACK(VIEW, 3, Submenu.PANELS, "Node daemons", ""),
    PANEL_STATUS(VIEW, 3, Submenu.PANELS, "Status (crm_mon)", ""),
    PANEL_HISTORY(VIEW, 3, Submenu.PANELS, "Undo history", "mdi2h-history", "Shortcut+Shift+8"),
    SIDE_PANELS(VIEW, 3, NONE, "Palette and outline", "", "Shortcut+B"),
    NEXT_PANEL(VIEW, 3, NONE, "Next panel", "", "F6"),
    PREVIOUS_PANEL(VIEW, 3, NONE, "Previous panel", "", "Shift+F6"),
    MINIMAP(VIEW, 4, NONE, "Minimap", "", "Shortcut+M"),
    GRID(VIEW, 4, NONE, "Grid", "mdi2g-grid", "Shortcut+Quote"),
    LEGEND(VIEW, 4, NONE, "Legend", ""),
    FULL_SCREEN(VIEW, 5, NONE, "Full screen", "", "F11"),
    PRESENTATION_SIZE(VIEW, 5, NONE, "Larger text for presentations", "", "Shift+F11"),
    THEME_LIGHT(VIEW, 5, Submenu.THEME, "Light", ""),
    THEME_DARK(VIEW, 5, Submenu.THEME, "Dark", ""),
    THEME_HIGH_CONTRAST(VIEW, 5, Submenu.THEME, "High contrast", ""),

    QUICK_ADD(INSERT, 0, NONE, "Quick add…", "mdi2p-plus", "Insert"),
    INSERT_SITE(INSERT, 0, NONE, "Site", "mdi2o-office-building-outline"),
    INSERT_SITE_LINK(INSERT, 0, NONE, "Site link", "mdi2s-swap-horizontal"),
    INSERT_RACK(INSERT, 0, NONE, "Rack", "mdi2v-view-agenda-outline"),
    INSERT_PDU(INSERT, 0, NONE, "PDU and feed", "mdi2p-power-socket"),
    INSERT_SWITCH(INSERT, 0, NONE, "Network switch", "mdi2s-switch"),
    INSERT_NETWORK(INSERT, 0, NONE, "Network", "mdi2l-lan"),
    INSERT_STORAGE(INSERT, 0, NONE, "Shared storage", "mdi2h-harddisk"),
    INSERT_CLUSTER_NODE(INSERT, 1, NONE, "Cluster node", "mdi2s-server"),
    INSERT_REMOTE_NODE(INSERT, 1, NONE, "Remote node", "mdi2s-server-network"),
    INSERT_HOST(INSERT, 1, NONE, "Host", "mdi2s-server-outline"),
    INSERT_VM(INSERT, 1, NONE, "Virtual machine", "mdi2m-monitor"),
    INSERT_SERVICE(INSERT, 2, NONE, "Service", "mdi2c-cog-outline"),
    INSERT_WORKLOAD(INSERT, 2, NONE, "Workload…", "mdi2v-view-grid-plus-outline"),
    INSERT_FENCE_DEVICE(INSERT, 2, NONE, "Fence device", "mdi2s-shield-outline"),
    INSERT_QUORUM_DEVICE(INSERT, 2, NONE, "Quorum device", "mdi2s-scale-balance"),
    INSERT_NOTE(INSERT, 3, NONE, "Note", "mdi2n-note-text-outline"),
    INSERT_LOCATION(INSERT, 4, NONE, "Location constraint", "mdi2p-pin-outline"),
    INSERT_FENCING_LEVEL(INSERT, 4, NONE, "Fencing level", "mdi2s-shield-outline"),
    INSERT_NODE_ATTRIBUTES(INSERT, 4, NONE, "Node attributes", "mdi2c-card-text-outline"),
    INSERT_BUNDLE(INSERT, 4, NONE, "Bundle", "mdi2p-package-variant-closed"),
    INSERT_TEMPLATE(INSERT, 4, NONE, "Resource template", "mdi2f-file-document-outline"),
    INSERT_TAG(INSERT, 4, NONE, "Tag", "mdi2t-tag-outline"),
    INSERT_TICKET(INSERT, 4, NONE, "Ticket constraint", "mdi2t-ticket-outline"),
    INSERT_ACL_ROLE(INSERT, 4, Submenu.ACCESS_CONTROL, "ACL role", "mdi2k-key-outline"),
    INSERT_ACL_USER(INSERT, 4, Submenu.ACCESS_CONTROL, "ACL user", "mdi2a-account-outline"),
    INSERT_ACL_GROUP(INSERT, 4, Submenu.ACCESS_CONTROL, "ACL group", "mdi2a-account-group-outline"),
    INSERT_ALERT(INSERT, 4, NONE, "Alert", "mdi2b-bell-outline"),
    COLOCATE_SELECTED(INSERT, 5, NONE, "Colocate selected", "mdi2v-vector-polyline"),
    ORDER_SELECTED(INSERT, 5, NONE, "Start selected in order", "mdi2o-order-bool-ascending"),
    GROUP_SELECTED(INSERT, 5, NONE, "Group selected", "mdi2f-format-list-numbered", "Shortcut+G"),
    TAG_SELECTED(INSERT, 5, NONE, "Create tag from selection", "mdi2t-tag-outline"),
    CONNECT(INSERT, 6, NONE, "Connect two objects", "mdi2v-vector-polyline", "Shortcut+L"),

    ALIGN_LEFT(ARRANGE, 0, Submenu.ALIGN, "Left", "mdi2a-align-horizontal-left", "Shortcut+Shift+Left"),
    ALIGN_RIGHT(ARRANGE, 0, Submenu.ALIGN, "Right", "mdi2a-align-horizontal-right", "Shortcut+Shift+Right"),
    ALIGN_TOP(ARRANGE, 0, Submenu.ALIGN, "Top", "mdi2a-align-vertical-top", "Shortcut+Shift+Up"),
    ALIGN_BOTTOM(ARRANGE, 0, Submenu.ALIGN, "Bottom", "mdi2a-align-vertical-bottom", "Shortcut+Shift+Down"),
    CENTRE_ACROSS(ARRANGE, 0, Submenu.ALIGN, "Centre horizontally", "mdi2a-align-horizontal-center", "Shortcut+Alt+C"),
    CENTRE_DOWN(ARRANGE, 0, Submenu.ALIGN, "Centre vertically", "mdi2a-align-vertical-center", "Shortcut+Alt+M"),
    DISTRIBUTE_ACROSS(ARRANGE, 0, Submenu.DISTRIBUTE, "Horizontally", "mdi2d-distribute-horizontal-left", "Shortcut+Alt+H"),
    DISTRIBUTE_DOWN(ARRANGE, 0, Submenu.DISTRIBUTE, "Vertically", "mdi2d-distribute-vertical-top", "Shortcut+Alt+V"),
    LOCK(ARRANGE, 1, NONE, "Lock position", "mdi2l-lock-outline", "Shortcut+Shift+L"),
    FOLD(ARRANGE, 1, NONE, "Collapse or expand", "mdi2m-minus-box-outline", "F7"),
    MEMBER_UP(ARRANGE, 1, NONE, "Move up in group", "mdi2a-arrow-up", "Alt+Up"),
    MEMBER_DOWN(ARRANGE, 1, NONE, "Move down in group", "mdi2a-arrow-down", "Alt+Down"),
    RELEASE_LINE(ARRANGE, 1, NONE, "Reset line route", "mdi2v-vector-polyline"),
    LAYOUT_PACKED(ARRANGE, 2, Submenu.LAY_OUT, "Packed closely", "mdi2v-view-dashboard-outline"),
    LAYOUT_LAYERED(ARRANGE, 2, Submenu.LAY_OUT, "In layers, along the links", "mdi2s-sitemap"),
    SNAP(ARRANGE, 3, NONE, "Snap to grid and objects", "mdi2m-magnet", "Shortcut+Shift+Quote"),

    CHECK(CLUSTER, 0, NONE, "Check now", "mdi2c-check-circle-outline", "F5"),
    NEXT_PROBLEM(CLUSTER, 0, NONE, "Next finding", "", "F8"),
    PREVIOUS_PROBLEM(CLUSTER, 0, NONE, "Previous finding", "", "Shift+F8"),
    APPLY_FIX(CLUSTER, 0, NONE, "Apply fix", "mdi2l-lightbulb-on-outline", "Alt+Enter"),

    CABLE(CLUSTER, 1, NONE, "Cable…", "mdi2e-ethernet-cable", "Shortcut+Shift+B"),
    FENCE_ALL(CLUSTER, 1, NONE, "Set up fencing…", "mdi2s-shield-outline"),
    NUMBER_ADDRESSES(CLUSTER, 1, NONE, "Assign IP addresses…", "mdi2o-order-numeric-ascending"),
    SHOW_CAPACITY(CLUSTER, 1, NONE, "Capacity for more guests", "mdi2g-gauge"),
    MAKE_CLONE(CLUSTER, 2, NONE, "Convert to clone", "mdi2c-content-copy"),
    MAKE_PROMOTABLE(CLUSTER, 2, NONE, "Convert to promotable clone", "mdi2c-crown-outline"),
    MAKE_SINGLE(CLUSTER, 2, NONE, "Convert to single resource", ""),
    MAKE_VM(CLUSTER, 2, NONE, "Convert to VM", "mdi2m-monitor"),
    MAKE_HOST(CLUSTER, 2, NONE, "Convert to host", "mdi2s-server-outline"),

    WHAT_IF_MODE(WHAT_IF, 0, NONE, "What-if mode", "mdi2f-flask-outline", "F9"),
    WHAT_IF_NOW(WHAT_IF, 0, NONE, "Start from imported cluster status", "mdi2h-heart-pulse"),
    FAIL_SELECTION(WHAT_IF, 0, NONE, "Fail selection", "mdi2c-close-circle", "Shift+F9"),
    WHAT_IF_PLAY(WHAT_IF, 1, NONE, "Play or pause", "mdi2p-play"),
    WHAT_IF_STEP(WHAT_IF, 1, NONE, "Step forward", "mdi2s-step-forward"),
    WHAT_IF_BACK(WHAT_IF, 1, NONE, "Step back", "mdi2s-step-backward"),
    WHAT_IF_REPLAY(WHAT_IF, 1, NONE, "Replay from start", "mdi2s-skip-backward"),
    WHAT_IF_END(WHAT_IF, 1, NONE, "Skip to end", "mdi2s-skip-forward"),
    SCENARIOS(WHAT_IF, 2, NONE, "Scenarios…", "mdi2c-clipboard-check-outline"),
    SWEEP_PAIRS(WHAT_IF, 2, NONE, "Simulate double failures…", "mdi2r-radar"),
    ROLLING_UPDATE(WHAT_IF, 2, NONE, "Simulate rolling upgrade", "mdi2u-update"),
    SAVE_SCENARIO(WHAT_IF, 2, NONE, "Save as scenario…", "mdi2c-content-save-all-outline"),
    COMPARE_CRM_SIMULATE(WHAT_IF, 2, NONE, "Compare with crm_simulate", "mdi2c-console-line"),
    RUN_LAB(WHAT_IF, 2, NONE, "Run on real Pacemaker…", "mdi2s-server"),

    COMMAND_PALETTE(TOOLS, 0, NONE, "Find or run…", "mdi2m-magnify", "Shortcut+Shift+P"),
    COMPARE(TOOLS, 1, NONE, "Compare versions", "mdi2c-compare", "Shortcut+Shift+K"),
    REPORT(TOOLS, 1, NONE, "Create report…", "mdi2f-file-document-outline"),
    MAKE_LESSON(TOOLS, 1, NONE, "Create lesson from design", "mdi2s-school-outline"),

    MANUAL(HELP, 0, NONE, "Manual", "mdi2b-book-open-variant"),
    HELP_COMMANDS(HELP, 0, NONE, "Keyboard shortcuts", "mdi2h-help-circle-outline", "F1"),
    ABOUT(HELP, 1, NONE, "About", "");

    public enum Submenu {
        NONE(""), OVERLAY("Overlay"), SHOW("Show"), GROUP_BY("Group by"), PANELS("Panels"), THEME("Theme"),
        ACCESS_CONTROL("Access control"), ALIGN("Align"), DISTRIBUTE("Distribute"), LAY_OUT("Lay out");

        private final String title;

        Submenu(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    private final MenuName menu;
    private final int section;
    private final Submenu submenu;
    private final String text;
    private final String icon;
    private final List<KeyCombination> keys;

    Command(MenuName menu, int section, Submenu submenu, String text, String icon, String... keys) {
        this.menu = menu;
        this.section = section;
        this.submenu = submenu;
        this.text = text;
        this.icon = icon;
        this.keys = List.of(keys).stream().map(KeyCombination::valueOf).toList();
    }

    public MenuName menu() {
        return menu;
    }

    /// Commands of one section stand together; a line separates sections.
    public int section() {
        return section;
    }

    public Submenu submenu() {
        return submenu;
    }

    public String text() {
        return text;
    }

    /// With the submenu before it where the text alone does not say enough: "Theme: Dark".
    public String fullText() {
        return submenu == NONE ? text : submenu.title() + ": " + text;
    }

    /// The literal of its icon.
    public Optional<String> icon() {
        return icon.isEmpty() ? Optional.empty() : Optional.of(icon);
    }

    /// Those that it comes with; see [Keys]. The first one is shown, all work.
    public List<KeyCombination> keys() {
        return keys(OperatingSystem.current());
    }

    public List<KeyCombination> keys(OperatingSystem system) {
        return system == OperatingSystem.MACOS ? MacKeys.of(this, keys) : keys;
    }

    /// The name under which settings and tests know it: `save-as`.
    public String id() {
        return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }
}
