package org.quorate.layout;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.model.Corosync;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Provides the texts of switches, site links and the list of networks, from which their sizes follow.
public final class NetworkBoxes {

    public static final String ALL_NETWORKS = "all networks";
    public static final String NO_SWITCHES = "switches not drawn";
    public static final double SWITCH_HEADER = 26;
    public static final double SWITCH_ROW = 19;
    /// The space for the colour of a network in the list.
    public static final double SWATCH = 38;
    /// The space for the icon before the name of a switch.
    public static final double ICON = 19;
    static final double SITE_LINK_HEIGHT = 40;
    static final double LIST_HEIGHT = 28;

    private static final double NARROWEST = 76;
    private static final double WIDEST = 280;
    private static final double PADDING = 22;
    /// At 50 %, a name has a font of 10 pixels and 16 pixels of padding. These are their sizes in world units.
    private static final double HALF_ZOOM_FONT = 20;
    private static final double HALF_ZOOM_PADDING = 32;
    /// A name in the list takes this many times its width when the view is zoomed out.
    private static final double ZOOMED_OUT = 2.8;

    private NetworkBoxes() {
    }

    /// Returns the networks of the Corosync links in their order, then other cluster networks, then the rest.
    public static List<Network> inOrder(Topology topology) {
        Set<Network> ordered = new LinkedHashSet<>();
        for (Corosync.Link link : topology.cluster().corosync().links()) {
            topology.find(link.network(), Network.class).ifPresent(ordered::add);
        }
        topology.all(Network.class).filter(network -> network.purpose() == Network.Purpose.CLUSTER).forEach(ordered::add);
        topology.all(Network.class).forEach(ordered::add);
        return List.copyOf(ordered);
    }

    /// The box of a network in the list below the diagram.
    public static BoxId inList(ElementId network) {
        return BoxId.of(network, "listed");
    }

    /// Returns the rows below a switch's name: its networks, then its uplinks.
    public static List<String> rows(Switch device, Topology topology) {
        List<String> rows = new ArrayList<>(device.networks().isEmpty() ? List.of(ALL_NETWORKS) : names(device.networks(), topology));
        names(device.uplinks(), topology).forEach(name -> rows.add("→ " + name));
        return rows;
    }

    /// Returns the row below a site link's name.
    public static String carried(SiteLink link, Topology topology) {
        return link.networks().isEmpty() ? ALL_NETWORKS : String.join(", ", names(link.networks(), topology)) + " only";
    }

    public static String roundTrip(SiteLink link) {
        return link.roundTrip().map(time -> (time == Math.rint(time) ? Long.toString(time.longValue()) : time.toString()) + " ms")
                .orElse("");
    }

    private static List<String> names(List<ElementId> ids, Topology topology) {
        return ids.stream().map(id -> topology.find(id).map(Element::name).orElse("?")).toList();
    }

    static double width(Box box, Element element, Topology topology) {
        List<String> texts = new ArrayList<>();
        switch (element) {
            case Switch device -> texts.addAll(rows(device, topology));
            case SiteLink link -> texts.addAll(List.of(link.name() + "  " + roundTrip(link), carried(link, topology)));
            case Network network when box.kind() == Box.Kind.NETWORK -> {
                double name = Math.min(WIDEST, TextWidths.of(network.name()));
                return Math.ceil(SWATCH + Math.max(name * ZOOMED_OUT, name + TextWidths.of(network.subnet().orElse(""))) + PADDING);
            }
            default -> texts.add(NO_SWITCHES);
        }
        double details = Math.clamp(texts.stream().mapToDouble(TextWidths::of).max().orElse(0) + PADDING, NARROWEST, WIDEST);
        return Math.max(details, TextWidths.of(element.name(), HALF_ZOOM_FONT) + HALF_ZOOM_PADDING);
    }

    static double switchHeight(Box device) {
        return SWITCH_HEADER + device.rows() * SWITCH_ROW + 3;
    }
}
