package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.quorate.RealTool;
import tools.jackson.databind.ObjectMapper;

/// Runs the installed pcs or crm on CIB files. The tool is loaded once for many calls.
final class ForkedTool {

    private static final Path DRIVER = Path.of("src/test/resources/importing/forked.py");
    /// Keeps one run of the driver within the time limit of [RealTool].
    private static final int CALLS_PER_RUN = 40;

    private ForkedTool() {
    }

    /// @param input the standard input
    record Call(List<String> arguments, String input) {}

    /// Calls that work on the file `cib.xml` in a folder, in order.
    record Job(Path folder, List<Call> calls) {

        Path cib() {
            return folder.resolve("cib.xml");
        }

        boolean isDone() {
            return Files.exists(folder.resolve(calls.size() - 1 + ".exit"));
        }

        RealTool.Outcome outcome(int call) throws IOException {
            return new RealTool.Outcome(Integer.parseInt(text(call + ".exit")), text(call + ".out"), text(call + ".err"));
        }

        private String text(String file) throws IOException {
            return new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8);
        }
    }

    /// Runs the jobs that are not done yet.
    static void run(String tool, List<Job> jobs, Path temporary) throws IOException {
        RealTool.require(tool);
        List<Job> open = jobs.stream().filter(job -> !job.isDone()).distinct().toList();
        int step = Math.max(1, CALLS_PER_RUN / open.stream().mapToInt(job -> job.calls().size()).max().orElse(1));
        for (int from = 0; from < open.size(); from += step) {
            Path list = temporary.resolve("jobs.json");
            new ObjectMapper().writeValue(list.toFile(), open.stream().skip(from).limit(step)
                    .map(job -> Map.of("folder", job.folder().toAbsolutePath().toString(), "calls", job.calls())).toList());
            RealTool.Outcome outcome =
                    RealTool.require("env").run(temporary, "/usr/bin/python3", DRIVER.toAbsolutePath().toString(), tool, list.toString());
            assertThat(outcome.exit()).as(outcome.said()).isZero();
        }
    }
}
