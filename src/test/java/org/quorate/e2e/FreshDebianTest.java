package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Deploys a design on freshly installed hosts, changes it, and loses two nodes. `.ci/deploy` selects the Debian release.
@Tag("realcluster")
@Tag("full")
class FreshDebianTest {

    private static final Path INPUTS = Path.of("src/test/resources/live");
    private static final String DOMAIN = ".mill.example";
    private static final Map<String, String> SECRETS =
            Map.of("SECRET_BMC", "first-example", "SECRET_PDU", "second-example", "HACLUSTER_PASSWORD", "hacluster");
    private static final List<String> SERVICES = List.of("address", "saw", "plane", "kiln", "lathe", "vm-fir1");

    @TempDir
    private Path folder;

    private RealCluster cluster;

    @Test
    void deploysChangesAndRecoversAsPredicted() throws IOException {
        try (RealCluster started = RealCluster.up(folder, Files.readString(INPUTS.resolve("mill.json")))) {
            cluster = started;
            String design = designForTheHosts();
            deploy(design);
            assertNoDrift(design);
            awaitPrediction(SimulateAnswer.to(design));

            String changed = changed(design);
            change(design, changed);
            assertNoDrift(changed);
            awaitPrediction(SimulateAnswer.to(changed));

            lose("oak2", SimulateAnswer.to(changed, "--do", "fail:oak2"));
            lose("elm1", SimulateAnswer.to(changed, "--do", "fail:oak2", "--then", "fail:elm1"));
            assertThat(fencedHosts()).containsExactly("oak2", "elm1");
            assertThat(cluster.events()).noneMatch(event -> event.contains("DOUBLE-START"));
        }
    }

    /// The fix replaces the options that the release has deprecated.
    private String designForTheHosts() throws IOException {
        String release = shell(". /etc/os-release; echo ${VERSION_ID:-unstable}").strip();
        String text = Files.readString(INPUTS.resolve("mill.yaml")).replace("PLATFORM", "Debian " + release);
        String design = Files.writeString(folder.resolve("mill.yaml"), text).toString();
        quorate("fix", design, "OPS-20");
        quorate("check", design);
        return design;
    }

    /// Changes corosync.conf, a property and a parameter, and replaces a running resource.
    private String changed(String design) throws IOException {
        String text = Files.readString(Path.of(design)).replace("token: 10000", "token: 12000").replace("timeout: 90s", "timeout: 120s")
                .replace("10.61.0.80", "10.61.0.81").replace("saw", "plane");
        return Files.writeString(folder.resolve("changed.yaml"), text).toString();
    }

    private void deploy(String design) {
        cluster.write("oak1", "/root/deploy.sh", quorate("export", design, "--format", "pcs"));

        assertThat(shell("bash deploy.sh --check")).contains("All checks passed");
        assertThat(shell("bash deploy.sh")).contains("Everything runs.");
        assertThat(shell("bash deploy.sh")).contains("Nothing to do");
    }

    private void change(String before, String after) {
        cluster.write("oak1", "/root/change.sh", Answer.to("diff", before, after, "--format", "pcs").out());

        shell("bash change.sh corosync; bash change.sh build; bash change.sh push");
    }

    private void assertNoDrift(String design) throws IOException {
        Path live = Files.createTempDirectory(folder, "live");
        Files.writeString(live.resolve("cib.xml"), shell("cibadmin --query"));
        Files.writeString(live.resolve("corosync.conf"), shell("cat /etc/corosync/corosync.conf"));
        assertThat(quorate("diff", design, live.toString())).startsWith("No configuration differences");

        cluster.write("oak1", "/root/plan.sh", quorate("export", design, "--format", "pcs", "--build", "cib"));
        assertThat(shell("bash plan.sh --plan; pcs status")).contains("Nothing to do");
    }

    private void lose(String host, SimulateAnswer prediction) {
        assertThat(prediction.fenced()).anyMatch(fencing -> fencing.startsWith(host + DOMAIN + " by "));

        cluster.kill(host);

        awaitPrediction(prediction);
    }

    private void awaitPrediction(SimulateAnswer prediction) {
        Map<String, String> predicted = new HashMap<>();
        for (String service : SERVICES) {
            if (prediction.json().required("placement").has(service)) {
                predicted.put(service, prediction.node(service));
            }
        }
        assertThat(predicted).hasSize(SERVICES.size() - 1).doesNotContainValue("-");
        cluster.until("the services run as predicted: " + predicted, this::runningServices, predicted::equals);
    }

    private Map<String, String> runningServices() {
        Map<String, String> running = ClusterStatus.running(cluster.run("oak1", Map.of(), "crm_mon", "-1", "--output-as=xml").output());
        running.keySet().retainAll(SERVICES);
        return running;
    }

    private List<String> fencedHosts() throws IOException {
        List<String> hosts = new ArrayList<>();
        for (String line : cluster.events()) {
            JsonNode event = new ObjectMapper().readTree(line);
            if (event.path("by").asString().contains("fence_ipmilan")) {
                hosts.add(event.required("host").asString());
            }
        }
        return hosts;
    }

    private String shell(String commands) {
        Outcome outcome = cluster.run("oak1", SECRETS, "sh", "-ec", "cd /root; " + commands);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.said()).doesNotContainIgnoringCase("deprecat", "legacy name", "Traceback", "this script is for pcs");
        return outcome.output();
    }

    private static String quorate(String... arguments) {
        Answer answer = Answer.to(arguments);
        assertThat(answer.code()).as(answer.out() + answer.err()).isZero();
        return answer.out();
    }
}
