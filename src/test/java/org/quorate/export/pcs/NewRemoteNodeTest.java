package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.ansible.KeyServer;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;

/// No script pushes a remote node whose port does not answer, and the guarded script none that rejects the key. The cluster is a file
/// behind a stand-in for pcs, and the node is a socket of this test. `RunnerOnAClusterTest` covers nodes that join through pcsd.
class NewRemoteNodeTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path folder;

    private ServerSocket listening;
    /// Reserves a port on which nothing listens.
    private Socket silent;

    @BeforeAll
    static void requireTools() {
        RealTool.require("pcs");
    }

    @BeforeEach
    void setUp() throws IOException {
        listening = new ServerSocket(0, 50, LOOPBACK);
        silent = new Socket();
        silent.bind(new InetSocketAddress(LOOPBACK, 0));
        Files.createDirectory(folder.resolve("bin"));
        standIn("pcs", Files.readString(Path.of("src/test/resources/export/pcs/pcs-on-a-file.bash")));
        isActive("vm1");
        standIn("crm_resource", "#!/bin/sh\n");
        Files.writeString(folder.resolve("corosync.conf"), "totem {\n    cluster_name: lab\n}\n");
        runs(withoutRemote().design());
    }

    @AfterEach
    void closeSockets() throws IOException {
        listening.close();
        silent.close();
    }

    private void standIn(String name, String text) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("bin").resolve(name), text),
                PosixFilePermissions.fromString("rwx------"));
    }

    private void isActive(String resource) throws IOException {
        standIn("crm_mon",
                "#!/bin/sh\necho '<crm_mon><resources><resource id=\"%s\" active=\"true\"/></resources></crm_mon>'\n".formatted(resource));
    }

    /// Gives the cluster a key, and makes the node close each connection, as pacemaker_remote does when it has another key.
    private void rejectKey() throws IOException {
        Files.writeString(folder.resolve("authkey"), "key");
        Thread.ofVirtual().start(() -> {
            try {
                while (!listening.isClosed()) {
                    listening.accept().close();
                }
            } catch (IOException _) {
                // The test has closed the socket.
            }
        });
    }

    private static String cib(Design design) {
        return new CibExporter().export(design, ExportOptions.DEFAULT).text();
    }

    private void runs(Design design) throws IOException {
        Files.writeString(folder.resolve("live.xml"), cib(design).replace("<status/>",
                "<status><node_state id=\"1\" uname=\"node1\" in_ccm=\"true\" crmd=\"online\" join=\"member\"/></status>"));
    }

    private static Designs withoutRemote() {
        return Designs.cluster().named("lab").nodes(1).property("stonith-enabled", "false");
    }

    private static Designs remoteAt(int port) {
        return withoutRemote().remote("remote1").param("remote1", "server", LOOPBACK.getHostAddress())
                .param("remote1", "port", String.valueOf(port));
    }

    private static Design withRemote(int port) {
        return remoteAt(port).design();
    }

    private Outcome run(Design design, ExportOptions options, String... arguments) {
        String text = new PcsExporter().export(design, options).text().replace("=/etc/corosync/", "=" + folder + "/");
        return new ScriptRun(folder, text)
                .run(Map.of("PATH", folder.resolve("bin") + ":" + System.getenv("PATH") + ":/usr/sbin", "CLUSTER_DIR",
                        folder.toString(), "CIB_file", folder.resolve("live.xml").toString(), "EUID", "0", "PCMK_authkey_location",
                        folder.resolve("authkey").toString()), arguments);
    }

    private Outcome guarded(Design design, String... arguments) {
        return run(design, ExportOptions.DEFAULT.withBuild("cib"), arguments);
    }

    private void assertRefused(Outcome outcome, String node) {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.error())
                .contains("%s does not answer at %s, port %d.".formatted(node, LOOPBACK.getHostAddress(), silent.getLocalPort()));
        assertThat(folder.resolve("pushed.xml")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--keys-in-place", "--phase configure --replace", "--keys-in-place --check"})
    void theGuardedScriptStops(String arguments) {
        assertRefused(guarded(withRemote(silent.getLocalPort()), arguments.split(" ")), "remote1");
    }

    @Test
    void theWayBackStops() throws IOException {
        Files.writeString(folder.resolve("former.xml"), cib(withRemote(silent.getLocalPort())));

        assertRefused(guarded(withoutRemote().design(), "--back", "former.xml", "--replace"), "remote1");
    }

    @Test
    void aNewPortOfAKnownNodeIsCheckedBeforeAnythingIsRemoved() throws IOException {
        runs(withoutRemote().remote("remote1").param("remote1", "server", LOOPBACK.getHostAddress()).resource("old").design());

        assertRefused(guarded(withRemote(silent.getLocalPort()), "--replace"), "remote1");
    }

    @Test
    void aGuestNodeIsCheckedOnlyIfItsVmRuns() {
        assertRefused(guarded(withGuest("vm1"), "--keys-in-place"), "guest1");
        assertThat(guarded(withGuest("vm2"), "--keys-in-place").exit()).isZero();
    }

    private Design withGuest(String vm) {
        return withoutRemote().guest(vm, "guest1").meta(vm, "remote-addr", LOOPBACK.getHostAddress())
                .meta(vm, "remote-port", String.valueOf(silent.getLocalPort())).design();
    }

    @Test
    void aNodeThatAcceptsTheKeyIsPushed() throws IOException {
        Files.writeString(folder.resolve("authkey"), "key");
        try (KeyServer node = new KeyServer("key")) {
            Outcome outcome = guarded(withRemote(Integer.parseInt(node.port())), "--keys-in-place");

            assertThat(outcome.exit()).as(outcome.said()).isZero();
            assertThat(folder.resolve("pushed.xml")).content().contains("id=\"remote1\"");
        }
    }

    @Test
    void aNodeWhoseKeyCannotBeCheckedIsNotPushed() {
        Outcome outcome = guarded(withRemote(listening.getLocalPort()), "--keys-in-place");

        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.error()).contains("cannot be checked", "authkey", "SKIP_REMOTE_CHECK=yes");
        assertThat(folder.resolve("pushed.xml")).doesNotExist();
    }

    private void assertKeyRejected(Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.error()).contains("does not accept this node's key");
        assertThat(folder.resolve("pushed.xml")).doesNotExist();
    }

    @Test
    void aNewNodeThatRejectsTheKeyIsNotPushed() throws IOException {
        rejectKey();

        assertKeyRejected(guarded(withRemote(listening.getLocalPort()), "--keys-in-place"));
    }

    @Test
    void aNodeThatRejectsTheKeyIsNotEnabled() throws IOException {
        rejectKey();
        runs(remoteAt(listening.getLocalPort()).meta("remote1", "target-role", "Stopped").design());

        assertKeyRejected(guarded(remoteAt(listening.getLocalPort()).meta("remote1", "target-role", "Started").design(), "--replace"));
    }

    @Test
    void noHandshakeReachesADaemonThatMayBeConnected() throws IOException {
        rejectKey();
        runs(remoteAt(listening.getLocalPort()).param("remote1", "server", "localhost").design());
        isActive("remote1");

        Outcome outcome = guarded(withRemote(listening.getLocalPort()), "--check");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.error()).contains("the cluster may be connected");
    }

    @Test
    void thePlainScriptStopsUnlessTheNodeAnswers() {
        assertRefused(plainPush(withRemote(silent.getLocalPort())), "remote1");
        assertThat(plainPush(withRemote(listening.getLocalPort())).exit()).isZero();
        assertThat(folder.resolve("pushed.xml")).exists();
    }

    private Outcome plainPush(Design design) {
        ExportOptions plain = ExportOptions.DEFAULT.withStyle("plain");
        assertThat(run(design, plain, "build").exit()).isZero();
        return run(design, plain, "push");
    }

    @ParameterizedTest
    @ValueSource(strings = {"setup", "build"})
    void thePlainScriptChecksItsSecretsFirst(String step) {
        Outcome outcome = run(Designs.cluster().nodes(2).links(1).fenceEach().design(), ExportOptions.DEFAULT.withStyle("plain"), step);

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.error()).contains("Nothing was changed", "SECRET_BMC");
        assertThat(folder.resolve("calls")).doesNotExist();
    }
}
