package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.change.CorosyncValues;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.export.formats.Exporters;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.finding.Severity;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Components;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sizing.FailoverLoad;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.sizing.SizingText;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.template.Templates;

class DistributionsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    static Stream<Named<Design>> onSles15() {
        return Stream.concat(
                Templates.all().stream().map(each -> Named.of(each.name(), Distributions.applied(each.create(Map.of()), "sles-15"))),
                BundledBlueprintsTest.combinations()
                        .map(each -> Named.of(each.getName(), each.getPayload().create(Map.of("distribution", "sles-15")).design())));
    }

    private static Design create(String workload, String distribution) {
        return BundledBlueprintsTest.combination(workload, "bare-metal").create(Map.of("distribution", distribution)).design();
    }

    private static String conf(Design design) {
        return new CorosyncExporter().export(design, ExportOptions.DEFAULT).text();
    }

    private static Design with(Design design, Corosync corosync) {
        return design.withTopology(design.topology().withCluster(design.topology().cluster().withCorosync(corosync)));
    }

    @ParameterizedTest
    @CsvSource({"debian-13", "debian-unstable"})
    void newDesignsHaveNoDeprecatedSetting(String distribution) {
        Stream<Design> templates = Templates.all().stream().map(each -> Distributions.applied(each.create(Map.of()), distribution));
        Stream<Design> blueprints =
                BundledBlueprintsTest.combinations().map(each -> each.getPayload().create(Map.of("distribution", distribution)).design());

        assertThat(Stream.concat(templates, blueprints)).allSatisfy(
                design -> assertThat(CHECKER.check(design, Facts.of(design.topology()), "OPS-20"::equals).findings()).isEmpty());
    }

    /// Source: corosync 2.4.6 exec/totemconfig.c
    @ParameterizedTest
    @MethodSource("onSles15")
    void newDesignsSuitCorosync2(Design design) {
        String conf = conf(design);
        assertThat(conf).contains("transport: udpu", "crypto_cipher: aes256", "token: ").doesNotContain("knet", "link", "ring2_addr");
        assertThat(conf.contains("rrp_mode: passive")).isEqualTo(conf.contains("ring1_addr"));
        assertThat(CHECKER.check(design, Facts.of(design.topology()), id -> id.matches("NET-.*|QUO-.*|OPS-19")).findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @ParameterizedTest
    @CsvSource({"gfs2-kvm-guests, rhel-10, '[ERROR, WARNING]'", "gfs2-kvm-guests, rhel-9, []", "hana-scale-up, rhel-8, [WARNING]",
            "hana-scale-up, rhel-9.2, [WARNING]", "hana-scale-up, rhel-9.4, []", "hana-scale-out, rhel-8, []",
            "lustre-remotes, rhel-8, []"})
    void anUnsupportedCombinationIsCreatedAndReported(String workload, String distribution, String severities) {
        Design design = create(workload, distribution);
        assertThat(CHECKER.check(design, Facts.of(design.topology()), "OPS-19"::equals).findings().stream()
                .map(finding -> finding.severity().name()).distinct().sorted().toList()).hasToString(severities);
    }

    @Test
    void theLogFileFollowsTheDistribution() {
        Design design = create("postgresql-paf", "rhel-9");
        assertThat(conf(design)).contains("logfile: /var/log/cluster/corosync.log");
        assertThat(conf(Versioned.on(design, "Debian 12"))).contains("logfile: /var/log/corosync/corosync.log");
        assertThat(conf(Versioned.on(design, "Debian 12", "RHEL 9"))).contains("to_syslog: yes").doesNotContain("logfile");
    }

    @Test
    void exportsKeepWhatTheDesignStates() throws Exception {
        Design debian = create("postgresql-paf", "debian-12");
        Design stated = with(debian, Components.with(debian.topology().cluster().corosync(), "logging", PcsDefaults.LOGGING));
        Design imported = Importer.read(List.of(new NamedText("corosync.conf", conf(debian))), false).design();
        assertThat(conf(Versioned.on(stated, "SLES 15"))).isEqualTo(conf(debian));
        assertThat(conf(Versioned.on(imported, "SLES 15"))).isEqualTo(conf(debian));
    }

    @Test
    void corosync2GetsUdpuAndRingNumbersByDefault() {
        Design design = with(create("nfs-drbd", "sles-15"), Corosync.DEFAULT.withLinks(List.of(
                new Corosync.Link(0, Optional.empty(), Map.of()), new Corosync.Link(1, Optional.empty(), Map.of("mcastport", "5409")))));
        assertThat(Links.of(Facts.of(design.topology())).transport()).isEqualTo("udpu");
        assertThat(conf(design)).contains("transport: udpu", "ringnumber: 1").doesNotContain("linknumber");
        assertThat(CorosyncValues.of(conf(design))).containsEntry("totem interface 1 mcastport", "5409");
    }

    @Test
    void theRoleSetsUpCorosync2ButPcsDoesNot() {
        Design design = create("hana-scale-up", "sles-15");
        ExportResult script = new PcsExporter().export(design, ExportOptions.DEFAULT.withStyle("plain"));
        assertThat(script.text()).doesNotContain("transport udpu");
        assertThat(script.leftOut()).anyMatch(left -> left.message().contains("Corosync 2"));
        assertThat(Exporters.named("ansible").orElseThrow().export(design, ExportOptions.DEFAULT).text())
                .containsPattern("name: .?rrp_mode");
    }

    @ParameterizedTest
    @CsvSource({"rhel-9, true", "rhel-10.0, true", "rhel-10.1, false"})
    void aLargeCibIsComparedWithTheIpcBuffer(String distribution, boolean isLimited) {
        Facts facts = Facts.of(create("lustre-remotes", distribution).topology());
        SizingText text = new SizingText(Sizing.of(facts), FailoverLoad.of(facts, WhatIf.of(facts)));
        assertThat(text.sentences().stream().anyMatch(line -> line.contains("PCMK_ipc_buffer"))).isEqualTo(isLimited);
    }
}
