package org.quorate.layout;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The lines of a box, and the space that the layout reserves for them.
///
/// @param ports  the lines on its right edge, from the top
/// @param links  its uplinks, or the two halves of a site link
/// @param width  of the column of port labels, 0 without them; for a switch, site link or network, of the whole box
/// @param margin the space right of the box
/// @param tracks in a site, rack or the canvas, the number of trunks and links between its contents; for a switch, 1 if its trunk leaves
///               its place
/// @param linkTracks how many tracks of a place are for uplinks and site links; for a switch, the number of uplink lines that end at it
/// @param tier   of a switch; see [SwitchTiers]
public record Cabling(List<Lead> ports, List<Lead> links, double width, double margin, int tracks, int linkTracks, int tier) {

    public static final Cabling NONE = new Cabling(List.of(), List.of(), 0, 0, 0);

    /// More uplinks to one switch share a trunk.
    public static final int MOST_SEPARATE_UPLINKS = 8;
    /// The distance between parallel trunks.
    public static final double TRACK = 14;
    /// The space between a card and its first trunk, which holds the mark of an open port.
    public static final double STUB = 36;

    private static final double PORT_PITCH = 18;
    private static final double LABELLED_PITCH = 22;
    /// A high card spreads its ports, so that their labels have room at a smaller zoom.
    private static final double WIDEST_PITCH = 30;
    private static final double AROUND_PORTS = 15;
    private static final double FIRST_PORT = 22;
    private static final double LABEL_PADDING = 14;
    private static final double WIDEST_LABEL = 420;

    public Cabling {
        ports = List.copyOf(ports);
        links = List.copyOf(links);
    }

    public Cabling(List<Lead> ports, List<Lead> links, double width, double margin, int tracks) {
        this(ports, links, width, margin, tracks, 0, 0);
    }

    Cabling withoutLines() {
        return new Cabling(List.of(), List.of(), width, margin, 0);
    }

    /// Adds the lines of an earlier design that consist of removed cables, with the space that they need.
    Cabling withRemoved(Cabling earlier, Set<Cable> removed) {
        List<Lead> allPorts = withRemoved(ports, earlier.ports, removed);
        double spare = allPorts.size() > ports.size() ? TRACK : 0;
        return new Cabling(allPorts, withRemoved(links, earlier.links, removed), Math.max(width, earlier.width),
                Math.max(margin, earlier.margin) + spare, Math.max(tracks, earlier.tracks), Math.max(linkTracks, earlier.linkTracks), tier);
    }

    private static List<Lead> withRemoved(List<Lead> leads, List<Lead> earlier, Set<Cable> removed) {
        return Stream.concat(leads.stream(), earlier.stream().filter(lead -> removed.containsAll(lead.cables()))).toList();
    }

    static double labelWidth(List<Lead> ports, BoxId card) {
        double widest = 0;
        for (Lead lead : ports) {
            widest = Math.max(widest, TextWidths.of(lead.label(card)) + LABEL_PADDING);
        }
        return Math.min(widest, WIDEST_LABEL);
    }

    /// The height that a card needs for its ports.
    double height() {
        return ports.isEmpty() ? 0 : FIRST_PORT + ports.size() * (width > 0 ? LABELLED_PITCH : PORT_PITCH);
    }

    /// Returns the distance of a port from the top of its card. The ports of a low card share its height.
    public double portOffset(int index, double cardHeight) {
        double pitch = Math.min(WIDEST_PITCH, Math.floor((cardHeight - 2 * AROUND_PORTS) / Math.max(1, ports.size() - 1)));
        double first = Math.min(FIRST_PORT, Math.floor((cardHeight - (ports.size() - 1) * pitch) / 2));
        return cardHeight >= height() ? first + index * pitch : cardHeight * (index + 0.5) / ports.size();
    }
}
