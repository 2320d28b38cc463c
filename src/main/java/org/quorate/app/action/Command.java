package org.quorate.app.action;

import static org.quorate.app.action.Command.Submenu.NONE;
import static org.quorate.app.action.Topic.ARRANGE;
import static org.quorate.app.action.Topic.CLUSTER;
import static org.quorate.app.action.Topic.EDIT;
import static org.quorate.app.action.Topic.FILE;
import static org.quorate.app.action.Topic.HELP;
import static org.quorate.app.action.Topic.INSERT;
import static org.quorate.app.action.Topic.VIEW;
import static org.quorate.app.action.Topic.WHAT_IF;

import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCombination;
import org.quorate.platform.OperatingSystem;

/// What a user can tell the program to do: topic, name, icon, keys. [Actions] binds what happens then, and [MenuLayout] lists the
/// commands that have a menu item.
public enum Command {

    NEW(FILE, NONE, "New…", "mdi2f-file-plus-outline", "Shortcut+N"),
    NEW_EMPTY(FILE, Submenu.NEW, "Empty design", "mdi2f-file-outline"),
    PLAN(FILE, Submenu.NEW, "Plan racks and nodes…", "mdi2a-auto-fix", "Shortcut+Alt+N"),
    OPEN(FILE, NONE, "Open…", "mdi2f-folder-open-outline", "Shortcut+O"),
    IMPORT(FILE, NONE, "Import…", "mdi2i-import", "Shortcut+I"),
    IMPORT_FILES(FILE, Submenu.IMPORT, "Files…", "mdi2f-file-multiple-outline"),
    IMPORT_FOLDER(FILE, Submenu.IMPORT, "Folder…", "mdi2f-folder-outline"),
    IMPORT_RUNNING(FILE, Submenu.IMPORT, "Running cluster…", "mdi2s-server-network"),
    IMPORT_INTO(FILE, Submenu.IMPORT, "Files into this design…", "", "Shortcut+Shift+I"),
    SAVE(FILE, NONE, "Save", "mdi2c-content-save-outline", "Shortcut+S"),
    SAVE_AS(FILE, NONE, "Save as…", "", "Shortcut+Shift+S"),
    SAVE_COPY(FILE, NONE, "Save a copy…", ""),
    RELOAD(FILE, NONE, "Reload from disk", "mdi2r-reload"),
    EXPORT(FILE, NONE, "Export", "mdi2e-export", "Shortcut+Shift+E", "Shortcut+Shift+5"),
    EXPORT_SELECTION_PCS(FILE, NONE, "Export selection as pcs script", "mdi2c-console"),
    EXPORT_SELECTION_CIB(FILE, NONE, "Export selection as CIB", "mdi2x-xml"),
    EXPORT_PICTURE(FILE, NONE, "Export picture…", "mdi2i-image-outline"),
    PRINT(FILE, NONE, "Print…", "mdi2p-printer-outline", "Shortcut+P"),
    PROPERTIES(FILE, NONE, "Design properties", "mdi2t-tune"),
    NEW_WINDOW(FILE, NONE, "New window", "", "Shortcut+Shift+N"),
    CLOSE(FILE, NONE, "Close", "", "Shortcut+W"),
    QUIT(FILE, NONE, "Quit", "", "Shortcut+Q"),

