package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;

/// Places the label of each site link between its sites, or else in the nearest free space.
final class SiteLinkLabels {

    private static final double PITCH = 5 * Cabling.TRACK;
    private static final double CLEARANCE = 20;
    private static final int MOST_STEPS = 200;

    private final List<Rect> taken = new ArrayList<>();

    private SiteLinkLabels() {
    }

    /// The space that labels need between rows of sites. The label of a site without hosts is beside that site instead.
    static double betweenRows(Box root) {
        boolean isNeeded = root.children(Kind.SITE_LINK).findAny().isPresent()
                && root.children(Kind.SITE).filter(site -> site.count(Kind.HOST) > 0).count() > 1;
        return isNeeded ? NetworkBoxes.SITE_LINK_HEIGHT + CablingPlan.SITE_LINK_LEG : 0;
    }

    /// The space that labels need between neighbouring sites that have no margin for them.
    static double missingMargin(Box root) {
        return !SiteTrio.canCloseUp(root) ? 0
                : root.children(Kind.SITE_LINK).mapToDouble(link -> link.cabling().width()).max().orElse(0) + CablingPlan.SITE_LINK_LEG;
    }

    /// @param contents everything else on the canvas
    static List<Child> of(Box root, List<Child> contents) {
        SiteLinkLabels labels = new SiteLinkLabels();
        contents.forEach(child -> labels.taken.add(child.laid().box().kind() == Kind.SITE ? border(child) : child.rect()));
        Map<List<Child>, List<Box>> bySites = new LinkedHashMap<>();
        for (Box link : root.children(Kind.SITE_LINK).toList()) {
            List<BoxId> ends = link.cabling().links().stream().flatMap(lead -> lead.to().stream()).toList();
            List<Child> sites = contents.stream().filter(child -> ends.contains(child.laid().box().id())).toList();
            bySites.computeIfAbsent(sites, _ -> new ArrayList<>()).add(link);
        }
        List<Child> placed = new ArrayList<>();
        // Neighbours come first, because their labels have the least choice.
        List<List<Child>> pairs = new ArrayList<>(bySites.keySet());
        pairs.sort(Comparator.comparing(sites -> !sites.isEmpty() && !isTooClose(border(sites.getFirst()), border(sites.getLast()), 0)));
        pairs.forEach(sites -> {
            List<Box> links = bySites.getOrDefault(sites, List.of());
            for (int i = 0; i < links.size(); i++) {
                Rect one = sites.isEmpty() ? new Rect(0, 0, 0, 0) : border(sites.getFirst());
                placed.add(labels.place(links.get(i), one, sites.isEmpty() ? one : border(sites.getLast()), i - (links.size() - 1) / 2.0));
            }
        });
        return placed;
    }

    private static Rect border(Child site) {
        return new Rect(site.x(), site.y(), site.laid().width() - site.laid().box().cabling().margin(), site.laid().height());
    }

    /// @param offset the position among parallel links; 0 is their middle
    private Child place(Box link, Rect one, Rect other, double offset) {
        double width = link.cabling().width();
        double x = middle(one.x(), one.right(), other.x(), other.right());
        double y = middle(one.y(), one.bottom(), other.y(), other.bottom());
        boolean isSideBySide = one.y() < other.bottom() && other.y() < one.bottom();
        Rect label;
        if (isSideBySide && isTooClose(one, other, width)) {
            // The line leaves the bottom of the shorter site, and enters the other one from the side.
            Rect shorter = one.bottom() <= other.bottom() ? one : other;
            double inwards = shorter.centerX() < x ? -1 : 1;
            label = nearestFree(x + inwards * (CablingPlan.SITE_LINK_LEG + width / 2), shorter.bottom() + PITCH, width);
        } else if (isSideBySide) {
            label = nearestFree(x, y + offset * PITCH, width);
        } else {
            // The line leaves the smaller site sideways, and enters the larger one from above or below.
            Rect small = one.width() <= other.width() ? one : other;
            Rect large = one.width() <= other.width() ? other : one;
            boolean isLeft = large.centerX() < small.centerX();
            double beside = isLeft ? small.x() - 2 * CablingPlan.SITE_LINK_LEG - width / 2
                    : small.right() + 2 * CablingPlan.SITE_LINK_LEG + width / 2;
            double distance = Math.max(one.y(), other.y()) - Math.min(one.bottom(), other.bottom());
            boolean isStacked = small.x() >= large.x() && small.right() <= large.right()
                    && distance >= NetworkBoxes.SITE_LINK_HEIGHT + 2 * CLEARANCE;
            label = isStacked ? nearestFree(x + offset * (width + PITCH / 2), y, width)
                    : nearestFree(beside, small.centerY() + offset * PITCH, width);
        }
        taken.add(label);
        return new Child(Laid.leaf(link, width, label.height()), label.x(), label.y());
    }

    /// Whether a label of some width has no room between two sites.
    private static boolean isTooClose(Rect left, Rect right, double width) {
        return Math.max(left.x(), right.x()) - Math.min(left.right(), right.right()) <= width + Sizes.SITE_GAP;
    }

    /// The middle of the overlap of two intervals, or of the gap between them.
    private static double middle(double start, double end, double otherStart, double otherEnd) {
        return (Math.max(start, otherStart) + Math.min(end, otherEnd)) / 2;
    }

    private Rect nearestFree(double x, double y, double width) {
        for (int step = 0; step < MOST_STEPS; step++) {
            double distance = step * Cabling.TRACK;
            for (Rect label : List.of(centred(x, y - distance, width), centred(x, y + distance, width), centred(x - distance, y, width),
                    centred(x + distance, y, width))) {
                if (taken.stream().noneMatch(label.grown(CLEARANCE)::overlaps)) {
                    return label;
                }
            }
        }
        return centred(x, taken.stream().mapToDouble(Rect::y).min().orElse(y) - PITCH, width);
    }

    /// The centre is on a track, so that the lines leave the label in its middle.
    private static Rect centred(double x, double y, double width) {
        double height = NetworkBoxes.SITE_LINK_HEIGHT;
        return new Rect(Math.floor(onTrack(x) - width / 2), onTrack(y) - height / 2, width, height);
    }

    private static double onTrack(double position) {
        return Math.rint(position / Cabling.TRACK) * Cabling.TRACK;
    }
}
