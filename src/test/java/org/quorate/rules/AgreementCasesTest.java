package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Designs for which a rule must say what the simulation shows.
class AgreementCasesTest {

    private static final Path CASES = Path.of("src/test/resources/cases/agreement");

    private static Design read(String name) throws IOException, UnusableFileException {
        Path file = CASES.resolve(name);
        return name.endsWith(".yaml") ? DesignFile.read(file).design()
                : Importer.read(List.of(new NamedText(name, Files.readString(file))), true).design();
    }

    private static List<Finding> findings(String rule, Design design) {
        return new Checker(RuleCatalogue.standard()).check(design, Facts.of(design.topology()), rule::equals).findings();
    }

    @Test
    void aWitnessNeedsNoCapacity() throws IOException, UnusableFileException {
        Design design = read("witness-capacity.crm");

        assertThat(findings("CAP-03", design)).isEmpty();
        assertThat(findings("CAP-06", design)).isEmpty();
    }

    @Test
    void equalScoresCauseNoFailback() throws IOException, UnusableFileException {
        assertThat(findings("RES-42", read("equal-preference.crm"))).isEmpty();
    }

    @Test
    void onlyTheCapacityThatIsMeasuredAsZeroIsMissing() throws IOException, UnusableFileException {
        Design design = read("measured-capacity.crm");
        List<Finding> findings = findings("CAP-06", design);

        assertThat(findings).isNotEmpty()
                .allSatisfy(finding -> assertThat(finding.message()).contains("hv_memory").doesNotContain("cpu", "host_memory"));
        Design fixed = findings.getFirst().fixes().getFirst().edit().apply(design);
        Primitive vm = fixed.topology().named(Primitive.class, "vm-books").orElseThrow();
        assertThat(vm.parameter("autoset_utilization_hv_memory")).contains("false");
        assertThat(vm.parameter("autoset_utilization_cpu")).isEmpty();
        assertThat(findings("CAP-06", fixed)).isEmpty();
    }

    @Test
    void twoCablesToTwoSwitchesFormABond() throws IOException, UnusableFileException {
        assertThat(findings("NET-05", read("after-plan.yaml"))).isEmpty();
    }

    @Test
    void guestAddressesOfAFormerSubnetAreOneFinding() throws IOException, UnusableFileException {
        assertThat(findings("NET-16", read("old-guest-addresses.yaml"))).singleElement().satisfies(finding -> {
            assertThat(finding.subjects()).hasSize(11);
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.has(Trait.ADDRESSES)).isTrue();
        });
    }

    @Test
    void aNetworkWithoutASubnetMayContainAnyAddress() throws IOException, UnusableFileException {
        Design design = Designs.from(read("old-guest-addresses.yaml").topology()).network("guests", Network.Purpose.SERVICE).design();

        assertThat(findings("NET-16", design)).isEmpty();
    }

    /// crm_simulate 2.1.5 starts the group on node2 while node1 is offline.
    @Test
    void exclusiveDiscoveryOfAMemberDoesNotConfineItsGroup() {
        Design design = Designs.cluster().nodes(2).resource("ip").resource("web").group("site", "ip", "web").confine("ip", "node1")
                .location("ip", "node2", "50").design();

        assertThat(findings("RES-15", design)).isEmpty();
        assertThat(findings("RES-28", design)).isEmpty();
    }

    @Test
    void aManagedVmIsProbedOnRemoteNodes() {
        Facts facts = Designs.cluster().nodes(2).remote("edge").fenceEach().opaque("vm").facts();

        assertThat(facts.probes().everywhere()).extracting(Resource::name).containsExactly("vm");
        assertThat(facts.probes().count()).isEqualTo(5);
    }

    @Test
    void aMoveToABannedNodeMovesNothing() {
        Designs designs = Designs.cluster().nodes(3).resource("ip").location("ip", "node1", "INFINITY")
                .change(LocationConstraint.class, "loc-ip-node1", each -> Components.with(each, "name", "cli-prefer-ip"));
        assertThat(findings("OPS-03", designs.design()).getFirst().because()).hasSize(1);

        designs.resource("db").colocation("ip", "db", "INFINITY").location("db", "node1", "-INFINITY");
        assertThat(findings("OPS-03", designs.design()).getFirst().because()).isEmpty();
    }

    @Test
    void aVmThatCanRunInAGuestDoesNotStayStopped() {
        Design design = Designs.cluster().hosts(2).fenceEach().guest("outer", "guest").opaque("vm").location("vm", "node2", "-INFINITY")
                .design();

        assertThat(ConfirmationLaw.of("nested", design)).satisfies(result -> {
            assertThat(result.confirmed()).contains("DOM-07");
            assertThat(result.violations()).isEmpty();
        });
    }
}
