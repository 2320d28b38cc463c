package org.quorate.app.panel.inspector.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.CibRule;
import org.quorate.model.Components;

/// Reading, completing and matching a typed location rule.
class TypedRuleTest {

    private final Facts facts = Designs.cluster().nodes(2).attribute("node2", "room", "b").remote("r1").facts();

    @ParameterizedTest
    @ValueSource(strings = {"score=-INFINITY not_defined pingd or pingd lt integer 1", "role=Promoted score-attribute=rank defined rank",
            "resource-discovery=never score=5 #kind ne remote and ( room eq a or date-spec hours=9-16 )", "score=1 date gt 2030-01-01"})
    void aRuleIsShownAsItWasTyped(String text) {
        assertThat(TypedRule.parse(text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rule '#uname' eq a", "\\#uname eq a", "score=INFINITY \"#uname eq a\""})
    void shellQuotingIsAccepted(String text) {
        assertThat(TypedRule.parse(text).text()).isEqualTo("score=INFINITY #uname eq a");
    }

    @ParameterizedTest
    @CsvSource({"notdefined pingd, after notdefined", "not_defined pingd 1, before 1", "pingd lt, ends too early",
            "score=5, Add a condition",
            "score=lots a eq b, score", "scor=5 a eq b, The options are", "a lt integer x, number format", "date gt soon, the date soon",
            "op monitor, operation expressions", "role=Boss a eq b, role", "resource-discovery=no a eq b, must be always"})
    void anErrorNamesItsCause(String text, String message) {
        assertThatThrownBy(() -> TypedRule.parse(text)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
    }

    @Test
    void unchangedConditionsKeepTheirIds() {
        CibRule.NodeExpression condition = Components.with(CibRule.NodeExpression.of("room", "eq", "b"), "id", Optional.of("in-b"));
        CibRule old = Components.with(CibRule.of("5", condition), "id", Optional.of("own"));
        CibRule edited = TypedRule.parse("score=7 defined x and room eq b").replacing(old);

        assertThat(edited.id()).contains("own");
        assertThat(edited.expressions()).hasSize(2).endsWith(condition);
    }

    @ParameterizedTest
    @CsvSource({"sc, score=-INFINITY", "score=5 ro, room", "score=5 #kind eq r, remote", "defined room o, or",
            "a eq b and (not, not_defined",
            "pingd lt,", "score=10,"})
    void tabCompletesOnlyAnUnfinishedWord(String text, String word) {
        assertThat(RuleCompletion.of(text, facts).forTab()).isEqualTo(Optional.ofNullable(word));
    }

    @Test
    void matchesNameTheNodesAndTheAssumptions() {
        assertThat(RuleMatches.of(TypedRule.parse("score=-INFINITY defined room").rule(), facts))
                .isEqualTo("Bans 1 of 3 nodes now: node2.");
        assertThat(RuleMatches.of(TypedRule.parse("room eq b or #kind eq remote").rule(), facts))
                .isEqualTo("Matches 2 of 3 nodes now: node2 and r1.");
        assertThat(RuleMatches.of(TypedRule.parse("rom eq b").rule(), facts)).contains("no node", "Nothing in the design sets rom");
    }
}
