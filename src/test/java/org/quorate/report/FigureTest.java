package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.CabledDesigns;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;

class FigureTest {

    private static List<String> sections(Design design) {
        return Figure.of(Review.of(design, "", Optional.empty(), new Checker(Rules.standard()))).stream().map(section -> {
            StringBuilder html = new StringBuilder();
            section.write(html);
            return html.toString();
        }).toList();
    }

    @Test
    void aReducedDiagramIsFollowedByItsSitesWithPortLabels() {
        List<String> sections = sections(CabledDesigns.design("mirrored-rooms"));

        assertThat(sections).hasSize(3);
        assertThat(sections.get(1)).contains(">n1<", ">sw-a<", ">BMC<").doesNotContain(">n2<");
        assertThat(sections.get(2)).contains(">n2<", ">sw-b<", ">BMC<");
    }

    @Test
    void aDiagramThatFitsIsTheOnlyOne() {
        assertThat(sections(Designs.cluster().hosts(2).design())).hasSize(1);
    }
}
