package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.rules.RuleVerdict;

class Res63AnotherCanBePromotedTest {

    private static RuleVerdict check(String meta, String constraint) {
        return RuleVerdict.of("RES-63", Listings.text("""
                node 1: n1
                node 2: n2
                primitive fence stonith:external/sbd
                primitive db ocf:pacemaker:Stateful
                ms dbs db meta notify=true %s
                %s
                """.formatted(meta, constraint)));
    }

    @Test
    void oneNodeIsLeftForThePromotion() {
        check("", "location only dbs rule $role=Master -inf: #uname ne n1")
                .finds(on("resource.dbs", "constraint.only").ofCase("banned").stating("n1"))
                .cites("only");
        check("", "location not dbs role=Master -100: n1").finds(on("resource.dbs", "constraint.not").ofCase("banned").stating("n2"));
    }

    @Test
    void noneIs() {
        check("", "location none dbs rule $role=Master -inf: defined #uname")
                .finds(on("resource.dbs", "constraint.none").ofCase("banned").omitting("n1", "n2"));
        check("target-role=Slave", "").finds(on("resource.dbs").ofCase("target-role").at("target-role").stating("Slave"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"location first dbs role=Master inf: n1", "location cli-ban-dbs-on-n2 dbs role=Master -inf: n2",
            "location told dbs rule $role=Master -inf: not_defined ready"})
    void aPreferenceAndWhatOtherRulesSpeakOf(String constraint) {
        check("", constraint).findsNothing();
    }
}
