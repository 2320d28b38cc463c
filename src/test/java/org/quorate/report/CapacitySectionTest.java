package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class CapacitySectionTest {

    private static String section(String sample) {
        StringBuilder html = new StringBuilder();
        CapacitySection
                .of(Review.of(FixedDesigns.named(sample), "", Optional.empty(), new Checker(RuleCatalogue.standard())))
                .forEach(part -> part.write(html));
        return html.toString();
    }

    @Test
    void onlyADesignWithGuestsGetsTheTable() {
        assertThat(section("three-node-remotes-guests")).containsSubsequence("<td>20", "node1", "<td>12", "rack-a", "<td>12", "hall-1");
        assertThat(section("two-node-qdevice")).isEmpty();
    }
}
