package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.finding.FileProblem;
import org.quorate.importing.Form;
import org.quorate.importing.Importer;
import org.quorate.model.ClusterNode;

/// A running cluster over ssh: against a real sshd that listens on the loopback address alone, with keys of its own.
class RunningClusterTest {

    private static final Path CIB = Path.of("src/test/resources/cib-examples/01-fencing-levels.xml");

    @TempDir
    private Path folder;

    /// @param known whether the client knows the server's key
    private RunningCluster through(Process[] server, boolean known) throws IOException {
        RealTool sshd = RealTool.require("sshd");
        RealTool keygen = RealTool.require("ssh-keygen");
        for (String key : List.of("host", "user")) {
            keygen.run(folder, "-q", "-t", "ed25519", "-N", "", "-f", folder.resolve(key).toString());
        }
        if (System.getProperty("user.name").equals("root")) {
            Files.createDirectories(Path.of("/run/sshd"));
        }
        int port = freePort();
        Files.copy(folder.resolve("user.pub"), folder.resolve("authorized"));
        Files.writeString(folder.resolve("sshd.conf"), """
                ListenAddress 127.0.0.1:%d
                HostKey %s
                AuthorizedKeysFile %s
                PidFile none
                StrictModes no
                UsePAM no
                PermitRootLogin prohibit-password
                PasswordAuthentication no
                SetEnv CIB_file=%s
                """.formatted(port, folder.resolve("host"), folder.resolve("authorized"), CIB.toAbsolutePath()));
        Files.writeString(folder.resolve("known"),
                known ? "[127.0.0.1]:%d %s".formatted(port, Files.readString(folder.resolve("host.pub"))) : "");
        // every name leads here, so that no other machine is asked
        Files.writeString(folder.resolve("ssh.conf"), """
                Host *
                  HostName 127.0.0.1
                  Port %d
                  IdentityFile %s
                  IdentitiesOnly yes
                  UserKnownHostsFile %s
                  GlobalKnownHostsFile /dev/null
                  StrictHostKeyChecking yes
                """.formatted(port, folder.resolve("user"), folder.resolve("known")));
        server[0] = new ProcessBuilder(sshd.program().toString(), "-D", "-e", "-f", folder.resolve("sshd.conf").toString())
                .redirectErrorStream(true)
                .start();
        BufferedReader log = new BufferedReader(new InputStreamReader(server[0].getInputStream(), StandardCharsets.UTF_8));
        String line = log.readLine();
        while (line != null && !line.contains("Server listening")) {
            line = log.readLine();
        }
        assertThat(line).as("sshd listens").isNotNull();
        return new RunningCluster(List.of("ssh", "-F", folder.resolve("ssh.conf").toString()), false);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Test
    void aNodeGivesItsCib() throws Exception {
        RealTool.require("cibadmin");
        Process[] server = new Process[1];
        try {
            Source source = through(server, true).source("ssh:shop1", () -> false);

            assertThat(source.files().getFirst().text()).contains("fence-n1");
            assertThat(source.files()).extracting(file -> Form.of(file.text())).contains(Form.CIB, Form.SURVEY);
            assertThat(Importer.read(source.files(), false).design().topology().all(ClusterNode.class)).extracting(ClusterNode::name)
                    .contains("node1",
                            "node2", "node3");
        } finally {
            end(server);
        }
    }

    @Test
    void anUnknownHostKeyIsSaidAsSshSaysIt() throws Exception {
        Process[] server = new Process[1];
        try {
            RunningCluster cluster = through(server, false);

            assertThatThrownBy(() -> cluster.source("ssh:shop1", () -> false)).hasMessageContaining("The ssh connection failed: ")
                    .hasMessageContaining("Host key verification failed");
        } finally {
            end(server);
        }
    }

    private static void end(Process[] server) throws InterruptedException {
        if (server[0] != null) {
            server[0].destroy();
            server[0].waitFor();
        }
    }

    /// A program in the place of ssh: what comes back is `output`, where MARK is the mark.
    private RunningCluster answering(String output, int exit) throws IOException {
        Path program = folder.resolve("ssh");
        Files.writeString(program, "#!/bin/sh\nfor mark; do :; done\ncat >/dev/null\ncat <<END | sed \"s/MARK/$mark/\"\n%s\nEND\nexit %d\n"
                .formatted(output, exit));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new RunningCluster(List.of(program.toString()), false);
    }

    @Test
    void aCallThatBreaksOffGivesNothing() throws Exception {
        RunningCluster cluster = answering("Welcome!\n\nMARK cib\n<cib/>\nMARK = 0\n\nMARK /etc/corosync/corosync.conf\ntotem {", 0);

        assertThatThrownBy(() -> cluster.source("ssh:a", () -> false))
                .hasMessage("ssh:a: The ssh session ended early, so nothing was imported. Try again.");
    }

    @Test
    void aUserWhoMayNotAskIsToldHow() throws Exception {
        RunningCluster cluster = answering(
                "\nMARK cib\n\nMARK = 1\n\nMARK /etc/corosync/corosync.conf\ntotem {\n}\n\nMARK = 0\n\nMARK end\n\nMARK = 0\n", 0);

        assertThat(cluster.source("ssh:a", () -> false).told()).extracting(FileProblem::message)
                .anyMatch(said -> said.startsWith("Cannot read the CIB on a. Add the user to the haclient group"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh:", "ssh+sudo:"})
    void sudoIsUsedOnEachNodeOnlyIfTheUserAsks(String scheme) throws Exception {
        RunningCluster cluster = answering("\nMARK cib\n" + Files.readString(CIB) + "\nMARK = 0\n\nMARK end\n\nMARK = 0\n", 0);
        Path program = folder.resolve("ssh");
        Files.writeString(program, Files.readString(program).replace("for mark;", "echo \"$*\" >>\"$0.calls\"\nfor mark;"));

        cluster.source(RunningCluster.named(scheme + "ann@node1"), () -> false);

        assertThat(Files.readAllLines(folder.resolve("ssh.calls"))).hasSize(3)
                .allMatch(call -> call.matches(".* -- ann@node\\d " + (scheme.equals("ssh:") ? "" : "sudo -n ") + "sh -s -- \\S+"));
    }

    @Test
    void sudoThatRefusesIsNamed() throws Exception {
        RunningCluster cluster = answering("Welcome!", 1);

        assertThatThrownBy(() -> cluster.source("ssh+sudo:a", () -> false))
                .hasMessage("ssh+sudo:a: sudo cannot run sh on this host without a password. To see why, run 'ssh a sudo -n sh -c true'.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh:", "ssh+sudo:", "ssh:-oProxyCommand=x", "ssh:a b"})
    void whatIsNoHostIsRefused(String name) {
        assertThatThrownBy(() -> new RunningCluster(List.of("/nonexistent"), false).source(name, () -> false))
                .hasMessageContaining("No host specified after ssh:");
    }
}
