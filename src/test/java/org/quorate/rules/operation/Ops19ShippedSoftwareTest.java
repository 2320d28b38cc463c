package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.Remedy;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

class Ops19ShippedSoftwareTest {

    private final Ops19ShippedSoftware rule = new Ops19ShippedSoftware();

    private RuleVerdict verdict(Designs designs, String... platforms) {
        return RuleVerdict.of(rule, Versioned.on(designs.design(), platforms));
    }

    private static Designs using(String agent) {
        return Designs.cluster().nodes(2).resource("app", agent);
    }

    private static Design knet() throws Exception {
        return DesignFile.read(Path.of("src/test/resources/version-cases/sles15-knet.yaml")).design();
    }

    @Test
    void sles15HasNoKnet() throws Exception {
        RuleVerdict.of(rule, knet()).finds(on().ofCase("transport").at("transport").as(Severity.ERROR)).everyFixRemoves();
        RuleVerdict.of(rule, Versioned.on(knet(), "SLES 16")).findsNothing();
        RuleVerdict.of(rule, Versioned.to("3.0.0", knet())).findsNothing();
    }

    @Test
    void oneNodeWithoutTheProgramIsAnError() {
        Designs gfs2 = using("ocf:heartbeat:Filesystem").param("app", "fstype", "gfs2");
        verdict(gfs2, "RHEL 9", "RHEL 10").finds(on("app").ofCase("program").as(Severity.ERROR));
        verdict(gfs2, "RHEL 10.0", "RHEL 10.1").finds(on("app").ofCase("program").as(Severity.ERROR));
        verdict(gfs2, "RHEL 9").findsNothing();
        verdict(using("ocf:heartbeat:Filesystem").param("app", "fstype", "xfs"), "RHEL 10").findsNothing();
    }

    @Test
    void unconfirmedDataGivesNoError() {
        verdict(using("ocf:pacemaker:controld"), "RHEL 10").finds(on("app").ofCase("program").as(Severity.WARNING)).hasReasons(1);
    }

    @Test
    void resourcesWithOneMissingAgentShareAWarning() {
        Design design = Versioned.on(using("ocf:heartbeat:ZFS").resource("more", "ocf:heartbeat:ZFS").design(), "RHEL 8");
        assertThat(new Checker(RuleCatalogue.standard()).check(design, Facts.of(design.topology()), "OPS-19"::equals).findings())
                .extracting(Finding::severity).containsExactly(Severity.WARNING);
    }

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:IPaddr, agent, WARNING", "ocf:heartbeat:dovecot, agent, WARNING", "ocf:suse:SAPHana, agent, WARNING",
            "stonith:external/sbd, agent, WARNING", "stonith:fence_rhevm, agent, WARNING", "lsb:ledger, class, WARNING",
            "service:ledger, class, WARNING", "ocf:heartbeat:LVM, deprecated, INFO", "ocf:heartbeat:Raid1, deprecated, INFO"})
    void sles16DropsAgentsOfSles15(String agent, String kind, Severity severity) {
        verdict(using(agent), "SLES 16").finds(on("app").ofCase(kind).as(severity));
        verdict(using(agent), "SLES 15").findsNothing();
    }

    @Test
    void sles16HasGfs2InsteadOfOcfs2() {
        verdict(using("ocf:heartbeat:Filesystem").param("app", "fstype", "ocfs2"), "SLES 16")
                .finds(on("app").ofCase("program").as(Severity.ERROR)).hasReasons(1);
        verdict(using("ocf:heartbeat:Filesystem").param("app", "fstype", "gfs2"), "SLES 16").findsNothing();
    }

    @Test
    void unknownIsNotMissing() {
        verdict(using("ocf:heartbeat:ours"), "RHEL 8").findsNothing();
        verdict(using("ocf:heartbeat:ZFS"), "Gentoo").findsNothing();
    }

    @Test
    void anImportedClusterMayHaveTheAgent() throws Exception {
        String cib = new CibExporter().export(using("ocf:heartbeat:ZFS").design(), ExportOptions.DEFAULT).text();
        Design deployed = Remedy.setProperty("dc-version", "2.1.7-5.2.el8_10")
                .apply(Importer.read(List.of(new NamedText("cib.xml", cib)), false).design());
        RuleVerdict.of(rule, Versioned.on(deployed, "RHEL 8")).finds(on("resource.app").ofCase("agent").as(Severity.INFO));
    }
}