    UNDO(EDIT, NONE, "Undo", "mdi2u-undo", "Shortcut+Z"),
    REDO(EDIT, NONE, "Redo", "mdi2r-redo", "Shortcut+Y", "Shortcut+Shift+Z"),
    CUT(EDIT, NONE, "Cut", "mdi2c-content-cut", "Shortcut+X"),
    COPY(EDIT, NONE, "Copy", "mdi2c-content-copy", "Shortcut+C"),
    COPY_PICTURE(EDIT, NONE, "Copy as picture", "", "Shortcut+Shift+C"),
    PASTE(EDIT, NONE, "Paste", "mdi2c-content-paste", "Shortcut+V"),
    PASTE_COMMANDS(EDIT, NONE, "Paste pcs or crm commands…", "mdi2c-console"),
    DUPLICATE(EDIT, NONE, "Duplicate", "mdi2c-content-duplicate", "Shortcut+D"),
    DUPLICATE_SEVERAL(EDIT, NONE, "Duplicate several times…", "", "Shortcut+Shift+D"),
    FILL_DOWN(EDIT, NONE, "Fill down", "mdi2a-arrow-down"),
    FILL_SERIES(EDIT, NONE, "Fill series", "", "Shortcut+E"),
    RENAME(EDIT, NONE, "Rename", "mdi2p-pencil-outline", "F2"),
    DELETE(EDIT, NONE, "Delete", "mdi2d-delete-outline", "Delete"),
    SELECT_ALL(EDIT, NONE, "Select all", "", "Shortcut+A"),
    SELECT_NONE(EDIT, NONE, "Select none", "", "Shortcut+Shift+A"),
    SELECT_SAME_KIND(EDIT, NONE, "Select same type", ""),
    SELECT_CONNECTED(EDIT, NONE, "Select connected", "", "Shortcut+Alt+A"),
    COMMAND_PALETTE(EDIT, NONE, "Find or run", "mdi2m-magnify", "Shortcut+Shift+P"),
    FIND(EDIT, Submenu.SEARCH, "Objects first", "mdi2m-magnify", "Shortcut+F"),
    PREFERENCES(EDIT, NONE, "Preferences…", "mdi2c-cog-outline", "Shortcut+Comma"),

