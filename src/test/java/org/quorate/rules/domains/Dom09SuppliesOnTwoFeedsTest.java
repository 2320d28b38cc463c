package org.quorate.rules.domains;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.edit.Edit;
import org.quorate.rules.RuleVerdict;

class Dom09SuppliesOnTwoFeedsTest {

    private final Dom09SuppliesOnTwoFeeds rule = new Dom09SuppliesOnTwoFeeds();

    @Test
    void bothOnOneFeed() {
        RuleVerdict.of(rule, feeds().supplies("host1", "pdu1", "pdu2")).finds(on("host1", "A").ofCase("one-feed").stating("2"))
                .about("host1", "A").everyFixRemoves();
    }

    @Test
    void onTwoFeeds() {
        RuleVerdict.of(rule, feeds().supplies("host1", "pdu1", "pdu3")).findsNothing();
        RuleVerdict.of(rule, feeds().supplies("host1", "pdu1")).findsNothing();
    }

    @Test
    void aSupplyWhosePduIsGone() {
        RuleVerdict.of(rule, Edit.remove("", List.of(Designs.id("pdu3"))).apply(feeds().supplies("host1", "pdu1", "pdu3").design()))
                .finds(on("host1").ofCase("supply-without-source").as(Severity.INFO).stating("1"));
    }

    @Test
    void aPduWhoseFeedIsGone() {
        RuleVerdict.of(rule, Edit.remove("", List.of(Designs.id("B"))).apply(feeds().supplies("host1", "pdu1", "pdu3").design()))
                .finds(on("pdu3").ofCase("pdu-without-feed").as(Severity.INFO));
    }

    private static Designs feeds() {
        return Designs.cluster().feed("A").feed("B").pdu("pdu1", "A").pdu("pdu2", "A").pdu("pdu3", "B").hosts(1);
    }
}
