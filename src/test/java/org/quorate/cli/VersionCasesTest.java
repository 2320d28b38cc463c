package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.CommandsTest.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.formats.Exporters;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Distribution;
import org.quorate.rules.Checker;
import org.quorate.rules.Fixes;
import org.quorate.rules.Remedy;
import org.quorate.rules.catalogue.RuleCatalogue;

class VersionCasesTest {

    private static String file(String name) {
        return "src/test/resources/version-cases/" + name + ".yaml";
    }

    private static Design design(String name) throws Exception {
        return DesignFile.read(Path.of(file(name))).design();
    }

    private static List<Finding> findings(Design design, String... rules) {
        return new Checker(RuleCatalogue.standard()).check(design, Facts.of(design.topology()), Set.of(rules)::contains).findings();
    }

    @Test
    void anOldVersionGetsNoDelayPerNode() throws Exception {
        Design design = design("version-delay");
        Design fixed = findings(design, "FEN-28").getFirst().fixes().getFirst().edit().apply(design);
        assertThat(fixed.topology().fenceDevices()).allMatch(device -> device.parameter("pcmk_delay_max").isPresent());

        Design perNode = findings(Versioned.to("2.1.2", design), "FEN-28").getFirst().fixes().getFirst().edit().apply(design);
        assertThat(FenceDelays.of(Facts.of(perNode.topology())).isRace()).isTrue();
        for (String format : List.of("pcs", "cib", "crmsh", "ansible")) {
            ExportResult result = Exporters.named(format).orElseThrow().export(perNode, ExportOptions.DEFAULT.withStyle("plain"));
            assertThat(result.text().lines().filter(line -> !line.startsWith("#"))).noneMatch(line -> line.contains("node1:10s"));
            assertThat(result.leftOut()).filteredOn(left -> left.message().contains("pcmk_delay_base")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"2.1.1, ERROR", "2.1.2, WARNING", "3.0.1, WARNING", "3.0, WARNING", "3.0.2, ERROR"})
    void onlySomeVersionsReadEscapesInTheHostMap(String version, Severity severity) {
        Design design = Versioned.to(version, Designs.cluster().nodes(2).fence("vcenter", "fence_vmware_rest", "node1", "node2")
                .param("vcenter", "ip", "192.0.2.9").param("vcenter", "pcmk_host_map", "node1:Shop\\ 1;node2:shop2").design());
        Facts facts = Facts.of(design.topology());

        assertThat(findings(design, "FEN-12")).extracting(Finding::severity).containsExactly(severity);
        assertThat(facts.nodes().clusterNodes()).map(FenceAvailability.of(facts)::canFence).containsExactly(severity != Severity.ERROR,
                true);
        assertThat(Exporters.named("hosts").orElseThrow().export(design, ExportOptions.DEFAULT).text().contains("Shop 1"))
                .as("the host script queries the VM").isEqualTo(severity != Severity.ERROR);
    }

    @Test
    void sles15HasCorosync2() throws Exception {
        assertThat(findings(design("sles15-udpu"), "NET-11", "NET-12")).isEmpty();
    }

    /// An error must also follow from an earlier, confirmed release of the family, or hold without a distribution.
    @Test
    void noErrorDependsOnAnUnconfirmedVersion() throws Exception {
        Design delayed = Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").param("f", "pcmk_delay_base", "node1:5s").design();
        for (Design design : List.of(design("removed-in-rhel10"), design("too-new-for-rhel92"), delayed)) {
            Map<String, String> confirmed = new HashMap<>();
            for (Distribution release : Distribution.all()) {
                String family = release.id().substring(0, release.id().indexOf('-'));
                if (release.unconfirmed().contains(Distribution.Detail.PACEMAKER)) {
                    assertThat(errors(design, release.title())).isSubsetOf(errors(design, confirmed.getOrDefault(family, "other")));
                } else {
                    confirmed.put(family, release.title());
                }
            }
        }
    }

    private static List<String> errors(Design design, String platform) {
        return new Checker(RuleCatalogue.standard()).check(Versioned.on(design, platform)).findings().stream()
                .filter(finding -> finding.severity() == Severity.ERROR).map(Finding::rule).toList();
    }

    @Test
    void rhel10LacksRemovedFeatures() throws Exception {
        assertThat(findings(design("removed-in-rhel10"), "OPS-02", "OPS-18")).hasSize(4);
        assertThat(run("export", file("removed-in-rhel10"), "--format", "pcs", "--style", "plain").out())
                .contains("pcs 0.12", "property set stonith-action=off\n").doesNotContain("nagios:", "upstart:");
    }

    @Test
    void rhel92LacksLaterOptions() throws Exception {
        assertThat(findings(design("too-new-for-rhel92"), "OPS-02")).hasSize(2);
        assertThat(run("export", file("too-new-for-rhel92"), "--format", "cib").out()).contains("suicide").doesNotContain("node-pending");
    }

    @ParameterizedTest
    @CsvSource({"3.0.2, false", "3.0.1, true"})
    void theNewNameWinsWhereItIsKnown(String version, boolean isEnabled) throws Exception {
        Design design = Versioned.to(version, design("both-names"));
        assertThat(Facts.of(design.topology()).fencing().isEnabled()).isEqualTo(isEnabled);
        assertThat(findings(design, "OPS-02")).hasSize(1);
        assertThat(new CibExporter().export(design, ExportOptions.DEFAULT).text()).containsOnlyOnce("name=\"stonith-enabled");
        Design fixed = Fixes.apply(design, List.of("FEN-01", "OPS-02")).design();
        assertThat(fixed.topology().cluster().property("stonith-enabled")).contains("true");
    }

    @Test
    void theTimeoutCountsUnderItsNewName() throws Exception {
        assertThat(findings(design("timeout-new-name"), "FEN-55")).hasSize(3);
    }

    @Test
    void aDeployedCibIsNotConverted() throws Exception {
        Design design = Designs.cluster().nodes(3).property("fencing-enabled", "false").design();
        String cib = new CibExporter().export(design, ExportOptions.DEFAULT).text();
        Design deployed = Remedy.setProperty("dc-version", "2.1.5-a3f44794f94")
                .apply(Importer.read(List.of(new NamedText("cib.xml", cib)), false).design());
        for (Design each : List.of(deployed, Versioned.to("2.1", deployed))) {
            assertThat(Facts.of(each.topology()).fencing().isEnabled()).isTrue();
            assertThat(new CibExporter().export(each, ExportOptions.DEFAULT).text()).doesNotContain("stonith-enabled");
        }
        assertThat(Facts.of(Versioned.to("2.1.5", design).topology()).fencing().isEnabled()).as("the export converts it").isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2.1.7-5.el8_10-0f7f88312, 0.10", "2.1.7-5.el9_4-0f7f88312, 0.11", "2.0.5-ba59be7122, 0.10", "3.0.0-3.0.0, 0.12"})
    void pcsFollowsTheRunningVersion(String running, String pcs) {
        assertThat(Designs.cluster().nodes(2).property("dc-version", running).facts().software().pcs()).isEqualTo(pcs);
    }
}