    VIEW_HARDWARE(VIEW, NONE, "Hardware", "mdi2s-server", "Shortcut+Alt+1"),
    VIEW_CLUSTER(VIEW, NONE, "Cluster", "mdi2l-lan", "Shortcut+Alt+2"),
    VIEW_SERVICES(VIEW, NONE, "Services", "mdi2f-family-tree", "Shortcut+Alt+3"),
    VIEW_TABLE(VIEW, NONE, "Table", "mdi2t-table", "Shortcut+Alt+4"),
    VIEW_GOALS(VIEW, NONE, "Goals", "mdi2t-target", "Shortcut+Alt+5"),
    ZOOM_IN(VIEW, NONE, "Zoom in", "mdi2p-plus", "Shortcut+Plus", "Shortcut+Equals"),
    ZOOM_OUT(VIEW, NONE, "Zoom out", "mdi2m-minus", "Shortcut+Minus"),
    ZOOM_100(VIEW, NONE, "100 %", "", "Shortcut+0"),
    FIT(VIEW, NONE, "Zoom to fit", "mdi2f-fit-to-page-outline", "Shortcut+1"),
    FIT_SELECTION(VIEW, NONE, "Zoom to selection", "", "Shortcut+2"),
    OVERLAY_NONE(VIEW, Submenu.OVERLAY, "None", "", "Alt+1"),
    OVERLAY_POWER(VIEW, Submenu.OVERLAY, "Power", "", "Alt+2"),
    OVERLAY_NETWORK(VIEW, Submenu.OVERLAY, "Network", "", "Alt+3"),
    OVERLAY_FENCING(VIEW, Submenu.OVERLAY, "Fencing", "", "Alt+4"),
    OVERLAY_QUORUM(VIEW, Submenu.OVERLAY, "Quorum", "", "Alt+5"),
    OVERLAY_PLACEMENT(VIEW, Submenu.OVERLAY, "Placement", "", "Alt+6"),
    OVERLAY_SERVICES(VIEW, Submenu.OVERLAY, "Services", "", "Alt+7"),
    OVERLAY_FINDINGS(VIEW, Submenu.OVERLAY, "Findings", "", "Alt+8"),
    SHOW_ALL(VIEW, Submenu.SHOW, "All resources", ""),
    SHOW_RELATED(VIEW, Submenu.SHOW, "Related to selection", ""),
    SHOW_FINDINGS(VIEW, Submenu.SHOW, "With findings", ""),
    SHOW_INFRASTRUCTURE(VIEW, Submenu.SHOW, "Also fence devices and connections", ""),
    GROUP_BY_NONE(VIEW, Submenu.GROUP_BY, "None", ""),
    GROUP_BY_ROLE(VIEW, Submenu.GROUP_BY, "Role", ""),
    GROUP_BY_RACK(VIEW, Submenu.GROUP_BY, "Rack", ""),
    GROUP_BY_SITE(VIEW, Submenu.GROUP_BY, "Site", ""),
    GROUP_BY_TYPE(VIEW, Submenu.GROUP_BY, "Type", ""),
    GROUP_BY_AGENT(VIEW, Submenu.GROUP_BY, "Agent", ""),
    EXPAND_LANES(VIEW, NONE, "Expand all lanes", ""),
    COLLAPSE_LANES(VIEW, NONE, "Collapse all lanes", ""),
    PANEL_PALETTE(VIEW, Submenu.PANELS, "Palette", "", "Shortcut+Shift+1"),
    PANEL_OUTLINE(VIEW, Submenu.PANELS, "Outline", "", "Shortcut+Shift+2"),
    PANEL_INSPECTOR(VIEW, Submenu.PANELS, "Inspector", "", "Shortcut+Shift+3"),
    PANEL_PROBLEMS(VIEW, Submenu.PANELS, "Findings", "", "Shortcut+Shift+4"),
    PANEL_FENCING(VIEW, Submenu.PANELS, "Fencing matrix", "", "Shortcut+Shift+6"),
    PANEL_QUORUM(VIEW, Submenu.PANELS, "Quorum", "", "Shortcut+Shift+7"),
    PANEL_STACK(VIEW, Submenu.PANELS, "Node daemons", ""),
    PANEL_STATUS(VIEW, Submenu.PANELS, "Status (crm_mon)", ""),
    PANEL_HISTORY(VIEW, Submenu.PANELS, "Undo history", "mdi2h-history", "Shortcut+Shift+8"),
    SIDE_PANELS(VIEW, NONE, "Palette and outline", "", "Shortcut+B"),
    NEXT_PANEL(VIEW, NONE, "Next panel", "", "F6"),
    PREVIOUS_PANEL(VIEW, NONE, "Previous panel", "", "Shift+F6"),
    MINIMAP(VIEW, NONE, "Minimap", "", "Shortcut+M"),
    GRID(VIEW, NONE, "Grid", "mdi2g-grid", "Shortcut+Quote"),
    LEGEND(VIEW, NONE, "Legend", ""),
    FULL_SCREEN(VIEW, NONE, "Full screen", "", "F11"),
    PRESENT(VIEW, NONE, "Present", "mdi2p-presentation", "Shift+F11"),
    THEME_LIGHT(VIEW, Submenu.THEME, "Light", ""),
    THEME_DARK(VIEW, Submenu.THEME, "Dark", ""),
    THEME_HIGH_CONTRAST(VIEW, Submenu.THEME, "High contrast", ""),

