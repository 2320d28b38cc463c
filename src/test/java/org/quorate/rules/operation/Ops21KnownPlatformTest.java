package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.compose.RemotePlatforms;
import org.quorate.export.ExportOptions;
import org.quorate.export.formats.Exporters;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Ops21KnownPlatformTest {

    private final Ops21KnownPlatform rule = new Ops21KnownPlatform();

    private static Design running(String platform) {
        return Versioned.on(Designs.cluster().nodes(2).design(), platform);
    }

    @Test
    void theFindingNamesTheAssumedVersions() {
        RuleVerdict.of(rule, running("Fedora 44"))
                .finds(on("node1", "node2").at("platform").ofCase("version-assumed").stating("Fedora 44", "2.1", "0.11"));
    }

    @Test
    void theVersionOfARemoteNodeIsUnknown() {
        Design design = Designs.cluster().nodes(2).remote("far").design();

        RuleVerdict.of(rule, RemotePlatforms.set("far", Optional.of("Fedora 44")).apply(design))
                .finds(on("entry.far").at("platform").ofCase("remote").as(Severity.INFO));
        RuleVerdict.of(rule, RemotePlatforms.set("far", Optional.of("Fedora 44, Pacemaker 3.0.1")).apply(design)).findsNothing();
    }

    @Test
    void aStatedVersionLowersTheSeverity() {
        RuleVerdict.of(rule, Versioned.to("3.0.1", running("Fedora 44")))
                .finds(on("node1", "node2").at("platform").ofCase("version-stated").as(Severity.INFO).stating("3.0.1", "0.12"));
    }

    @Test
    void aLaterMinorReleaseCountsAsTheLastKnownOne() {
        RuleVerdict.of(rule, running("RHEL 8.12"))
                .finds(on("node1", "node2").at("platform").ofCase("version-assumed").as(Severity.INFO).stating("RHEL 8.10", "2.1.7"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ubuntu 26.04.1 LTS", "CentOS Stream 10", "Debian 12.5", "x86_64, RHEL 9", "SLES 15 SP6", "Debian unstable"})
    void aListedReleaseIsKnown(String platform) {
        RuleVerdict.of(rule, running(platform)).findsNothing();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs", "cib", "crmsh", "ansible"})
    void exportsWarnUnlessTheyHaveATarget(String format) {
        Design design = running("Fedora 44");

        assertThat(Exporters.named(format).orElseThrow().export(design, ExportOptions.DEFAULT).warnings())
                .anyMatch(warning -> warning.contains("Fedora 44"));
        assertThat(Exporters.named(format).orElseThrow().export(design, ExportOptions.DEFAULT.withTarget("3.0.1")).warnings())
                .noneMatch(warning -> warning.contains("Fedora 44"));
    }
}
