package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import org.quorate.template.Templates;

class CapacitySectionTest {

    private static String section(String sample) {
        StringBuilder html = new StringBuilder();
        CapacitySection
                .of(Review.of(Templates.named(sample).orElseThrow().create(Map.of()), "", Optional.empty(), new Checker(Rules.standard())))
                .forEach(part -> part.write(html));
        return html.toString();
    }

    @Test
    void onlyADesignWithGuestsGetsTheTable() {
        assertThat(section("three-node-remotes-guests")).containsSubsequence("<td>20", "node1", "<td>12", "rack-a", "<td>12", "hall-1");
        assertThat(section("two-node-qdevice")).isEmpty();
    }
}
