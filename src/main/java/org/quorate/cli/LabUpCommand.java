package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.quorate.cli.output.LabText;
import org.quorate.cli.output.Streams;
import org.quorate.finding.UnusableFileException;
import org.quorate.lab.LabPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `quorate lab up`
@Command(name = "up", description = "Start a design's cluster in the background, and wait until it is stable.",
        mixinStandardHelpOptions = true)
final class LabUpCommand implements Callable<Integer> {

    /// The system property of the background process.
    private static final String SERVER = "quorate.lab.server";

    private final Streams streams;
    private final DesignFiles files;
    private final Supplier<List<String>> arguments;

    @Mixin
    private final LabDesign design = new LabDesign();

    @Mixin
    private final LabSocket socket = new LabSocket();

    /// @param arguments the whole command line
    LabUpCommand(Streams streams, DesignFiles files, Supplier<List<String>> arguments) {
        this.streams = streams;
        this.files = files;
        this.arguments = arguments;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (arguments.get().contains("-")) {
            throw new Refusal("lab up cannot read standard input. Save the design to a file.");
        }
        if (socket.isUp()) {
            throw new Refusal("A lab is already running. End it with 'quorate lab down', or use --state with another folder.");
        }
        if (Boolean.getBoolean(SERVER)) {
            serve(design.read(new DesignFiles(streams.quiet())));
            return ExitCode.FINE;
        }
        new LabText(streams.notesText()).plan(design.read(files));
        return startServer();
    }

    private void serve(LabPlan plan) throws Refusal, IOException {
        LabServer server = new LabServer(plan);
        server.run(socket, design.limit(), line -> {
            streams.notesText().line(line);
            if (streams.notes().checkError()) {
                // The user has cancelled the waiting command.
                Thread.currentThread().interrupt();
            }
        }, () -> {
            streams.err().close();
            server.printStatus(streams);
            streams.out().println("\nThe lab is up. Continue with 'quorate lab do EVENT', and end it with 'quorate lab down'.");
            streams.out().close();
        });
    }

    /// Repeats this command in a session of its own. That process closes its output when the lab is up.
    private int startServer() throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData", "-Xms32m", "-D" + SERVER + "=true", "-cp", System.getProperty("java.class.path"),
                "org.quorate.Quorate"));
        command.addAll(arguments.get());
        Process server = new ProcessBuilder(command).start();
        server.getOutputStream().close();
        server.getErrorStream().transferTo(streams.err());
        boolean isUp = server.getInputStream().transferTo(streams.out()) > 0;
        return isUp ? ExitCode.FINE : server.onExit().join().exitValue();
    }
}
