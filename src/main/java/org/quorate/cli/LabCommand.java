package org.quorate.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.Streams;
import org.quorate.text.NameRanges;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `quorate lab`, and its subcommands that operate a running lab.
@Command(name = "lab", description = "Run a design on real Pacemaker on this computer, as an ordinary user.",
        mixinStandardHelpOptions = true)
final class LabCommand implements Callable<Integer> {

    private final Streams streams;

    private LabCommand(Streams streams) {
        this.streams = streams;
    }

    static CommandLine of(Streams streams, DesignFiles files) {
        CommandLine line = new CommandLine(new LabCommand(streams));
        return line.addSubcommand(new LabUpCommand(streams, files, () -> line.getParseResult().originalArgs()))
                .addSubcommand(new LabTestCommand(streams, files));
    }

    @Override
    public Integer call() throws Refusal {
        throw new Refusal("No lab command specified. Use up, do, status, shell, down or test.");
    }

    @Command(name = "do", description = "Apply events at the same time, follow the cluster, and compare it with the prediction.",
            mixinStandardHelpOptions = true)
    int perform(@Mixin LabSocket socket,
            @Parameters(paramLabel = "EVENT", arity = "1..*", split = NameRanges.COMMA, splitSynopsisLabel = ",",
                    description = "An event of simulate.") List<String> events)
            throws IOException, Refusal {
        return socket.ask(Stream.concat(Stream.of("do"), events.stream()).toList(), streams.out()::println, streams.err());
    }

    @Command(name = "status", description = "Show quorum, nodes and resources.", mixinStandardHelpOptions = true)
    int status(@Mixin LabSocket socket) throws IOException, Refusal {
        return socket.ask(List.of("status"), streams.out()::println, streams.err());
    }

    @Command(name = "shell", description = "Open a shell on a node, or run a command there.", mixinStandardHelpOptions = true)
    int shell(@Mixin LabSocket socket, @Parameters(paramLabel = "NODE", description = "A running node.") String node,
            @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "The command, after --.") @Nullable List<String> words)
            throws IOException, Refusal {
        List<String> command = new ArrayList<>();
        int code = socket.ask(List.of("shell", node), command::add, streams.err());
        if (code != ExitCode.FINE) {
            return code;
        }
        command.addAll(List.of("env", "TERM=" + System.getenv().getOrDefault("TERM", "dumb"), "PS1=[lab \\h \\W]# "));
        command.addAll(words == null ? List.of("bash") : words);
        return new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue();
    }

    @Command(name = "down", description = "End the lab. Nothing of it remains.", mixinStandardHelpOptions = true)
    int down(@Mixin LabSocket socket) throws IOException, Refusal {
        if (!socket.isUp()) {
            streams.notes().println("No lab is running.");
            return ExitCode.FINE;
        }
        return socket.ask(List.of("down"), streams.out()::println, streams.err());
    }
}