    QUICK_ADD(INSERT, Submenu.SEARCH, "Things to add first", "mdi2p-plus", "Insert"),
    INSERT_SITE(INSERT, NONE, "Site", "mdi2o-office-building-outline"),
    INSERT_SITE_LINK(INSERT, NONE, "Site link", "mdi2s-swap-horizontal"),
    INSERT_RACK(INSERT, NONE, "Rack", "mdi2v-view-agenda-outline"),
    INSERT_PDU(INSERT, NONE, "PDU and feed", "mdi2p-power-socket"),
    INSERT_SWITCH(INSERT, NONE, "Switch", "mdi2s-switch"),
    INSERT_NETWORK(INSERT, NONE, "Network", "mdi2l-lan"),
    INSERT_STORAGE(INSERT, NONE, "Storage", "mdi2h-harddisk"),
    INSERT_CLUSTER_NODE(INSERT, NONE, "Cluster node", "mdi2s-server"),
    INSERT_REMOTE_NODE(INSERT, NONE, "Remote node", "mdi2s-server-network"),
    INSERT_HOST(INSERT, NONE, "Host", "mdi2s-server-outline"),
    INSERT_GUEST_NODE(INSERT, NONE, "Guest node", "mdi2m-monitor"),
    INSERT_MANAGED_VM(INSERT, NONE, "Managed VM", "mdi2c-cube-outline"),
    INSERT_VM(INSERT, NONE, "Other VM", "mdi2m-monitor"),
    INSERT_WEB_SERVER(INSERT, NONE, "Web server", "mdi2w-web"),
    INSERT_DATABASE(INSERT, NONE, "Database", "mdi2d-database-outline"),
    INSERT_FLOATING_IP(INSERT, NONE, "Floating IP", "mdi2i-ip-network-outline"),
    INSERT_SERVICE(INSERT, NONE, "Other service…", "mdi2c-cog-outline"),
    INSERT_WORKLOAD(INSERT, NONE, "Workload…", "mdi2v-view-grid-plus-outline"),
    INSERT_FENCE_DEVICE(INSERT, NONE, "Fence device", "mdi2s-shield-outline"),
    INSERT_QUORUM_DEVICE(INSERT, NONE, "Quorum device", "mdi2s-scale-balance"),
    INSERT_NOTE(INSERT, NONE, "Note", "mdi2n-note-text-outline"),
    INSERT_LOCATION(INSERT, NONE, "Location constraint", "mdi2p-pin-outline"),
    INSERT_FENCING_LEVEL(INSERT, NONE, "Fencing level", "mdi2s-shield-outline"),
    INSERT_NODE_ATTRIBUTES(INSERT, NONE, "Node attributes", "mdi2c-card-text-outline"),
    INSERT_BUNDLE(INSERT, NONE, "Bundle", "mdi2p-package-variant-closed"),
    INSERT_TEMPLATE(INSERT, NONE, "Resource template", "mdi2f-file-document-outline"),
    INSERT_TAG(INSERT, NONE, "Tag", "mdi2t-tag-outline"),
    INSERT_TICKET(INSERT, NONE, "Ticket constraint", "mdi2t-ticket-outline"),
    INSERT_ACL_ROLE(INSERT, Submenu.ACCESS_CONTROL, "ACL role", "mdi2k-key-outline"),
    INSERT_ACL_USER(INSERT, Submenu.ACCESS_CONTROL, "ACL user", "mdi2a-account-outline"),
    INSERT_ACL_GROUP(INSERT, Submenu.ACCESS_CONTROL, "ACL group", "mdi2a-account-group-outline"),
    INSERT_ALERT(INSERT, NONE, "Alert", "mdi2b-bell-outline"),
    COLOCATE_SELECTED(INSERT, NONE, "Colocate selected", "mdi2v-vector-polyline"),
    ORDER_SELECTED(INSERT, NONE, "Start selected in order", "mdi2o-order-bool-ascending"),
    GROUP_SELECTED(INSERT, NONE, "Group selected", "mdi2f-format-list-numbered", "Shortcut+G"),
    TAG_SELECTED(INSERT, NONE, "Create tag from selection", "mdi2t-tag-outline"),
    CONNECT(INSERT, NONE, "Connect two objects", "mdi2v-vector-polyline", "Shortcut+L"),

