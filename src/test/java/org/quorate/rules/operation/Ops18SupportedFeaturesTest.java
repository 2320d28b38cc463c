package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Ops18SupportedFeaturesTest {

    private final Ops18SupportedFeatures rule = new Ops18SupportedFeatures();

    @Test
    void aRemovedClass() {
        Design design = Designs.cluster().nodes(2).resource("old", "upstart:legacy").design();
        RuleVerdict.of(rule, Versioned.to("3.0", design)).finds(on("old").ofCase("resource").as(Severity.ERROR).stating("3.0"));
        RuleVerdict.of(rule, Versioned.to("2.1", design)).findsNothing();
        RuleVerdict.of(rule, design).findsNothing();
    }

    @Test
    void aLaterValueIsReportedAndHasNoEffect() {
        Design design = Designs.cluster().nodes(2).resource("web").meta("web", "multiple-active", "stop_unexpected").design();
        Design old = Versioned.to("2.1.2", design);
        RuleVerdict.of(rule, old).finds(on("web").ofCase("option").at("multiple-active").stating("2.1.3"));
        assertThat(Facts.of(old.topology()).topology().named(Primitive.class, "web").orElseThrow().meta("multiple-active")).isEmpty();
        RuleVerdict.of(rule, Versioned.to("2.1.3", design)).findsNothing();
        RuleVerdict.of(rule, Versioned.to("2.1", design)).findsNothing();
    }
}
