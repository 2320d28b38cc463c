package org.quorate.rules.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Net22NetworksAreCarriedTest {

    private final Net22NetworksAreCarried rule = new Net22NetworksAreCarried();

    @Test
    void aPortIsOnASwitchWithoutItsNetwork() {
        RuleVerdict.of(rule, design("port-on-wrong-switch")).finds(on("a3", "sw-office", "ring").ofCase("port"));
        RuleVerdict.of("DOM-02", design("port-on-wrong-switch")).findsNothing();
    }

    @Test
    void aSwitchWithoutAListCarriesEveryNetwork() {
        RuleVerdict.of(rule, design("port-on-wrong-switch", ", networks: [office]", "")).findsNothing();
    }

    @Test
    void aWrongSecondPortIsAWarning() {
        RuleVerdict.of(rule, design("three-rooms", "san, through: sw1-c", "san, through: mgmt-c"))
                .finds(on("n3", "mgmt-c", "san").ofCase("port").as(Severity.WARNING));
    }

    @Test
    void aSiteLinkLacksTheNetworkOfTheBmcs() {
        Design design = design("three-rooms", "to: c, networks: [mgmt]", "to: c, networks: [ring0]");
        assertThat(rule.check(Facts.of(design.topology()))).isNotEmpty();
        assertThat(FencingMatrix.of(Facts.of(design.topology())).byDevice().filter(FencingMatrix.ByDevice::isDegraded)
                .map(row -> row.node().name())).containsExactly("n3");
    }

    @Test
    void aSiteLinkLacksACorosyncNetwork() {
        RuleVerdict.of(rule, design("fence-over-cut-link", "roundTrip: 1", "networks: [ring0, mgmt]"))
                .finds(on("fibre").ofCase("transit").stating("ring1"));
    }

    @Test
    void anUplinkLeadsThroughASwitchWithoutTheNetwork() {
        RuleVerdict.of(rule, design("fence-over-cut-link", "name: sw0-annex,", "name: sw0-annex, uplinks: [sw1-main],"))
                .finds(on("sw1-main").ofCase("transit").stating("ring0"));
    }
}
