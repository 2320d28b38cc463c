package org.quorate.app.panel.palette;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.app.action.Command;
import org.quorate.app.widget.kind.Kind;
import org.quorate.compose.drop.PaletteItem;

/// How the items of the palette look, and the commands that insert them.
public final class PaletteLook {

    private PaletteLook() {
    }

    /// The commands that insert them, in the order of the menu.
    public static Map<Command, PaletteItem> commands() {
        Map<Command, PaletteItem> items = new LinkedHashMap<>();
        items.put(Command.INSERT_SITE, PaletteItem.SITE);
        items.put(Command.INSERT_SITE_LINK, PaletteItem.SITE_LINK);
        items.put(Command.INSERT_RACK, PaletteItem.RACK);
        items.put(Command.INSERT_PDU, PaletteItem.PDU);
        items.put(Command.INSERT_SWITCH, PaletteItem.SWITCH);
        items.put(Command.INSERT_NETWORK, PaletteItem.NETWORK);
        items.put(Command.INSERT_STORAGE, PaletteItem.STORAGE);
        items.put(Command.INSERT_CLUSTER_NODE, PaletteItem.CLUSTER_NODE);
        items.put(Command.INSERT_REMOTE_NODE, PaletteItem.REMOTE_NODE);
        items.put(Command.INSERT_HOST, PaletteItem.HOST);
        items.put(Command.INSERT_GUEST_NODE, PaletteItem.GUEST_NODE);
        items.put(Command.INSERT_MANAGED_VM, PaletteItem.MANAGED_VM);
        items.put(Command.INSERT_VM, PaletteItem.VIRTUAL_MACHINE);
        items.put(Command.INSERT_WEB_SERVER, PaletteItem.WEB_SERVER);
        items.put(Command.INSERT_DATABASE, PaletteItem.DATABASE);
        items.put(Command.INSERT_FLOATING_IP, PaletteItem.FLOATING_IP);
        items.put(Command.INSERT_SERVICE, PaletteItem.SERVICE);
        items.put(Command.INSERT_FENCE_DEVICE, PaletteItem.FENCE_DEVICE);
        items.put(Command.INSERT_QUORUM_DEVICE, PaletteItem.QUORUM_DEVICE);
        items.put(Command.INSERT_NOTE, PaletteItem.NOTE);
        items.put(Command.INSERT_LOCATION, PaletteItem.LOCATION);
        items.put(Command.INSERT_FENCING_LEVEL, PaletteItem.FENCING_LEVEL);
        items.put(Command.INSERT_NODE_ATTRIBUTES, PaletteItem.NODE_ATTRIBUTES);
        items.put(Command.INSERT_BUNDLE, PaletteItem.BUNDLE);
        items.put(Command.INSERT_TEMPLATE, PaletteItem.TEMPLATE);
        items.put(Command.INSERT_TAG, PaletteItem.TAG);
        items.put(Command.INSERT_TICKET, PaletteItem.TICKET);
        items.put(Command.INSERT_ACL_ROLE, PaletteItem.ACL_ROLE);
        items.put(Command.INSERT_ACL_USER, PaletteItem.ACL_USER);
        items.put(Command.INSERT_ACL_GROUP, PaletteItem.ACL_GROUP);
        items.put(Command.INSERT_ALERT, PaletteItem.ALERT);
        return Collections.unmodifiableMap(items);
    }

    static Command command(PaletteItem item) {
        return commands().entrySet().stream().filter(entry -> entry.getValue() == item).findFirst().orElseThrow().getKey();
    }

    static Kind kind(PaletteItem item) {
        return switch (item) {
            case SITE -> Kind.SITE;
            case SITE_LINK -> Kind.SITE_LINK;
            case RACK -> Kind.RACK;
            case PDU -> Kind.PDU;
            case SWITCH -> Kind.SWITCH;
            case STORAGE -> Kind.STORAGE;
            case CLUSTER_NODE -> Kind.CLUSTER_HOST;
            case REMOTE_NODE -> Kind.REMOTE_HOST;
            case HOST -> Kind.HOST;
            case GUEST_NODE -> Kind.GUEST;
            case MANAGED_VM -> Kind.OPAQUE_VM;
            case VIRTUAL_MACHINE -> Kind.VM;
            case WEB_SERVER, DATABASE, FLOATING_IP, SERVICE -> Kind.SERVICE;
            case FENCE_DEVICE -> Kind.FENCE_DEVICE;
            case QUORUM_DEVICE -> Kind.QUORUM_DEVICE;
            case NOTE -> Kind.NOTE;
            case NETWORK -> Kind.NETWORK;
            case LOCATION -> Kind.LOCATION;
            case FENCING_LEVEL -> Kind.FENCING_LEVEL;
            case NODE_ATTRIBUTES -> Kind.NODE_ENTRY;
            case BUNDLE -> Kind.BUNDLE;
            case TEMPLATE -> Kind.TEMPLATE;
            case TAG -> Kind.TAG;
            case TICKET -> Kind.TICKET;
            case ACL_ROLE -> Kind.ACL_ROLE;
            case ACL_USER -> Kind.ACL_USER;
            case ACL_GROUP -> Kind.ACL_GROUP;
            case ALERT -> Kind.ALERT;
        };
    }
}
