package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudZonesTest {

    private static final String ON_HOSTS = "src/test/resources/workloads/hana-scale-up.zones.yaml";

    /// Returns Azure's layout for SAP HANA: one VM in each of two zones.
    static String inZones() throws IOException {
        return Files.readString(Path.of(ON_HOSTS)).replace("quorate: 1", "quorate: 3").replace("  hosts:", "  virtualMachines:")
                .replace("place:", "zone:").replace("survive: 1", "survive: 1\n  failOver: 300\n  siteFailOver: true");
    }

    @Test
    void theVendorsLayoutHasNoErrorOrWarning() throws IOException {
        for (CheckAnswer answer : List.of(CheckAnswer.to(ON_HOSTS), CheckAnswer.typing(inZones()))) {
            assertThat(answer.errors()).isEmpty();
            assertThat(answer.warnings()).isEmpty();
        }
    }

    @Test
    void theRuleOnTwoSitesAgreesWithTheSimulation() throws IOException {
        for (String design : List.of(inZones().replace("two_node: 1", "auto_tie_breaker: 1"),
                inZones().replace("stonith:fence_azure_arm", "stonith:fence_azure_arm\n      wiring: {unit: hana1}"))) {
            assertThat(CheckAnswer.typing(design).rules()).contains("DOM-03");
            assertThat(SimulateAnswer.typing(design, "--fail", "zone1").promoted()).isEmpty();
        }
    }

    @Test
    void aFailoverFromAZoneNamesItsAssumption() throws IOException {
        for (SimulateAnswer answer : List.of(SimulateAnswer.to(ON_HOSTS, "--fail", "zone1"),
                SimulateAnswer.typing(inZones(), "--fail", "zone1"))) {
            assertThat(answer.promoted()).map(answer::node).containsExactly("hana2");
            assertThat(answer.assumed()).containsKey("azure-api");
            assertThat(answer.doubts()).isEmpty();
        }
    }

    @Test
    void aCrashedVmIsFencedWithoutThatAssumption() throws IOException {
        SimulateAnswer answer = SimulateAnswer.typing(inZones(), "--do", "crash:hana1");
        assertThat(answer.fenced()).containsExactly("hana1 by hana2 [fence-azure] gone");
        assertThat(answer.assumed()).doesNotContainKey("azure-api");
    }

    @Test
    void nothingIsPromotedWithoutConfirmedFencing() {
        SimulateAnswer answer = SimulateAnswer.to(ON_HOSTS, "--fail", "zone1,fence-azure");
        assertThat(answer.partitions()).containsExactly("[hana2] 1/1 quorate");
        assertThat(answer.promoted()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"fence_azure_arm, azure-api", "fence_aws, aws-api", "fence_gce, google-cloud-api"})
    void fencingWaitsForTheApi(String agent, String api) throws IOException {
        String design = inZones().replace("fence_azure_arm", agent).replace(":vm-", ":i-");
        SimulateAnswer blocked = SimulateAnswer.typing(design, "--fail", "zone1," + api);
        assertThat(blocked.unfenced()).containsExactly("hana1 [cloud-api-down]");
        assertThat(blocked.promoted()).isEmpty();
        SimulateAnswer restored = SimulateAnswer.typing(design, "--fail", "zone1," + api, "--then", "return:" + api);
        assertThat(restored.promoted()).map(restored::node).containsExactly("hana2");
    }

    @Test
    void theSweepAndTheReportFailTheApi() throws IOException {
        assertThat(Answer.typing(inZones(), "sweep", "-", "--format", "json").out()).contains("\"azure-api\"");
        assertThat(Answer.typing(inZones(), "export", "-", "--format", "report").out()).contains("Cloud API").doesNotContain("virsh");
    }

    @Test
    void computeNodesAreNotTakenForVms() {
        assertThat(CheckAnswer.to("src/test/resources/workloads/openstack-compute.crm").json().findValuesAsString("rule"))
                .doesNotContain("FEN-57");
    }
}
