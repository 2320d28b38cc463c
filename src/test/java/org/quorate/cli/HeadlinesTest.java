package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that the first line of a prediction agrees with the warnings and findings below it.
class HeadlinesTest {

    private static final String BMCS = """
            pcs stonith create f1 fence_ipmilan ip=10.9.0.1 username=a password=x pcmk_host_list=n1
            pcs stonith create f2 fence_ipmilan ip=10.9.0.2 username=a password=x pcmk_host_list=n2
            """;

    @TempDir
    private Path folder;

    private String output(String command, String script, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("c.sh"), "pcs cluster setup c n1 n2\n" + script);
        return Answer.to(Stream.concat(Stream.of(command, file.toString()), Stream.of(options)).toArray(String[]::new)).out()
                .replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1 n2 rem1 | ''                                                                     | web stays stopped
            n1 n2      | ''                                                                     | web stays stopped
            n1 n2      | pcs stonith create f fence_ipmilan ip=10.9.0.9 pcmk_host_list=rem1     | all services run
            n1 n2      | pcs constraint location add l web rem1 -INFINITY                       | web stays stopped
            n1 n2      | pcs constraint location add l web rem1 -INFINITY resource-discovery=never | all services run
            n1 n2      | pcs resource meta web requires=fencing                                 | all services run
            """)
    void aProbeOnARemoteNodeWaitsForUnfencing(String targets, String addition, String result) throws IOException {
        assertThat(output("simulate", """
                pcs cluster node add-remote rem1
                pcs resource create web systemd:web
                pcs stonith create scsi fence_scsi devices=/dev/sdb pcmk_host_list="%s" meta provides=unfencing
                %s
                """.formatted(targets, addition))).startsWith("Without any event, " + result);
    }

    @Test
    void aFenceRaceIsInTheHeadlineAndAMisplacedOptionIsNoDoubt() throws IOException {
        String script = BMCS + "pcs resource create web systemd:web clone meta interleave=true\n";
        assertThat(output("simulate", script, "--do", "split:n1/n2"))
                .startsWith("If a network split separates n1 from n2, a fence race may stop all services.").doesNotContain("OPS-12");
        assertThat(output("check", script)).contains("OPS-12", "Only check, fix, simulate and sweep accept --assume.");
    }

    @Test
    void aFailedStopIsInTheHeadlineAndInTheExplanation() throws IOException {
        String script = "pcs property set stonith-enabled=false\npcs resource create web systemd:web clone\n";
        assertThat(output("simulate", script, "--do", "stop-fails:web")).contains("web:0 is blocked until a cleanup.")
                .doesNotContain("no service is interrupted");
        assertThat(output("simulate", script, "--do", "stop-fails:web", "--why", "web")).contains("the failed stop");
    }

    @Test
    void theLocationScoreOfALaterGroupMemberIsExplained() throws IOException {
        String script = BMCS + """
                pcs resource create db systemd:db --group g
                pcs resource create web systemd:web --group g
                pcs constraint location g prefers n1=100
                """;
        assertThat(output("simulate", script, "--why", "web")).contains("Scores are predicted", "only for its first member");
        assertThat(output("simulate", script, "--why", "db")).doesNotContain("only for its first member");
    }
}
