package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class FigureTest {

    private static List<String> sections(Design design) {
        return Figure.of(Review.of(design, "", Optional.empty(), new Checker(RuleCatalogue.standard()))).stream().map(section -> {
            StringBuilder html = new StringBuilder();
            section.write(html);
            return html.toString();
        }).toList();
    }

    /// Each of eight sites has a switch and six hosts with six cables each.
    private static Design eightSites() throws UnusableFileException {
        List<String> sites = new ArrayList<>();
        List<String> switches = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        for (int site = 1; site <= 8; site++) {
            sites.add("{name: s%d}".formatted(site));
            switches.add("{name: sw%1$d, place: s%1$d}".formatted(site));
            List<String> ports = Collections.nCopies(6, "{network: lan, through: sw%d}".formatted(site));
            for (int host = 1; host <= 6; host++) {
                hosts.add("{name: h%1$d%2$d, place: s%1$d, ports: %3$s}".formatted(site, host, ports));
            }
        }
        return DesignText.parse("sites", """
                quorate: 4
                topology: {networks: [{name: lan, purpose: cluster}], sites: %s, switches: %s, hosts: %s}
                cluster: {name: sites, nodes: [{node: h11}, {node: h21}, {node: h31}]}
                """.formatted(sites, switches, hosts)).design();
    }

    @Test
    void aReducedDiagramIsFollowedByItsSitesWithPortLabels() throws UnusableFileException {
        List<String> sections = sections(eightSites());

        assertThat(sections).hasSize(1 + 8);
        assertThat(sections.get(2)).contains(">h21<", ">sw2<", ">lan → sw2<").doesNotContain(">h11<");
    }

    @Test
    void aDiagramWithPortLabelsIsTheOnlyOne() {
        assertThat(sections(CabledDesigns.design("mirrored-rooms"))).singleElement().asString().contains(">BMC → ");
    }
}
