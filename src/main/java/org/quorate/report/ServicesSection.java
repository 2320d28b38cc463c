package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.export.svg.LanePages;
import org.quorate.text.Folds;
import org.quorate.text.Ranges;

/// Shows the dependencies of the resources, lane by lane, at one legible scale.
final class ServicesSection {

    private static final double MM_PER_PIXEL = 0.19;
    private static final double PAGE_WIDTH = 178 / MM_PER_PIXEL;
    private static final double PAGE_HEIGHT = 215 / MM_PER_PIXEL;

    private ServicesSection() {
    }

    static List<Html> of(Review review) {
        LanePages pages = new LanePages(review.design(), review.facts());
        List<LanePages.Strip> lanes = pages.lanes(PAGE_WIDTH, PAGE_HEIGHT);
        if (lanes.isEmpty()) {
            return List.of();
        }
        List<Html> parts = lanes.stream().flatMap(lane -> lane(lane).stream()).toList();
        Html start = Html.of("div", Html.of("h2", "Services by lane"), pages.legend(PAGE_WIDTH).map(ServicesSection::figure).stream()
                .toList(),
                parts.stream().limit(1).toList()).styled("keep");
        return List.of(Html.of("section", start, parts.stream().skip(1).toList()).styled("services"));
    }

    private static List<Html> lane(LanePages.Strip lane) {
        List<Html> parts = new ArrayList<>();
        for (int i = 0; i < lane.parts().size(); i++) {
            String part = lane.parts().size() == 1 ? "" : " (part %d of %d)".formatted(i + 1, lane.parts().size());
            parts.add(Html.of("div", Html.of("h3", lane.name() + part), figure(lane.parts().get(i))).styled("keep"));
        }
        // The picture already has the ranges.
        if (lane.folds().stream().anyMatch(names -> Ranges.range(names).isEmpty())) {
            parts.add(Html.of("p",
                    "Identical stacks: " + lane.folds().stream().map(ServicesSection::members).collect(Collectors.joining("; ")) + ".")
                    .styled("small"));
        }
        if (!lane.needs().isEmpty()) {
            parts.add(Html.of("p", "Dependencies on other lanes: " + String.join("; ", lane.needs()) + ".").styled("small"));
        }
        return parts;
    }

    /// Consecutive names are given as a range; a few others are listed.
    static String members(List<String> names) {
        String range = Ranges.of(names);
        return range.equals(names.getFirst() + " to " + names.getLast()) ? range : Folds.names(names, ", ");
    }

    private static Html figure(LanePages.Part part) {
        return figure(part.svg(), part.width() * MM_PER_PIXEL);
    }

    static Html figure(String svg, double millimetres) {
        String style = String.format(Locale.ROOT, "<svg class=\"lane\" style=\"width:%.1fmm\" ", millimetres);
        return Html.of("figure", new Html.Made(svg.replaceFirst("<svg ", style)));
    }
}
