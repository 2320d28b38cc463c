package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;
import tools.jackson.databind.ObjectMapper;

/// The status of a cluster's files describes the cluster before the change.
class ChangesFromStatusTest {

    private static final Path CASES = Path.of("src/test/resources/diff/status");
    private static final Path THREE_NODES = CASES.resolve("three-nodes");
    private static final Path WITH_GUEST = CASES.resolve("guest-in-maintenance");

    @TempDir
    private Path folder;

    private static String design(String name) throws IOException {
        return Files.readString(CASES.resolve(name + ".yaml"));
    }

    private static Answer diff(Path files, String design, String format) {
        return Answer.typing(design, "diff", files.toString(), "-", "--format", format);
    }

    private static List<String> worseFailures(Path files, String design) {
        return new ObjectMapper().readTree(diff(files, design, "json").out()).get("consequences").valueStream()
                .filter(each -> !each.get("severity").asString().equals("gain")).map(each -> each.get("topic").asString())
                .filter(topic -> topic.startsWith("If ")).toList();
    }

    private Path edited(Path files, String pattern, String replacement) throws IOException {
        Files.copy(files.resolve("corosync.conf"), folder.resolve("corosync.conf"));
        Files.writeString(folder.resolve("cib.xml"), Files.readString(files.resolve("cib.xml")).replaceAll(pattern, replacement));
        return folder;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void aNodeThatReplacesAnotherHasJoined(int id) throws IOException {
        assertThat(worseFailures(THREE_NODES, design("n4-for-n3").replace("nodeId: 4", "nodeId: " + id))).isEmpty();
    }

    @Test
    void soHasAnAddedNode() throws IOException {
        String four = design("n4-for-n3").replace("    - {name: n4}", "    - {name: n3}\n    - {name: n4}")
                .replace("    - {node: n4", "    - {node: n3, nodeId: 3, addresses: [10.77.0.13]}\n    - {node: n4");

        assertThat(worseFailures(THREE_NODES, four)).noneMatch(topic -> topic.equals("If qdevice fails"));
    }

    @Test
    void aRealLossIsStillFoundFromTheStatus() throws IOException {
        Answer answer = diff(THREE_NODES, design("n4-for-n3").replaceFirst("  quorumDevices: .*\n", ""), "text");

        assertThat(answer.out()).contains("If host:n1 + host:n2 fail");
        assertThat(answer.err()).contains("begin with the imported status");
    }

    @Test
    void aRenameThatCausesAFindingIsAlsoJudgedAfterAFreshStart() throws IOException {
        String same = design("n4-for-n3").replace("n4", "n3").replace("nodeId: 4", "nodeId: 3").replace("10.77.0.14", "10.77.0.13");

        Answer answer = diff(THREE_NODES, same.replace("primitive: db", "primitive: n1"), "text");

        assertThat(answer.out()).contains("resource n1");
        assertThat(answer.err()).doesNotContain("begin with the imported status");
    }

    @Test
    void theMaintenanceOfAGuestNodeEndsBeforeItsHostLeaves() throws IOException {
        assertThat(steps(WITH_GUEST)).containsSubsequence("1. End the maintenance of g1", "pcs node unmaintenance g1", "corosync")
                .doesNotContain("g1: maintenance=on");
    }

    @Test
    void withoutAStatusThatDependsOnThePlaceOfItsVm() throws IOException {
        assertThat(steps(edited(WITH_GUEST, "(?s)<status>.*</status>", "<status/>")))
                .containsSubsequence("1. If pcs status shows vm-g1 on n1", "pcs node unmaintenance g1", "corosync");
    }

    @Test
    void itIsKeptIfAnotherNodeLeaves() throws IOException {
        String withoutN3 = design("without-n1").replace("n2..n3", "n1..n2");

        assertThat(diff(WITH_GUEST, withoutN3, "text").out()).doesNotContain("End the maintenance").contains("g1: maintenance=on");
    }

    private static String steps(Path files) throws IOException {
        return diff(files, design("without-n1"), "text").out().replaceAll("\\s+", " ");
    }
}
