package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.export.svg.BandPages;
import org.quorate.layout.cluster.ClusterDesigns;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class ClusterSectionTest {

    @Test
    void theReportDrawsTheClusterAndListsFoldedNodes() {
        StringBuilder html = new StringBuilder();
        ClusterSection.of(Review.of(ClusterDesigns.of(1, 12).design(), "", Optional.empty(), new Checker(RuleCatalogue.standard())))
                .forEach(part -> part.write(html));

        assertThat(html).contains(">node1<", "remote1 to remote12");
    }

    @Test
    void eachBandIsAPictureOfItsOwn() {
        Designs designs = ClusterDesigns.of(20, 0);

        assertThat(new BandPages(designs.design(), designs.facts(), List.of()).bands()).extracting(band -> band.svg().contains(">node20<"))
                .containsExactly(false, true);
    }
}