    ALIGN_LEFT(ARRANGE, Submenu.ALIGN, "Left", "mdi2a-align-horizontal-left", "Shortcut+Shift+Left"),
    ALIGN_RIGHT(ARRANGE, Submenu.ALIGN, "Right", "mdi2a-align-horizontal-right", "Shortcut+Shift+Right"),
    ALIGN_TOP(ARRANGE, Submenu.ALIGN, "Top", "mdi2a-align-vertical-top", "Shortcut+Shift+Up"),
    ALIGN_BOTTOM(ARRANGE, Submenu.ALIGN, "Bottom", "mdi2a-align-vertical-bottom", "Shortcut+Shift+Down"),
    CENTRE_ACROSS(ARRANGE, Submenu.ALIGN, "Centre horizontally", "mdi2a-align-horizontal-center", "Shortcut+Alt+C"),
    CENTRE_DOWN(ARRANGE, Submenu.ALIGN, "Centre vertically", "mdi2a-align-vertical-center", "Shortcut+Alt+M"),
    DISTRIBUTE_ACROSS(ARRANGE, Submenu.DISTRIBUTE, "Horizontally", "mdi2d-distribute-horizontal-left", "Shortcut+Alt+H"),
    DISTRIBUTE_DOWN(ARRANGE, Submenu.DISTRIBUTE, "Vertically", "mdi2d-distribute-vertical-top", "Shortcut+Alt+V"),
    LOCK(ARRANGE, NONE, "Lock position", "mdi2l-lock-outline", "Shortcut+Shift+L"),
    FOLD(ARRANGE, NONE, "Collapse or expand", "mdi2m-minus-box-outline", "F7"),
    MEMBER_UP(ARRANGE, NONE, "Move up in group", "mdi2a-arrow-up", "Alt+Up"),
    MEMBER_DOWN(ARRANGE, NONE, "Move down in group", "mdi2a-arrow-down", "Alt+Down"),
    RELEASE_LINE(ARRANGE, NONE, "Reset line route", "mdi2v-vector-polyline"),
    LAYOUT_PACKED(ARRANGE, Submenu.LAY_OUT, "Packed closely", "mdi2v-view-dashboard-outline"),
    LAYOUT_LAYERED(ARRANGE, Submenu.LAY_OUT, "In layers, along the links", "mdi2s-sitemap"),
    SNAP(ARRANGE, NONE, "Snap to grid and objects", "mdi2m-magnet", "Shortcut+Shift+Quote"),

    CHECK(CLUSTER, NONE, "Check now", "mdi2c-check-circle-outline", "F5"),
    NEXT_PROBLEM(CLUSTER, NONE, "Next finding", "", "F8"),
    PREVIOUS_PROBLEM(CLUSTER, NONE, "Previous finding", "", "Shift+F8"),
    APPLY_FIX(CLUSTER, NONE, "Apply fix", "mdi2l-lightbulb-on-outline", "Alt+Enter"),

    CABLE(CLUSTER, NONE, "Cable…", "mdi2e-ethernet-cable", "Shortcut+Shift+B"),
    ADD_GOAL(CLUSTER, NONE, "Add goal…", "mdi2t-target"),
    FENCE_ALL(CLUSTER, NONE, "Set up fencing…", "mdi2s-shield-outline"),
    NUMBER_ADDRESSES(CLUSTER, NONE, "Assign IP addresses…", "mdi2o-order-numeric-ascending"),
    SHOW_CAPACITY(CLUSTER, NONE, "Capacity for more guests", "mdi2g-gauge"),
    MAKE_CLONE(CLUSTER, NONE, "Convert to clone", "mdi2c-content-copy"),
    MAKE_PROMOTABLE(CLUSTER, NONE, "Convert to promotable clone", "mdi2c-crown-outline"),
    MAKE_SINGLE(CLUSTER, NONE, "Convert to single resource", ""),
    MAKE_VM(CLUSTER, NONE, "Convert to VM", "mdi2m-monitor"),
    MAKE_HOST(CLUSTER, NONE, "Convert to host", "mdi2s-server-outline"),

