package org.quorate.cli;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.profile.Places;
import picocli.CommandLine.Option;

/// The socket through which commands reach a running lab. A request is a list of words; the answer is lines of output and an exit code.
final class LabSocket {

    static final String OUTPUT = "1";
    static final String ERROR = "2";
    static final String EXIT = "=";

    @Option(names = "--state", paramLabel = "FOLDER", description = "The folder of the lab's socket. Use a different one for each lab.")
    private Path folder = Places.ofUser().state().resolve("lab");

    Path file() {
        return folder.toAbsolutePath().resolve("lab.socket");
    }

    boolean isUp() {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(file()))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Another user's server could make `lab shell` run any command, and another user's client could operate the lab.
    void requirePrivateFolder() throws IOException, Refusal {
        if (!Files.getOwner(folder).equals(Files.getOwner(Path.of("/proc/self")))
                || !PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)).endsWith("------")) {
            throw new Refusal("Other users have access to %s. Give --state a new folder, or one of yours with mode 700.".formatted(folder));
        }
    }

    /// @return the exit code
    int ask(List<String> words, Consumer<String> output, PrintStream errors) throws IOException, Refusal {
        if (!isUp()) {
            throw new Refusal("No lab is running in %s. Start one with 'quorate lab up DESIGN'.".formatted(folder));
        }
        requirePrivateFolder();
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(file()))) {
            Channels.newOutputStream(channel).write(String.join("\0", words).getBytes(StandardCharsets.UTF_8));
            channel.shutdownOutput();
            BufferedReader lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(EXIT)) {
                    return Integer.parseInt(line.substring(1));
                } else if (line.startsWith(ERROR)) {
                    errors.println(line.substring(1));
                } else {
                    output.accept(line.substring(1));
                }
            }
        }
        throw new Refusal("The lab has ended.");
    }

    /// Returns a stream that starts each line with the mark of its kind.
    static PrintStream marking(PrintStream connection, String mark) {
        return new PrintStream(new OutputStream() {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream();

            @Override
            public void write(int value) {
                line.write(value);
                if (value == '\n') {
                    connection.print(mark + line.toString(StandardCharsets.UTF_8));
                    line.reset();
                }
            }
        }, true, StandardCharsets.UTF_8);
    }
}
