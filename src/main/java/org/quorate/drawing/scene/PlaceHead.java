package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Lays out the top of a folded site or rack: its name, its switches, the tracks below them, and its bundle card. Sizes are in pixels.
///
/// In a narrow rack the switches are above each other, each a track narrower than the one above, whose trunk passes it.
public final class PlaceHead {

    /// The distance between parallel lines.
    static final double PITCH = 4;
    static final double PADDING = 2;
    /// The space between the border of a place and its name.
    public static final double BESIDE_TITLE = 3.4;

    private static final double SWITCH = 14;
    private static final double SWITCH_GAP = 3 * PITCH;
    private static final double WIDEST_NAME = 130;
    private static final double NARROWEST_CARD = 17;
    private static final double COUNT_CARD = 26;
    private static final int OPEN_MARK = 3;
    private static final int MOST_ROWS = 4;
    /// The distance of a track from a box beside it, and from the bundle card.
    private static final double CLEARANCE = 0.45 * PITCH;
    private static final double STUB = 0.8 * PITCH;

    private final Placed place;
    private final Rect border;
    private final NameSizes names;
    private final List<Placed> switches;
    private final List<Lead> bundles;
    private final List<Placed> named;
    private final List<Placed> boxes = new ArrayList<>();
    private Rect title;
    private double bottom;
    private double contentsRight;

    /// @param cabled the cards whose cables are bundled
    PlaceHead(Placed place, List<Placed> switches, List<Placed> cabled, NameSizes names) {
        this.place = place;
        this.names = names;
        this.switches = switches.stream().sorted(Comparator.comparingDouble(device -> device.bounds().x())).toList();
        border = place.bounds();
        contentsRight = border.right() - PADDING;
        bundles = bundles(cabled);
        named = hasPlaces() ? cabled : List.of();
        boolean isCanvas = place.kind() == Kind.ROOT;
        double width = Math.min(names.width(place) + BESIDE_TITLE + 1, border.width() - BESIDE_TITLE);
        title = new Rect(border.x(), border.y(), isCanvas ? 0 : width, isCanvas ? 0 : Math.min(Pixels.LINE, border.height()));
        bottom = title.bottom();
        double row = Math.max(title.width(), bundles.isEmpty() ? 0 : cardWidth()) + passingWidth();
        for (Placed device : switches) {
            row += width(device) + SWITCH_GAP;
        }
        if (row <= border.width() || switches.isEmpty() || hasPlaces() || switches.size() * 2 * PITCH > border.width()) {
            layOutInRows();
        } else {
            layOutAsSteps();
        }
    }

    /// The switches, the bundle card, and the cards that are rows above it.
    List<Placed> boxes() {
        return boxes;
    }

    Rect title() {
        return title;
    }

    double bottom() {
        return bottom;
    }

    double contentsRight() {
        return contentsRight;
    }

    private boolean hasPlaces() {
        return place.box().children().stream().anyMatch(child -> child.kind() == Kind.SITE || child.kind() == Kind.RACK);
    }

    /// Ports without a switch come last, where their mark is clear of the trunks.
    private static List<Lead> bundles(List<Placed> cards) {
        Map<Optional<BoxId>, List<Cable>> byTarget = new LinkedHashMap<>();
        for (Placed card : cards) {
            for (Lead lead : card.box().cabling().ports()) {
                byTarget.computeIfAbsent(lead.to(), _ -> new ArrayList<>()).addAll(lead.cables());
            }
        }
        List<Lead> bundles = new ArrayList<>();
        byTarget.forEach((to, cables) -> bundles.add(new Lead(to, cables)));
        bundles.sort(Comparator.comparing(bundle -> bundle.to().isEmpty()));
        return bundles;
    }

    private double width(Placed device) {
        return Math.min(Math.min(names.width(device), WIDEST_NAME) + 8, border.width() - 2 * PADDING);
    }

    private double cardWidth() {
        double widest = named.isEmpty() ? 0 : NameSizes.width(Summary.range(named.stream().map(names::name).toList()), NameSizes.NAME);
        for (Lead bundle : bundles) {
            widest = Math.max(widest, NameSizes.width(Summary.label(bundle), NameSizes.DETAIL));
        }
        return Math.min(widest, WIDEST_NAME) + 10;
    }

    /// The number of tracks for the trunks that leave the place, or for the mark of open ports.
    private long passingTracks() {
        long straight = switches.stream().filter(device -> device.box().cabling().tracks() == 0 && isTarget(device)).count();
        long tracks = hasPlaces() ? bundles.size() : Math.max(0, place.box().cabling().tracks() - straight);
        boolean hasOpen = !bundles.isEmpty() && bundles.getLast().to().isEmpty();
        return Math.min(Math.max(tracks, hasOpen ? OPEN_MARK : 0), (long) (border.width() / PITCH / 2));
    }

    private double passingWidth() {
        return (passingTracks() + 2) * PITCH;
    }

    private boolean isTarget(Placed device) {
        return bundles.stream().anyMatch(bundle -> bundle.to().equals(Optional.of(device.id())));
    }

    private void layOutInRows() {
        if (!switches.isEmpty()) {
            addRows();
        }
        double left = border.x() + PADDING;
        if (hasPlaces()) {
            addCard(left, Math.min(left + cardWidth(), border.right() - passingWidth() - PITCH));
            return;
        }
        double margin = border.width() > cardWidth() + passingWidth() + PITCH ? PITCH : 0;
        double firstTrack =
                lastTrack(boxes.isEmpty() ? border.right() - margin : boxes.getFirst().bounds().x()) - (passingTracks() - 1) * PITCH;
        if (boxes.isEmpty()) {
            narrowTitle(firstTrack);
        }
        double right = firstTrack - STUB;
        addCard(Math.max(left, right - cardWidth()), right);
    }

