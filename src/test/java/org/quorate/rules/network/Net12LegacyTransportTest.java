package org.quorate.rules.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.Stated;
import org.quorate.analysis.unknown.Gap;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Net12LegacyTransportTest {

    private final Net12LegacyTransport rule = new Net12LegacyTransport();

    @Test
    void udpu() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).transport("udpu")).finds(on().at("transport")).everyFixRemoves();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1.19-8.el7-c3c624ea3d", "2.1.2+20211124.ada5c3b36-150400.4.9.2-2.1.2+20211124.ada5c3b36"})
    void corosync2HasNoKnet(String pacemaker) {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).transport("udpu").property("dc-version", pacemaker)).findsNothing();
    }

    @Test
    void knet() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).transport("knet")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2)).findsNothing();
    }

    @Test
    void aFileOfCorosync2MayStandOnCorosync3() {
        Designs old = Designs.cluster().nodes(2).transport("udpu").totem("secauth", "on");

        RuleVerdict.of(rule, old).finds(on().at("transport").as(Severity.INFO).stating("3"))
                .as(Severity.INFO);
        assertThat(Gap.of(old.facts())).extracting(Gap::taken).anyMatch(taken -> !Stated.in(taken, List.of("2")).isEmpty());
        RuleVerdict.of(rule, old.property("dc-version", "1.1.23")).findsNothing();
    }
}
