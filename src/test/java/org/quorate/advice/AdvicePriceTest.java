package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.matrix;
import static org.quorate.simulate.goal.search.WeakDesigns.read;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalVerdict;

/// Advice states all that it needs, and buys nothing that a cable can replace.
class AdvicePriceTest {

    private static final String BOTH_FEEDS = "\\[\\{source: dc-feed-a}, \\{source: dc-feed-b}]";

    @Test
    void qnetdInOneOfTwoRoomsGetsAThirdSiteAndItsLinks() {
        Design design = read("qnetd-in-east");
        Advice found = Advise.first(design);
        Design changed = found.edit().apply(design);

        assertThat(found.text()).contains("Buy: 1 site and 2 site links.").doesNotContain("only if");
        assertThat(found.changes()).containsExactly(Advise.finding(design, "DOM-01").advice().getFirst().changes().getFirst());
        assertThat(changed.topology().find(changed.topology().quorumDevice().orElseThrow().place(), Site.class)).map(Site::name)
                .contains("site1");
        assertThat(matrix(changed).verdict()).contains(GoalVerdict.MET);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            north | Add a direct site link between north and west             | [1 site link]
            east  | Run the qnetd host qnetd in north with a new link to west | [1 site link]
            """)
    void aThirdSiteWithOneLinkGetsTheSecond(String place, String change, String hardware) {
        Design design = read("qnetd-in-east", "  siteLinks:\n", "    - {name: north}\n$0    - {name: east-north, from: east, to: north}\n",
                "qnetd, place: east", "qnetd, place: " + place);
        Advice found = Advise.first(design);

        assertThat(found.changes()).containsExactly(change)
                .containsExactly(Advise.finding(design, "DOM-01").advice().getFirst().changes().getFirst());
        assertThat(found.price().purchases()).hasToString(hardware);
    }

    @Test
    void aDesignWithoutSiteLinksGetsNone() {
        Design design = read("qnetd-in-east", "  siteLinks:\n.*\n", "");

        assertThat(Advise.first(design).price().purchases()).containsExactly("1 site");
    }

    @Test
    void aThinRecoveryAlsoGetsConcurrentFencingAfterTheFixOfADoubt() {
        List<Advice> found = Advise.goals(read("hospital", "within: 300", "within: 400", "  resourceDefaults:",
                "  properties: {startup-fencing: false}\n$0")).advice();

        assertThat(found.getFirst().changes()).singleElement().asString().contains("startup-fencing");
        assertThat(found.get(1).changes().getLast()).startsWith("Set concurrent-fencing=true");
    }

    @Test
    void aThinRecoveryGetsConcurrentFencing() {
        Advice found = Advise.first(read("hospital"));

        assertThat(found.price().purchases()).containsExactly("1 site", "1 qnetd host", "1 switch", "2 site links", "1 power feed",
                "3 network cables");
        assertThat(found.text()).contains("Required, but built into most servers: 4 watchdogs.");
        assertThat(found.changes().getLast()).startsWith("Set concurrent-fencing=true");
        assertThat(Advise.first(read("hospital", "within: 300", "within: 600")).changes())
                .isEqualTo(found.changes().subList(0, found.changes().size() - 1));
    }

    @Test
    void withoutATypicalTimeTheFixTellsHowMuchIsLeft() {
        Design design = read("hospital", ".*times: .*\n", "");
        Advice found = Advise.first(design);

        assertThat(found.text()).contains("The advice holds only if patientdb starts within 96 s");
        assertThat(matrix(found.edit().apply(design)).cell("patientdb", FailureKind.SITE).orElseThrow().isConditional()).isTrue();
    }

    @Test
    void aCableIsMovedInsteadOfBuyingASwitch() {
        Design design = read("array-on-one-switch");
        Advice found = Advise.first(design);

        assertThat(found.changes()).containsExactly("Move one san cable of array from dc-sw1 to dc-sw2");
        assertThat(found.edit().apply(design).topology())
                .isEqualTo(read("array-on-one-switch", "dc-sw1}], luns", "dc-sw2}], luns").topology());
    }

    @Test
    void theSecondPowerCordIsMovedToAnotherFeed() {
        Design design = read("array-on-one-switch", "dc-sw1}], luns", "dc-sw2}], luns", "(iSCSI, supplies: )" + BOTH_FEEDS,
                "$1[{source: dc-feed-a}, {source: dc-feed-a}]");
        Advice found = Advise.first(design);

        assertThat(found.changes()).containsExactly("Connect one power supply of array to dc-feed-b");
        assertThat(found.price().purchases()).isEmpty();
    }

    @Test
    void theOnlyPowerCordOfOneOfTwoSwitchesIsMovedInsteadOfBuyingSupplies() {
        Design design = read("array-on-one-switch", "dc-sw1}], luns", "dc-sw2}], luns", "(san], supplies: )" + BOTH_FEEDS,
                "$1[{source: dc-feed-a}]");
        Advice found = Advise.first(design);

        assertThat(found.changes()).containsExactly("Move the power cord of dc-sw2 to dc-feed-b");
        assertThat(found.price().purchases()).isEmpty();
    }
}
