package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Primitive;
import org.quorate.simulate.trial.MaskedDesign;

class WithheldQuotesTest {

    @Test
    void theReasonForASkippedRuleQuotesNoWithheldValueInAnyCase() throws UnusableFileException {
        String text = "quorate: 9\ncluster: {resources: [{primitive: db, agent: 'ocf:site:db', parameters: {dsn: Hunter2}}]}";
        Facts facts = Facts.of(DesignText.parse("db.yaml", text).design().topology());

        CheckResult shown = WithheldQuotes.maskedIn(facts, WithheldQuotesTest::skipped);

        assertThat(shown.unjudged()).extracting(CheckResult.Unjudged::reason).containsExactly("(withheld) is unknown.");
    }

    /// The lower case of this letter is two characters.
    @Test
    void aValueWithADottedCapitalIsMasked() throws UnusableFileException {
        String text = "quorate: 9\ncluster: {resources: [{primitive: db, agent: 'ocf:site:db', parameters: {dsn: İzmir7x}}]}";
        Facts facts = Facts.of(DesignText.parse("db.yaml", text).design().topology());

        assertThat(MaskedDesign.of(facts).shown("dsn is İzmir7x.")).isEqualTo("dsn is (withheld).");
    }

    private static CheckResult skipped(Facts facts) {
        String value = facts.topology().named(Primitive.class, "db").orElseThrow().parameter("dsn").orElseThrow();
        String reason = value.toLowerCase(Locale.ROOT) + " is unknown.";
        return new CheckResult(List.of(), List.of(), List.of(new CheckResult.Unjudged("OWN-1", reason, MissingData.FILE)));
    }
}