    WHAT_IF_MODE(WHAT_IF, NONE, "What-if", "mdi2f-flask-outline", "F9"),
    WHAT_IF_NOW(WHAT_IF, NONE, "Show the cluster as found", "mdi2h-heart-pulse"),
    FAIL_SELECTION(WHAT_IF, NONE, "Simulate failure", "mdi2c-close-circle", "Shift+F9"),
    WHAT_IF_PLAY(WHAT_IF, NONE, "Play or pause", "mdi2p-play"),
    WHAT_IF_STEP(WHAT_IF, NONE, "Step forward", "mdi2s-step-forward"),
    WHAT_IF_BACK(WHAT_IF, NONE, "Step back", "mdi2s-step-backward"),
    WHAT_IF_REPLAY(WHAT_IF, NONE, "Replay from start", "mdi2s-skip-backward"),
    WHAT_IF_END(WHAT_IF, NONE, "Skip to end", "mdi2s-skip-forward"),
    SCENARIOS(WHAT_IF, NONE, "Scenarios…", "mdi2c-clipboard-check-outline"),
    SWEEP_PAIRS(WHAT_IF, NONE, "Simulate double failures…", "mdi2r-radar"),
    ROLLING_UPDATE(WHAT_IF, NONE, "Simulate rolling upgrade", "mdi2u-update"),
    SAVE_SCENARIO(WHAT_IF, NONE, "Save as scenario…", "mdi2c-content-save-all-outline"),
    COMPARE_CRM_SIMULATE(WHAT_IF, NONE, "Compare with crm_simulate", "mdi2c-console-line"),
    RUN_LAB(WHAT_IF, NONE, "Run on real Pacemaker…", "mdi2s-server"),

    COMPARE(FILE, NONE, "Compare versions", "mdi2c-compare", "Shortcut+Shift+K"),
    REPORT(FILE, NONE, "Create report…", "mdi2f-file-document-outline"),
    MAKE_LESSON(FILE, NONE, "Create lesson from design", "mdi2s-school-outline"),

    MANUAL(HELP, NONE, "Manual", "mdi2b-book-open-variant"),
    HELP_COMMANDS(HELP, NONE, "Keyboard shortcuts", "mdi2h-help-circle-outline", "F1"),
    ABOUT(HELP, NONE, "About", "");

    /// The choices that share a heading in a menu, a drop-down or a dialog.
    public enum Submenu {
        NONE(""), NEW("New"), IMPORT("Import"), SEARCH("Find or run"),
        OVERLAY("Overlay"), SHOW("Show"), GROUP_BY("Group by"), PANELS("Panels"), THEME("Theme"),
        ACCESS_CONTROL("Access control"), ALIGN("Align"), DISTRIBUTE("Distribute"), LAY_OUT("Lay out");

        private final String title;

        Submenu(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }

        public List<Command> commands() {
            return List.of(Command.values()).stream().filter(command -> command.submenu == this).toList();
        }
    }

    private final Topic topic;
    private final Submenu submenu;
    private final String text;
    private final String icon;
    private final List<KeyCombination> keys;

    Command(Topic topic, Submenu submenu, String text, String icon, String... keys) {
        this.topic = topic;
        this.submenu = submenu;
        this.text = text;
        this.icon = icon;
        this.keys = List.of(keys).stream().map(KeyCombination::valueOf).toList();
    }

    public Topic topic() {
        return topic;
    }

    public Submenu submenu() {
        return submenu;
    }

    public String text() {
        return text;
    }

    /// Whether a drop-down always lists it. The search and its keys run it in any case.
    public boolean isListed() {
        return submenu != Submenu.OVERLAY || List.of(OVERLAY_NONE, OVERLAY_POWER, OVERLAY_NETWORK, OVERLAY_FENCING, OVERLAY_PLACEMENT)
                .contains(this);
    }

    /// With the submenu before it where the text alone does not say enough: "Theme: Dark".
    public String fullText() {
        return submenu == NONE ? text : submenu.title() + ": " + text;
    }

    /// The heading of the dialog that the command opens.
    public String title() {
        return fullText().replace("…", "");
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