    private static double lastTrack(double right) {
        return Math.floor((right - CLEARANCE) / PITCH) * PITCH;
    }

    /// Leaves room for the trunks that leave at the top, from a track on.
    private void narrowTitle(double firstTrack) {
        double width = passingTracks() == 0 ? title.width()
                : Math.min(title.width(), Math.max(NARROWEST_CARD, firstTrack - CLEARANCE - title.x()));
        if (place.kind() != Kind.ROOT) {
            title = new Rect(title.x(), title.y(), width, Math.min(border.height(), height(place, width - BESIDE_TITLE)));
        }
        bottom = title.bottom();
    }

    private void addRows() {
        long uplinks = switches.stream().flatMap(device -> device.box().cabling().links().stream()).map(Lead::to).distinct().count();
        int leaving = switches.stream().mapToInt(device -> device.box().cabling().tracks()).sum();
        double tracks = corridor(hasPlaces() ? place.box().cabling().tracks() : leaving);
        double y = border.y() + PADDING + corridor(uplinks);
        double left = title.right() + PITCH;
        List<Placed> rest = switches;
        while (!rest.isEmpty()) {
            if (left + width(rest.getFirst()) > border.right() - PADDING) {
                left = border.x() + PADDING;
                y = Math.max(y, title.bottom());
            }
            if (y + SWITCH > border.bottom()) {
                return;
            }
            rest = rest.subList(addRow(rest, left, y), rest.size());
            y += SWITCH + (rest.isEmpty() ? tracks : Math.min(tracks, 4 * PITCH)) + PITCH;
            left = border.x() + PADDING;
            bottom = Math.max(bottom, y);
        }
    }

    /// Places as many switches as fit, centred above racks, or else right of the bundle card. Returns their number.
    private int addRow(List<Placed> candidates, double left, double y) {
        double room = border.right() - PADDING - left;
        double used = width(candidates.getFirst());
        int count = 1;
        for (; count < candidates.size() && used + SWITCH_GAP + width(candidates.get(count)) <= room; count++) {
            used += SWITCH_GAP + width(candidates.get(count));
        }
        double x = left + (room - used) / (hasPlaces() ? 2 : 1);
        for (Placed device : candidates.subList(0, count)) {
            boxes.add(Inside.at(device, new Rect(x, y, width(device), SWITCH)));
            x += width(device) + SWITCH_GAP;
        }
        return count;
    }

    private double corridor(long tracks) {
        return tracks == 0 ? 0 : Math.min((tracks + 1) * PITCH, border.height() / 4);
    }

    private void layOutAsSteps() {
        double left = border.x() + PADDING;
        double track = Math.min(lastTrack(border.right()) - passingTracks() * PITCH, lastTrack(border.right() - PADDING));
        narrowTitle(track + PITCH);
        List<Placed> widestFirst = new ArrayList<>(switches);
        widestFirst.sort(Comparator.comparingDouble(device -> -names.width(device)));
        for (Placed device : widestFirst) {
            double width = track + PITCH - CLEARANCE - left;
            double height = height(device, width - 1);
            if (bottom + height > border.bottom() || width < 2 * PITCH) {
                return;
            }
            boxes.add(Inside.at(device, new Rect(left, bottom, width, height)));
            bottom += height + 1;
            track -= isTarget(device) ? PITCH : 0;
        }
        bottom += PITCH;
        addCard(left, track + PITCH - STUB);
    }

    /// A name that is too wide takes a second row, if the place is high enough.
    private double height(Placed box, double width) {
        boolean isHigh = border.height() >= (switches.size() + 3) * (SWITCH + Summary.ROW);
        return SWITCH + (isHigh && !NameSizes.twoRows(names.name(box), width).isEmpty() ? Summary.ROW : 0);
    }

    /// Puts a few arrays or PDUs directly above their cables, because a heading would name them a second time. Returns whether they fit.
    private boolean addNamedRows(double left, double right) {
        double cables = bundles.size() * (Summary.ROW + 1);
        boolean fit = bottom + (named.size() + 2) * Pixels.LINE + cables <= border.bottom() && right - left >= NARROWEST_CARD;
        if (named.isEmpty() || named.size() > MOST_ROWS || !fit
                || !named.stream().allMatch(card -> Summary.isCard(card) && card.kind() != Kind.HOST)) {
            return false;
        }
        for (Placed card : named) {
            boxes.add(new Placed(card.box().withoutPorts(), new Rect(left, bottom, right - left, Summary.ROW + 1), card.parent(), true));
            bottom += Summary.ROW + 1;
        }
        boxes.add(Summary.bundles(place.id(), bundles, List.of(), new Rect(left, bottom, right - left, cables)));
        bottom += cables + PADDING + 1;
        return true;
    }

    /// In a low place the card is narrow, and beside the contents. It is left out if it has no room there either.
    private void addCard(double left, double right) {
        if (addNamedRows(left, right)) {
            return;
        }
        double height = (bundles.size() + (named.isEmpty() ? 0 : 1)) * (Summary.ROW + 1);
        if (bundles.isEmpty() || right - left < NARROWEST_CARD || bottom + height > border.bottom() - 1) {
            return;
        }
        if (bottom + height + 2 * Pixels.LINE <= border.bottom()) {
            boxes.add(Summary.bundles(place.id(), bundles, named, new Rect(left, bottom, right - left, height)));
            bottom += height + PADDING + 1;
        } else if (!hasPlaces() && right - COUNT_CARD - border.x() >= COUNT_CARD) {
            boxes.add(Summary.bundles(place.id(), bundles, named, new Rect(right - COUNT_CARD, bottom, COUNT_CARD, height)));
            contentsRight = right - COUNT_CARD - PADDING;
        }
    }
}
