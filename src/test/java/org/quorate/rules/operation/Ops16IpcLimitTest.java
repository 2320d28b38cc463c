package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Ops16IpcLimitTest {

    private final Ops16IpcLimit rule = new Ops16IpcLimit();

    private static Designs cluster(int resources) {
        Designs designs = Designs.cluster().nodes(16);
        IntStream.range(0, resources).forEach(i -> designs.resource("app" + i));
        return designs;
    }

    @Test
    void aVersionThatEvicts() {
        RuleVerdict.of(rule, cluster(70).property("dc-version", "3.0.1-1"))
                .finds(on().at("cluster-ipc-limit").ofCase("low").stating("500", "1500")).everyFixRemoves();
        RuleVerdict.of(rule, cluster(60).property("dc-version", "2.1.5")).findsNothing();
    }

    @Test
    void anUnknownVersion() {
        RuleVerdict.of(rule, cluster(70)).finds(on().at("cluster-ipc-limit").ofCase("unknown-version").as(Severity.INFO));
    }

    @Test
    void aVersionWithoutTheLimit() {
        RuleVerdict.of(rule, cluster(70).property("dc-version", "3.0.2")).findsNothing();
        RuleVerdict.of(rule, cluster(1).property("dc-version", "3.0.2").property("cluster-ipc-limit", "900"))
                .finds(on().at("cluster-ipc-limit").ofCase("deprecated").as(Severity.INFO)).everyFixRemoves();
    }

    @ParameterizedTest
    @CsvSource({"2.1, 3.0.2, low", "3.0, 2.1.5, unknown-version", "3.0, 3.0.1, low"})
    void theTargetOfTheDesignComesFirst(String target, String running, String expected) {
        Design design = Versioned.to(target, cluster(70).property("dc-version", running).design());
        assertThat(rule.check(Facts.of(design.topology()))).extracting(Problem::caseId).containsExactly(Optional.of(expected));
    }
}
