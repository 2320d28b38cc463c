package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.CibRule;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.rules.RuleVerdict;

class Res23TimeToStartAndStopTest {

    private final Res23TimeToStartAndStop rule = new Res23TimeToStartAndStop();

    private static Designs database(String... names) {
        Designs designs = Designs.cluster().nodes(2);
        for (String name : names) {
            designs.resource(name, "ocf:heartbeat:pgsql");
        }
        return designs;
    }

    private static NvSet timeout(String value) {
        return NvSet.of(Nv.of("timeout", value));
    }

    private static NvSet timeout(String value, CibRule.Expression expression) {
        return timeout(value).withRule(Optional.of(new CibRule(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), List.of(expression))));
    }

    @Test
    void nobodyGivesADatabaseMoreThanTheDefault() {
        RuleVerdict.of(rule, database("db")).finds(on("db").at("op").stating("start", "stop", "20s", "120s"))
                .everyFixRemoves();
    }

    @Test
    void resourcesOfOneAgentAreOneProblem() {
        RuleVerdict.of(rule, database("a", "b", "c", "d", "e").operation("e", "stop", "0s", "timeout", "300"))
                .finds(on("a", "b", "c", "d").at("op").stating("start", "stop", "20s", "120s"),
                        on("e").at("op").stating("start", "20s", "120s").omitting("stop")).everyFixRemoves();
    }

    @Test
    void anExportThatWaitsForItsClientsNeverStopsInTime() {
        Designs export =
                Designs.cluster().nodes(2).fenceEach().resource("ex", "ocf:heartbeat:exportfs").operation("ex", "start", "0s", "timeout",
                        "40s");
        RuleVerdict.of(rule, export)
                .finds(on("ex").at("op").stating("stop", "20s", "120s").omitting("start")).hasReasons(1);
        RuleVerdict.of(rule, export.param("ex", "wait_for_leasetime_on_stop", "true")).findsNothing(); // RES-70 reports it
        RuleVerdict.of(rule, export.param("ex", "wait_for_leasetime_on_stop", "true").operation("ex", "stop", "0s", "timeout", "120s"))
                .findsNothing();
    }

    @Test
    void enoughTimeByOperations() {
        RuleVerdict
                .of(rule, database("db").operation("db", "start", "0s", "timeout", "2min").operation("db", "stop", "0s", "timeout", "120"))
                .findsNothing();
    }

    @Test
    void enoughTimeByDefault() {
        RuleVerdict.of(rule, database("db").cluster(each -> each.withOperationDefaults(List.of(timeout("120s"))))).findsNothing();
    }

    @Test
    void aDefaultMayBeForSomeOperationsAlone() {
        CibRule.Expression stop = new CibRule.OperationExpression(Optional.empty(), "stop", Optional.empty());
        RuleVerdict.of(rule, database("db").cluster(each -> each.withOperationDefaults(List.of(timeout("200s", stop)))))
                .finds(on("db").at("op").stating("start", "20s", "120s").omitting("stop")).everyFixRemoves();
    }

    @Test
    void nobodyKnowsWhatHangsOnTheDate() {
        CibRule.Expression later = new CibRule.DateExpression(Optional.empty(), "gt", Optional.of("2030-01-01"), Optional.empty(),
                Optional.empty(), Optional.empty());
        RuleVerdict.of(rule, database("db").cluster(each -> each.withOperationDefaults(List.of(timeout("200s", later))))).findsNothing();
    }

    @Test
    void theRemedyKeepsWhatElseAnOperationSays() {
        Designs designs = database("db").operation("db", "stop", "0s", "timeout", "30s", "on-fail", "block");
        var fixed = rule.check(designs.facts()).findFirst().orElseThrow().fixes().getFirst().edit().apply(designs.design());
        assertThat(fixed.topology().find(Designs.id("db"), org.quorate.model.Primitive.class).orElseThrow().operations())
                .anySatisfy(stop -> assertThat(stop.options()).isEqualTo(Map.of("timeout", "120s", "on-fail", "block")));
    }

    @Test
    void aChangeOfRolesTakesTimeToo() {
        RuleVerdict.of(rule,
                Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:mysql").clone("dbs", "db").meta("dbs", "promotable", "true")
                        .operation("db", "start", "0s", "timeout", "120s").operation("db", "stop", "0s", "timeout", "120s"))
                .finds(on("db").at("op").stating("promote", "demote", "20s", "120s").omitting("start", "stop")).everyFixRemoves();
    }

    @Test
    void aConnectionStopsAtOnce() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").withoutOperations("r1"))
                .finds(on("r1").at("op").stating("start", "20s", "60s").omitting("stop")).everyFixRemoves();
    }

    @Test
    void aUnitOfSystemdHasPacemakersAdvice() {
        Designs designs = Designs.cluster().nodes(2).resource("db", "systemd:mariadb");

        RuleVerdict.of(rule, designs).finds(on("db").at("op").stating("start", "stop", "20s", "100s")).everyFixRemoves();
    }

    @ParameterizedTest
    @CsvSource({"1800, 3600, INFO", "600, 3600,", "3600, 1800,"})
    void onlyAnAmpleStartTimeoutIsInfo(String start, String stop, Severity severity) {
        Designs hana = Designs.cluster().nodes(2).resource("db", "ocf:suse:SAPHana").operation("db", "start", "0", "timeout", start)
                .operation("db", "stop", "0", "timeout", stop);
        assertThat(RuleVerdict.of(rule, hana).first().severity()).isEqualTo(Optional.ofNullable(severity));
    }

    @Test
    void aCopyOfAStandardAgentGetsItsAdvice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vm", "ocf:site:VirtualDomain")).cites("ocf:heartbeat:VirtualDomain")
                .everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("own", "ocf:site:ledger")).findsNothing();
    }
}
