package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.work.LongWork;
import org.quorate.cli.output.Streams;
import picocli.CommandLine;

/// An export searches for failures exactly if it prints a verdict.
class ExportSearchTest {

    private static final String DESIGN = """
            quorate: 4
            goals: [{survive: [host]}]
            topology:
              hosts: [{name: elm1..elm3, controller: {address: "10.20.9.{n}"}}]
            cluster:
              name: elm
              nodes: [{node: elm1..elm3, addresses: ["10.20.0.{n}"]}]
              resources: [{primitive: web, agent: "systemd:nginx"}]
              fencing: {by: [controller]}
            """;

    static Stream<String> exports() {
        return Stream.concat(ExportCommand.formats().stream().filter(format -> !format.equals("report")), Stream.of("pcs --style plain",
                "pcs --select web", "pcs --section resources", "cib --select web", "svg --overlay findings", "svg --view services"));
    }

    @ParameterizedTest
    @MethodSource("exports")
    void onlyAVerdictNeedsASearch(String format) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Streams streams = new Streams(new ByteArrayInputStream(DESIGN.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8), false);
        CommandLine command =
                new CommandLine(new ExportCommand(streams, new DesignFiles(streams))).setCaseInsensitiveEnumValuesAllowed(true);
        Phases phases = new Phases();

        assertThat(LongWork.monitored(phases, () -> command.execute(("- --format " + format).split(" ", -1)))).isZero();

        phases.begun.remove("checking");
        boolean printsVerdict = out.toString(StandardCharsets.ISO_8859_1).contains("# Goals");
        assertThat(printsVerdict).isEqualTo(Set.of("pcs", "pcs --style plain", "ansible").contains(format));
        assertThat(!phases.begun.isEmpty()).as("phases %s", phases.begun).isEqualTo(printsVerdict);
    }

    private static final class Phases implements LongWork.Monitor {

        private final Set<String> begun = ConcurrentHashMap.newKeySet();

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void progress(String phase, int done, int total) {
            if (total > 0) {
                begun.add(phase);
            }
        }
    }
}
