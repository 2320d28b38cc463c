package org.quorate.report;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.export.svg.BandPages;

/// Shows the Cluster view, on landscape pages if it is wide, and lists the nodes of its folds.
final class ClusterSection {

    private static final double MM_PER_PIXEL = 0.2;
    private static final Paper UPRIGHT = new Paper(178, 215);
    private static final Paper ACROSS = new Paper(269, 148);

    /// The room for a band, in mm.
    private record Paper(double width, double height) {

        double scale(List<BandPages.Page> bands) {
            return bands.stream().mapToDouble(band -> Math.min(width / band.width(), height / band.height())).reduce(MM_PER_PIXEL,
                    Math::min);
        }
    }

    private ClusterSection() {
    }

    static List<Html> of(Review review) {
        Facts facts = review.found().filter(_ -> !review.isAheadOfCluster()).orElse(review.facts());
        BandPages pages = new BandPages(review.design(), facts, review.result().findings());
        List<BandPages.Page> bands = pages.bands();
        if (bands.isEmpty()) {
            return List.of();
        }
        boolean across = ACROSS.scale(bands) > UPRIGHT.scale(bands);
        Paper paper = across ? ACROSS : UPRIGHT;
        return List.of(Html.of("section", Scope.of(facts).mark(Html.of("h2", "Cluster")), bands.stream().map(band -> figure(band, paper
                .scale(bands))).toList(),
                pages.legend(paper.width() / MM_PER_PIXEL).map(legend -> figure(legend, MM_PER_PIXEL)).stream().toList(),
                pages.folds().stream()
                        .map(fold -> Html.of("p", fold.getKey() + ": " + ServicesSection.members(fold.getValue()) + ".").styled("small"))
                        .toList())
                .styled(across ? "cluster wide new alone" : bands.size() == 1 ? "cluster keep" : "cluster"));
    }

    private static Html figure(BandPages.Page page, double scale) {
        return Html.of("div", ServicesSection.figure(page.svg(), page.width() * scale)).styled("keep");
    }
}
