package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;
import org.quorate.model.PowerFeed;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// The level at which all boxes keep their positions and have their names: from which zoom it fits, and which further texts do.
final class NamesLevel {
    /// Below this zoom, single cables are too close to follow.
    static final double LEAST_ZOOM = 0.36;
    /// How far boxes may grow into the gaps around them, in world units.
    private static final double SWITCH_GROWTH = 11;
    private static final double LABEL_GROWTH = 16;
    private static final double PDU_GROWTH = 2.75;
    private static final double LIST_GROWTH = 4.5;
    private static final double TRAY_GROWTH = 9;
    private static final double CLEARANCE = 3;
    /// From this zoom on, names fit without that growth.
    private static final double ROOMY_ZOOM = 0.52;
    /// The height of the name of a site or rack that neither its contents nor a line can reach, in world units.
    private static final double TITLE_HEIGHT = Sizes.HEADER + 4;
    /// The least distance between port labels, and between the rows of a switch, in pixels.
    private static final double LEAST_PITCH = 8.9;

    private final Arrangement arrangement;
    private final Topology topology;
    private final boolean hasFeeds;
    private final Map<BoxId, Rect> enlarged = new HashMap<>();
    private final List<Placed> boxes;
    private final Function<Detail, Cards> cards;
    private final Map<Detail, Needs> needs = new ConcurrentHashMap<>();

    private record Segment(CableLine line, Rect part) {}

    NamesLevel(Arrangement arrangement, Topology topology, Function<Detail, Cards> cards, List<CableLine> cables) {
        this.cards = cards;
        this.arrangement = arrangement;
        this.topology = topology;
        hasFeeds = topology.all(PowerFeed.class).findAny().isPresent();
        List<Segment> segments = new ArrayList<>();
        for (CableLine line : cables) {
            if (line.kind() != CableLine.Kind.CABLE) {
                LineParts.parts(line.points()).forEach(part -> segments.add(new Segment(line, part)));
            }
        }
        boxes = CableRouter.obstacles(List.copyOf(arrangement.boxes())).stream().filter(box -> box.kind() != Kind.NOTE).toList();
        for (Placed box : boxes) {
            if (!box.box().isOpenPlace()) {
                enlarged.put(box.id(), enlarged(box, segments));
            }
        }
    }

    /// Returns what a picture shows at a zoom. Empty if a name has no room. Where ports are labelled, their labels come before roles.
    ///
    /// @param beside the level of another picture, which must have room for the same
    Optional<Detail> at(double zoom, NamesLevel beside) {
        List<Detail> fitting = new ArrayList<>();
        for (Detail form : Detail.NAMES.reversed()) {
            Needs need = needs(form);
            Needs other = beside.needs(form);
            if (zoom >= Math.max(need.leastZoom, other.leastZoom)) {
                fitting.addFirst(need.at(zoom).withExtrasOf(other.at(zoom)));
            } else if (fitting.isEmpty()) {
                return Optional.empty();
            }
        }
        for (Detail.Extra labels : List.of(Detail.Extra.PORT_NETWORKS, Detail.Extra.PORT_SWITCHES)) {
            Optional<Detail> labelled = fitting.stream().filter(detail -> detail.has(labels)).findFirst();
            if (labelled.isPresent()) {
                return labelled;
            }
        }
        return fitting.stream().findFirst();
    }

    private Needs needs(Detail form) {
        return needs.computeIfAbsent(form, Needs::new);
    }

    /// Low and narrow boxes grow into the gaps around them, so that they keep their names, and switches their networks.
    Placed shown(Placed box, double zoom) {
        return zoom < ROOMY_ZOOM || arrangement.labelsPorts() || box.kind() == Kind.TRAY ? enlarged(box) : box;
    }

    private Placed enlarged(Placed box) {
        Rect bounds = enlarged.get(box.id());
        return bounds == null ? box : box.at(bounds);
    }

    /// The least zooms of one form of the level, and of its further texts.
    private final class Needs {
        private final Detail form;
        private final Map<Detail.Extra, Double> extrasFrom = new EnumMap<>(Detail.Extra.class);
        private double leastZoom = LEAST_ZOOM;

        Needs(Detail form) {
            this.form = form;
            Cards sizes = cards.apply(form);
            for (Placed box : boxes) {
                Heading heading = sizes.heading(box);
                if (box.box().isOpenPlace()) {
                    double width = Math.min(Sizes.TITLE, box.bounds().width());
                    leastZoom = Math.max(leastZoom, Math.max(heading.width() / width, (heading.height() - 1) / TITLE_HEIGHT));
                } else {
                    measure(shown(box, form.has(Detail.Extra.LARGE_NAMES) ? 1 : 0), sizes.block(box));
                    measureRows(shown(box, 1), sizes.block(box));
                }
            }
        }

