package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;

/// Lays out three linked sites so that each pair faces the other. The smallest is above the two others, or between them.
final class SiteTrio {

    private SiteTrio() {
    }

    /// Whether the canvas has three linked sites that all have hosts. They keep no margin for the labels of their links, because these
    /// fit below the smallest.
    static boolean canCloseUp(Box root) {
        return isOn(root) && root.children(Kind.SITE).allMatch(site -> site.count(Kind.HOST) > 0);
    }

    static boolean isOn(Box root) {
        return root.children(Kind.SITE).count() == 3 && root.children(Kind.SITE_LINK).findAny().isPresent();
    }

    static List<Child> place(Box root, List<Laid> sites, double top) {
        List<Laid> large = new ArrayList<>(sites);
        Laid small = sites.reversed().stream().min(Comparator.comparingInt(site -> site.box().count(Kind.HOST))).orElseThrow();
        large.removeIf(site -> site.box().id().equals(small.box().id()));
        Laid left = large.getFirst();
        Laid right = large.getLast();
        double gap = Sizes.SITE_GAP + SiteLinkLabels.missingMargin(root);
        double middle = left.width() + (gap - left.box().cabling().margin()) / 2;
        double lower = top + small.height() + Sizes.SITE_GAP;
        List<Child> triangle = List.of(new Child(left, 0, lower), new Child(right, left.width() + gap, lower),
                new Child(small, Math.floor(middle - (small.width() - small.box().cabling().margin()) / 2), top));
        Child between = new Child(small, left.width() + Sizes.SITE_GAP, top);
        List<Child> row = List.of(new Child(left, 0, top), new Child(right, between.right() + Sizes.SITE_GAP, top), between);
        return canCloseUp(root) && screenHeight(root, row) < screenHeight(root, triangle) ? row : triangle;
    }

    private static double screenHeight(Box root, List<Child> sites) {
        List<Child> all = new ArrayList<>(sites);
        all.addAll(SiteLinkLabels.of(root, sites));
        return Screen.heightFor(all);
    }
}
