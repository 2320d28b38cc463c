package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Res35ReportsMoveNothingTest {

    private final Res35ReportsMoveNothing rule = new Res35ReportsMoveNothing();

    private static Designs services(String reporter) {
        return Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql").resource("report", reporter);
    }

    /// crm_simulate: after a failed start of report on the first node, both run on the second
    @Test
    void lastInAGroup() {
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").group("g", "db", "report"))
                .finds(on("report", "g").ofCase("critical").stating("db")).about("report", "g").everyFixRemoves();
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").group("g", "db", "report").meta("report", "critical", "false"))
                .findsNothing();
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").group("g", "db", "report").meta("g", "critical", "false")).findsNothing();
    }

    @Test
    void aServiceWithoutAnotherNodeStays() {
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").group("g", "db", "report").confine("g", "node1")).findsNothing();
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").colocation("report", "db", "INFINITY").confine("db", "node1")).findsNothing();
    }

    @Test
    void beforeAServiceInAGroup() {
        RuleVerdict.of(rule, services("systemd:postgres_exporter").group("g", "report", "db").meta("report", "critical", "false"))
                .finds(on("report", "g").ofCase("required").stating("db")).everyFixRemoves();
    }

    @Test
    void colocated() {
        RuleVerdict.of(rule, services("systemd:prometheus-mysqld-exporter").colocation("report", "db", "INFINITY"))
                .finds(on("report", "col-report-db").ofCase("critical").stating("db")).about("report", "col-report-db")
                .everyFixRemoves();
        RuleVerdict.of(rule, services("systemd:telegraf.service").colocation("db", "report", "INFINITY"))
                .finds(on("report", "col-db-report").ofCase("required").stating("db")).everyFixRemoves();
        RuleVerdict.of(rule, services("systemd:telegraf").colocation("report", "db", "100")).findsNothing();
    }

    /// crm_simulate 2.1.5: after a failed start of the exporter the other instance is promoted, and none is with `critical=false`
    @Test
    void besideThePromotedInstance() {
        Designs designs =
                Designs.cluster().nodes(2).resource("hana", "ocf:suse:SAPHana").clone("msl", "hana").meta("msl", "promotable", "true")
                        .resource("metrics", "systemd:prometheus-hanadb_exporter@ETU_HDB00").colocation("metrics", "msl", "INFINITY");
        RuleVerdict.of(rule, designs).findsNothing();
        RuleVerdict
                .of(rule, designs.change(ColocationConstraint.class, "col-metrics-msl", each -> each.withWithRole(Optional.of("Master"))))
                .finds(on("metrics", "col-metrics-msl").ofCase("critical").stating("msl")).everyFixRemoves();
        RuleVerdict.of(rule, designs.meta("metrics", "critical", "false")).findsNothing();
    }

    @Test
    void aServiceThatWaitsForIt() {
        RuleVerdict.of(rule, services("systemd:filebeat").order("report", "db"))
                .finds(on("report", "ord-report-db").ofCase("required").stating("db")).everyFixRemoves();
        RuleVerdict.of(rule, services("systemd:filebeat").order("db", "report")).findsNothing();
    }

    @Test
    void agentsThatRunAnyProgram() {
        RuleVerdict.of(rule, services("ocf:heartbeat:anything").param("report", "binfile", "/usr/local/bin/node_exporter")
                .group("g", "db", "report")).finds(on("report", "g").ofCase("critical").stating("db"));
        RuleVerdict.of(rule, services("ocf:heartbeat:podman").param("report", "image", "quay.io/prometheus/node-exporter:v1.8")
                .group("g", "db", "report")).finds(on("report", "g").ofCase("critical").stating("db"));
        RuleVerdict.of(rule, services("ocf:heartbeat:podman").param("report", "image", "registry:5000/shop").group("g", "db", "report"))
                .findsNothing();
    }

    @Test
    void nothingElseOrSomethingElse() {
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo")).findsNothing();
        RuleVerdict.of(rule, services("ocf:heartbeat:apache").group("g", "db", "report")).findsNothing();
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").group("g", "report")).findsNothing();
    }

    /// Pacemaker 2.0 does not know the attribute
    @Test
    void noRemedyForOldReleases() {
        Design old = Versioned.to("2.0", services("ocf:heartbeat:MailTo").group("g", "db", "report").design());
        assertThat(rule.check(Facts.of(old.topology())))
                .singleElement().satisfies(problem -> assertThat(problem.fixes()).isEmpty());
        RuleVerdict.of(rule, services("ocf:heartbeat:MailTo").group("g", "db", "report").property("dc-version", "1.1.23-1.el7"))
                .finds(on("report", "g").ofCase("critical").stating("db")).offersNothing();
    }
}
