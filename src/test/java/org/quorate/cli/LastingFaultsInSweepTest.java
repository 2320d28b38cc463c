package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// `sweep` tries a resource that cannot start again, and one that cannot stop.
class LastingFaultsInSweepTest {

    private static final String CASE = "src/test/resources/cases/reports/dependent-moves-database.sh";

    private static JsonNode sweep(String moreCommands) throws IOException {
        return JsonAnswers.parse(JsonAnswers.run(Files.readString(Path.of(CASE)) + moreCommands + "\n", List.of("sweep", "-")));
    }

    /// Returns some fields of each fault, and then the services that stay down and those that are interrupted.
    private static List<String> faults(JsonNode sweep, String list, String... fields) {
        return sweep.path("lastingFaults").path(list).valueStream().map(fault -> {
            StringBuilder line = new StringBuilder();
            List.of(fields).forEach(field -> line.append(fault.path(field)).append(' '));
            return (line + "" + fault.path("stopped") + " " + fault.path("interrupted")).replace("\"", "");
        }).toList();
    }

    @Test
    void aDependentThatCannotStartMovesTheDatabase() throws IOException {
        JsonNode sweep = sweep("");

        assertThat(faults(sweep, "starts", "resource"))
                .containsExactly("db-disk [dashboard] []", "db [dashboard] []", "dashboard [] [orders]");
        assertThat(sweep.path("failures").toString()).doesNotContain("-fails");
    }

    @Test
    void aBundleWithoutAPrimitiveHasTheFaultsOfItsContainer() throws IOException {
        JsonNode sweep = sweep("""
                pcs resource bundle create wiki container podman image=wiki replicas=1
                pcs resource create proxy ocf:heartbeat:Dummy op monitor interval=10s
                pcs constraint colocation add proxy with wiki INFINITY""");

        assertThat(faults(sweep, "starts", "resource")).contains("wiki [proxy] []");
    }

    @Test
    void aDependentThatIsNotCriticalStopsNothingElse() throws IOException {
        assertThat(faults(sweep("pcs resource meta dashboard critical=false"), "starts", "resource")).noneMatch(
                fault -> fault.startsWith("dashboard"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                     | cluster [fenced] [] [dashboard,orders]
            pcs resource update dashboard op stop on-fail=block    | cluster [fenced,blocked] [] [dashboard]
            pcs property set stonith-enabled=false --force         | cluster [blocked] [dashboard] []
            """)
    void failedStopsShareALine(String command, String expected) throws IOException {
        assertThat(faults(sweep(command), "stops", "nodeKind", "responses")).containsExactly(expected);
    }

    @Test
    void eachInstanceOfACloneIsTried() throws IOException {
        JsonNode sweep = sweep("""
                pcs resource create cache systemd:cache clone interleave=true
                pcs resource create portal systemd:portal
                pcs constraint colocation add portal with cache-clone
                pcs constraint location portal prefers birch
                pcs cluster node add-remote edge 192.0.2.21
                pcs resource create agent systemd:agent
                pcs constraint location agent prefers edge
                pcs constraint location orders avoids edge""");

        assertThat(faults(sweep, "starts", "resource", "node")).contains("cache birch [] [portal]")
                .noneMatch(fault -> fault.startsWith("cache alder"));
        assertThat(faults(sweep, "stops", "nodeKind", "responses")).hasSize(2).contains("remote [unfenceable] [] []");
    }

    @Test
    void aReplicaOfABundleIsTriedAlone() throws IOException {
        JsonNode sweep = sweep("""
                pcs resource bundle create web container podman image=web replicas=2 network control-port=3130
                pcs resource create httpd systemd:httpd bundle web""");

        assertThat(faults(sweep, "starts", "resource")).noneMatch(fault -> fault.startsWith("httpd"));
        assertThat(faults(sweep, "stops", "nodeKind", "responses")).contains("guest [fenced] [] []");
    }

    @Test
    void theTextFitsEightyColumns() {
        List<String> lines = Answer.to("sweep", "samples/three-roles-of-a-vm.yaml").out().lines()
                .dropWhile(line -> !line.startsWith("Faults that last")).takeWhile(line -> !line.isEmpty()).toList();

        assertThat(lines).allMatch(line -> line.length() <= 80)
                .anyMatch(line -> line.startsWith("A failed stop on a guest node fences it"));
    }
}