        Detail at(double zoom) {
            Set<Detail.Extra> extras = arrangement.labelsPorts()
                    ? EnumSet.of(Detail.Extra.PORT_NETWORKS, Detail.Extra.PORT_SWITCHES, Detail.Extra.FEEDS, Detail.Extra.SWITCH_ROWS)
                    : EnumSet.of(Detail.Extra.SWITCH_ROWS);
            if (hasFeeds) {
                extras.add(Detail.Extra.FEEDS);
            }
            extras.removeIf(extra -> zoom < extrasFrom.getOrDefault(extra, 0.0));
            extras.addAll(form.extras());
            return Detail.names(extras);
        }

        private void measure(Placed box, Block least) {
            Rect room = box.bounds();
            // A PDU has no border, so it can be lower than other rows.
            double height = box.kind() == Kind.PDU ? least.height() - 2 : least.height();
            leastZoom = Math.max(leastZoom, Math.max(least.width() / room.width(), height / room.height()));
            if (box.box().hasFoot()) {
                require(Detail.Extra.FEEDS, (least.height() + Pixels.FEEDS - Pixels.PADDING) / room.height());
            }
            List<Lead> ports = box.box().cabling().ports();
            if (!ports.isEmpty() && arrangement.labelsPorts()) {
                double pitch = ports.size() == 1 ? room.height() : box.port(1).y() - box.port(0).y();
                for (Detail.Extra extra : List.of(Detail.Extra.PORT_SWITCHES, Detail.Extra.PORT_NETWORKS)) {
                    double labels = new PortLabels(extra == Detail.Extra.PORT_NETWORKS).width(box);
                    require(extra, Math.max(LEAST_PITCH / pitch, (least.width() + labels) / room.width()));
                }
            }
        }

        private void measureRows(Placed box, Block least) {
            Rect room = box.bounds();
            topology.find(box.id().element(), Switch.class).ifPresent(device -> {
                List<String> rows = NetworkBoxes.rows(device, topology);
                double widest = rows.stream().mapToDouble(row -> Heading.width(row, Heading.DETAIL)).max().orElse(0) + 2 * Pixels.PADDING;
                require(Detail.Extra.SWITCH_ROWS,
                        Math.max(widest / room.width(), (least.height() + rows.size() * Pixels.SWITCH_ROW + 1) / room.height()));
            });
        }

        private void require(Detail.Extra extra, double zoom) {
            extrasFrom.merge(extra, zoom, Math::max);
        }
    }

    private Rect enlarged(Placed box, List<Segment> segments) {
        Rect at = box.bounds();
        return switch (box.kind()) {
            case SWITCH, SITE_LINK -> enlarge(box, segments);
            case PDU -> new Rect(at.x(), at.y() - PDU_GROWTH, at.width(), at.height() + 2 * PDU_GROWTH);
            case NETWORK -> new Rect(at.x(), at.y(), at.width(), at.height() + 2 * LIST_GROWTH);
            case TRAY -> new Rect(at.x(), at.y() - TRAY_GROWTH, at.width(), at.height() + 2 * TRAY_GROWTH);
            default -> at;
        };
    }

    /// A box may cover the end of its own trunk or site link, but no corner, arrow or other line.
    private Rect enlarge(Placed box, List<Segment> segments) {
        Rect at = box.bounds();
        Rect near = at.grown(LABEL_GROWTH + 1);
        List<Rect> taken = new ArrayList<>();
        for (Segment segment : segments) {
            if (segment.part.overlaps(near) && !(segment.line.kind() != CableLine.Kind.UPLINK && segment.part.overlaps(at.grown(1)))) {
                taken.add(segment.part.grown(CLEARANCE));
            }
        }
        for (Placed other : arrangement.children(box.parent())) {
            if (!other.id().equals(box.id())) {
                taken.add(other.bounds().grown(SWITCH_GROWTH));
            }
        }
        Rect room = near;
        if (!box.parent().equals(BoxId.ROOT)) {
            Rect place = arrangement.find(box.parent()).orElseThrow().bounds();
            taken.add(new Rect(place.x(), place.y(), Sizes.TITLE, TITLE_HEIGHT));
            room = place.grown(-2 * CLEARANCE);
        }
        double growth = box.kind() == Kind.SWITCH ? SWITCH_GROWTH : LABEL_GROWTH;
        double left = Math.max(at.x() - growth, room.x());
        double top = Math.max(at.y() - SWITCH_GROWTH, room.y());
        Rect wide = extend(at, new Rect(left, at.y(), at.x() - left, at.height()), taken);
        wide = extend(wide, new Rect(at.right(), at.y(), Math.min(growth, room.right() - at.right()), at.height()), taken);
        Rect high = extend(wide, new Rect(wide.x(), top, wide.width(), at.y() - top), taken);
        return extend(high, new Rect(wide.x(), at.bottom(), wide.width(), Math.min(SWITCH_GROWTH, room.bottom() - at.bottom())), taken);
    }

    private static Rect extend(Rect box, Rect strip, List<Rect> taken) {
        return strip.width() <= 0 || strip.height() <= 0 || taken.stream().anyMatch(strip::overlaps) ? box : box.union(strip);
    }
}
