package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.matrix;
import static org.quorate.simulate.goal.search.WeakDesigns.read;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.prevention.GoalAdvice;

/// A goal fix states all that it needs, and buys nothing that a cable can replace.
class GoalFixPricesTest {

    private static final Checker CHECKER = new Checker(Rules.standard());
    private static final String BOTH_FEEDS = "\\[\\{source: dc-feed-a}, \\{source: dc-feed-b}]";

    private static GoalAdvice.Found found(Design design, String service, FailureKind kind) {
        GoalAdvice advice = new GoalFixes(CHECKER, design, Facts.of(design.topology())).meeting(service, kind).orElseThrow();
        assertThat(advice).isInstanceOf(GoalAdvice.Found.class);
        return (GoalAdvice.Found) advice;
    }

    private static String firstFixOfQuorum(Design design) {
        Finding finding = CHECKER.check(design).findings().stream().filter(each -> each.rule().equals("DOM-01")).findFirst().orElseThrow();
        return finding.fixes().getFirst().label();
    }

    @Test
    void qnetdInOneOfTwoRoomsGetsAThirdSiteAndItsLinks() {
        Design design = read("qnetd-in-east");
        GoalAdvice.Found found = found(design, "pg-clone", FailureKind.SITE);
        Design changed = found.edit().apply(design);

        assertThat(found.summary()).startsWith("Needs 1 site and 2 site links.").doesNotContain("only if");
        assertThat(found.changes()).containsExactly(firstFixOfQuorum(design));
        assertThat(changed.topology().find(changed.topology().quorumDevice().orElseThrow().place(), Site.class)).map(Site::name)
                .contains("qnetd-site");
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
        GoalAdvice.Found found = found(design, "pg-clone", FailureKind.SITE);

        assertThat(found.changes()).containsExactly(change).containsExactly(firstFixOfQuorum(design));
        assertThat(found.hardware()).hasToString(hardware);
    }

    @Test
    void aDesignWithoutSiteLinksGetsNone() {
        Design design = read("qnetd-in-east", "  siteLinks:\n.*\n", "");

        assertThat(found(design, "pg-clone", FailureKind.SITE).hardware()).containsExactly("1 site");
    }

    @Test
    void aThinRecoveryGetsConcurrentFencing() {
        GoalAdvice.Found found = found(read("hospital"), "patientdb", FailureKind.SITE);

        assertThat(found.hardware()).containsExactly("1 site", "2 site links", "4 watchdogs", "1 qnetd host");
        assertThat(found.changes().getLast()).startsWith("Set concurrent-fencing=true");
        assertThat(found(read("hospital", "within: 300", "within: 600"), "patientdb", FailureKind.SITE).changes())
                .isEqualTo(found.changes().subList(0, found.changes().size() - 1));
    }

    @Test
    void withoutATypicalTimeTheFixTellsHowMuchIsLeft() {
        Design design = read("hospital", ".*times: .*\n", "");
        GoalAdvice.Found found = found(design, "patientdb", FailureKind.SITE);

        assertThat(found.result()).contains("within 300 s, but only if patientdb starts within 116 s, and if ");
        assertThat(matrix(found.edit().apply(design)).cell("patientdb", FailureKind.SITE).orElseThrow().isConditional()).isTrue();
    }

    @Test
    void aCableIsMovedInsteadOfBuyingASwitch() {
        Design design = read("array-on-one-switch");
        GoalAdvice.Found found = found(design, "shop", FailureKind.NETWORK);

        assertThat(found.changes()).containsExactly("Move one san cable of array from dc-sw1 to dc-sw2");
        assertThat(found.edit().apply(design).topology())
                .isEqualTo(read("array-on-one-switch", "dc-sw1}], luns", "dc-sw2}], luns").topology());
    }

    @Test
    void theSecondPowerCordIsMovedToAnotherFeed() {
        Design design = read("array-on-one-switch", "(iSCSI, supplies: )" + BOTH_FEEDS, "$1[{source: dc-feed-a}, {source: dc-feed-a}]");
        GoalAdvice.Found found = found(design, "shop", FailureKind.POWER);

        assertThat(found.changes()).containsExactly("Connect one power supply of array to dc-feed-b");
        assertThat(found.hardware()).isEmpty();
    }

    @Test
    void theOnlyPowerCordOfOneOfTwoSwitchesIsMovedInsteadOfBuyingSupplies() {
        Design design = read("array-on-one-switch", "dc-sw1}], luns", "dc-sw2}], luns", "(san], supplies: )" + BOTH_FEEDS,
                "$1[{source: dc-feed-a}]");
        GoalAdvice.Found found = found(design, "shop", FailureKind.POWER);

        assertThat(found.changes()).containsExactly("Move the power cord of dc-sw2 to dc-feed-b");
        assertThat(found.hardware()).isEmpty();
    }
}
