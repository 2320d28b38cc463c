package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Runs the commands that people wait for once each, so that the launcher can keep what they load in a cache for later starts.
///
/// Java 25 writes no cache with more than about 24,000 method types. The report would add a quarter and exceed that, so it is left out.
final class Rehearsal {

    private Rehearsal() {
    }

    /// @param designs paths, at least one; the first has a host node1 and a resource-stickiness
    public static void main(String[] designs) throws IOException {
        System.setProperty("java.awt.headless", "true");
        int worst = Collections.max(run(Commands.onStandardStreams(), List.of(designs)));
        // findings are expected
        System.exit(worst < ExitCode.UNUSABLE ? ExitCode.FINE : worst);
    }

    /// @return the exit codes
    static List<Integer> run(Commands commands, List<String> designs) throws IOException {
        List<Integer> codes = new ArrayList<>();
        designs.forEach(design -> codes.add(commands.run("check", design)));
        codes.add(commands.run("check", designs.getFirst(), "--format", "json"));
        codes.add(commands.run("sweep", designs.getFirst()));
        codes.add(commands.run("simulate", designs.getFirst(), "--fail", "host:node1"));
        codes.add(commands.run("export", designs.getFirst(), "--format", "pcs"));
        Path changed = Files.createTempFile("quorate", ".yaml");
        Files.writeString(changed, Files.readString(Path.of(designs.getFirst())).replace("stickiness: ", "stickiness: 1"));
        codes.add(commands.run("diff", designs.getFirst(), changed.toString()));
        Files.delete(changed);
        return codes;
    }
}
