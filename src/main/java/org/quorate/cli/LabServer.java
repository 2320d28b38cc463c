package org.quorate.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.quorate.cli.output.LabText;
import org.quorate.cli.output.Streams;
import org.quorate.lab.Lab;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabState;
import org.quorate.lab.compare.LabComparison;
import org.quorate.simulate.whatif.event.Event;

/// Owns the lab of `lab up`, and answers the other subcommands until the lab ends.
final class LabServer {

    /// Deletes the socket, and a folder that was created for it, when this process ends, even by SIGKILL.
    private static final String CLEANER = "trap '' HUP INT TERM; read -r _; rm -f \"$0\"; [ \"$1\" = false ] || rmdir \"${0%/*}\"";

    private record Started(Lab lab, LabComparison comparison) {}

    private final LabPlan plan;
    private final CompletableFuture<Started> started = new CompletableFuture<>();
    private final Thread owner = Thread.currentThread();
    private final Queue<PrintStream> awaitingEnd = new ConcurrentLinkedQueue<>();

    LabServer(LabPlan plan) {
        this.plan = plan;
    }

    void run(LabSocket socket, LabPlan.Size limit, Consumer<String> progress, Runnable whenUp) throws IOException, Refusal {
        Path folder = Objects.requireNonNull(socket.file().getParent());
        boolean isNew = !Files.exists(folder);
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            bind(server, socket, folder);
            Process cleaner = new ProcessBuilder("/bin/sh", "-c", CLEANER, socket.file().toString(), String.valueOf(isNew)).start();
            Thread.ofVirtual().start(() -> accept(server));
            try (Lab lab = Lab.start(plan, limit, progress)) {
                started.complete(new Started(lab, LabComparison.of(plan, lab)));
                whenUp.run();
                lab.awaitEnd();
            } finally {
                Thread.interrupted();
                cleaner.getOutputStream().close();
                cleaner.onExit().join();
                awaitingEnd.forEach(client -> client.println(LabSocket.EXIT + ExitCode.FINE));
            }
        }
    }

    private static void bind(ServerSocketChannel server, LabSocket socket, Path folder) throws Refusal {
        try {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            socket.requirePrivateFolder();
            if (!socket.isUp()) {
                Files.deleteIfExists(socket.file());
            }
            server.bind(UnixDomainSocketAddress.of(socket.file()));
        } catch (IOException failure) {
            throw new Refusal("%s cannot be created (%s). Give --state a writable folder with a short path."
                    .formatted(socket.file(), failure.getMessage()));
        }
    }

    private void accept(ServerSocketChannel server) {
        try {
            while (true) {
                SocketChannel client = server.accept();
                Thread.ofVirtual().start(() -> answer(client));
            }
        } catch (IOException _) {
            if (server.isOpen()) {
                owner.interrupt();
            }
        }
    }

    private void answer(SocketChannel client) {
        PrintStream connection = new PrintStream(Channels.newOutputStream(client), true, StandardCharsets.UTF_8);
        Streams streams = new Streams(InputStream.nullInputStream(), LabSocket.marking(connection, LabSocket.OUTPUT),
                LabSocket.marking(connection, LabSocket.ERROR), false);
        int code = ExitCode.FINE;
        try {
            List<String> words =
                    List.of(new String(Channels.newInputStream(client).readAllBytes(), StandardCharsets.UTF_8).split("\0", -1));
            if (words.getFirst().equals("down")) {
                awaitingEnd.add(connection);
                owner.interrupt();
                return;
            }
            answer(words.getFirst(), words.subList(1, words.size()), streams);
        } catch (IOException | Refusal | RuntimeException failure) {
            code = Commands.ended(failure, streams);
        }
        connection.println(LabSocket.EXIT + code);
        connection.close();
    }

    private void answer(String verb, List<String> arguments, Streams streams) throws IOException, Refusal {
        if (!started.isDone()) {
            throw new Refusal("The lab is still starting. Try again when 'quorate lab up' has finished.");
        }
        Lab lab = started.join().lab();
        switch (verb) {
            case "status" -> printStatus(streams);
            case "shell" -> lab.entry(arguments.getFirst()).forEach(streams.out()::println);
            case "do" -> perform(arguments, new LabText(streams.text()));
            default -> throw new Refusal("The lab was started by another version of Quorate. Start it again.");
        }
    }

    void printStatus(Streams streams) {
        LabState state = started.join().lab().state();
        new LabText(streams.text()).status(state, started.join().comparison().unavailable(state));
    }

    /// Steps run in turn, each on a stable cluster, as in a prediction.
    private synchronized void perform(List<String> words, LabText text) throws IOException, Refusal {
        Lab lab = started.join().lab();
        List<Event> events = LabDesign.events(plan, ListedNames.events(plan.facts(), List.of(words))).getFirst();
        lab.apply(events);
        text.comparison("After " + String.join(", ", words), started.join().comparison().next(events, lab.awaitStable(text.following())));
    }
}
