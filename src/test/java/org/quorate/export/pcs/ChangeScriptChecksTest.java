package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// The change script checks its secrets and new remote nodes before it changes anything, and shows what it will change.
class ChangeScriptChecksTest {

    private static final String LOOPBACK = "127.0.0.1";

    @TempDir
    private Path folder;

    /// crm_simulate lists a remote node as online only once it has probed a service there.
    private static Designs cluster() {
        return Designs.cluster().named("lab").nodes(2).links(1).fence("f1", "fence_xvm").resource("job", "ocf:pacemaker:Dummy");
    }

    private static Designs withRemote(String name, String address, int port) {
        return cluster().resource(name, "ocf:pacemaker:remote").param(name, "server", address).param(name, "port", String.valueOf(port));
    }

    private static Designs withVm() {
        return cluster().resource("vm", "ocf:heartbeat:VirtualDomain").param("vm", "config", "/etc/vm.xml");
    }

    private static String script(Designs before, Designs after) {
        return ChangeScript.of(before.design(), after.design(), List.of(), ExportOptions.DEFAULT).text();
    }

    private Outcome run(Design cluster, String script, String commands) throws IOException {
        return ClusterOnAFile.of(folder, cluster, script).run("started; " + commands);
    }

    private String calls() throws IOException {
        return new ClusterOnAFile(folder).calls();
    }

    private Outcome push(String variables) throws IOException {
        return new ClusterOnAFile(folder).run(variables + " bash change.bash push");
    }

    private void assertRefused(Outcome outcome, String... reasons) throws IOException {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.error()).contains(reasons);
        assertThat(calls()).isEmpty();
    }

    private static ServerSocket daemon() throws IOException {
        return new ServerSocket(0, 50, InetAddress.ofLiteral(LOOPBACK));
    }

    /// Reserves a port on which nothing listens.
    private static Socket silent() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0));
        return socket;
    }

    @Test
    void bothScriptsEndWithTheSameRunner() {
        assertThat(script(cluster(), withVm())).endsWith("}\n\n" + Runner.text()).contains(Runner.checksum());
    }

    @Test
    void pushStopsUnlessANewNodeAnswersAndFailsIfANodeWasFenced() throws IOException {
        try (Socket silent = silent()) {
            run(cluster().design(), script(cluster(), withRemote("far", LOOPBACK, silent.getLocalPort())), "bash change.bash build");

            assertRefused(push(""), "Nothing was pushed: far does not answer at 127.0.0.1", "start pacemaker_remote");

            Outcome fenced = push("SKIP_REMOTE_CHECK=yes FENCED=far");
            assertThat(calls()).contains("cib-push");
            assertThat(fenced.exit()).isEqualTo(1);
            assertThat(fenced.error()).contains("node far was fenced during this run");
            assertThat(new ClusterOnAFile(folder).run("bash change.bash verify").error()).contains("far does not answer at 127.0.0.1");
        }
    }

    @Test
    void pushStopsIfTheClusterUsesCertificates() throws IOException {
        try (ServerSocket daemon = daemon()) {
            run(cluster().design(), script(cluster(), withRemote("far", LOOPBACK, daemon.getLocalPort())), "bash change.bash build");
            String certificates = """
                    echo '[[ $1 == /etc/sysconfig/pacemaker ]] || exec cat "$@"; echo PCMK_cert_file=/etc/node.pem' | stand_in cat;""";

            assertRefused(push(certificates), "Nothing was pushed: far", "uses certificates", "SKIP_REMOTE_CHECK=yes");
            Outcome unchecked = push("SKIP_REMOTE_CHECK=yes");
            assertThat(unchecked.exit()).as(unchecked.said()).isZero();
        }
    }

    @Test
    void pushStopsIfAConnectedNodeHasGivenUpItsOldAddress() throws IOException {
        try (Socket old = silent(); ServerSocket daemon = daemon()) {
            Designs before = withRemote("far", LOOPBACK, old.getLocalPort());
            Outcome built =
                    run(before.design(), script(before, withRemote("far", LOOPBACK, daemon.getLocalPort())), "bash change.bash build");

            assertThat(built.output()).contains("port: %d -> %d".formatted(old.getLocalPort(), daemon.getLocalPort()), "! far must answer");
            assertRefused(push(""), "far no longer answers at 127.0.0.1, port " + old.getLocalPort());
        }
    }

    @Test
    void soItDoesIfTheNodeIsAlsoRenamed() throws IOException {
        try (Socket old = silent(); ServerSocket daemon = daemon()) {
            Designs before = withRemote("far", LOOPBACK, old.getLocalPort());
            Designs after = withRemote("far", LOOPBACK, daemon.getLocalPort()).change(Primitive.class, "far",
                    connection -> Components.with(connection, "name", "near"));
            run(before.design(), script(before, after), "bash change.bash build");

            assertRefused(push(""), "far no longer answers");
        }
    }

    /// The node is disabled, so the script does not check its port. ssh is a stand-in that fails.
    @Test
    void anUnverifiedWatchdogStopsThePushUntilItIsConfirmed() throws IOException {
        Designs before = Designs.cluster().named("lab").nodes(2).links(1).property("stonith-watchdog-timeout", "10");
        Designs after = Designs.cluster().named("lab").nodes(2).links(1).property("stonith-watchdog-timeout", "10")
                .resource("far", "ocf:pacemaker:remote").param("far", "server", LOOPBACK).meta("far", "target-role", "Stopped");
        Outcome built = run(before.design(), script(before, after), """
                echo 'exit 255' | stand_in ssh; echo 'exit 0' | stand_in pgrep
                crm_attribute --name have-watchdog --update true
                bash change.bash build""");

        assertThat(built.output()).as(built.said()).contains("will rely on the watchdog and sbd_remote of: far");
        assertRefused(push("CONFIRM_WATCHDOG=near"), "use CONFIRM_WATCHDOG=far");
        assertThat(push("CONFIRM_WATCHDOG=far").exit()).isZero();
    }

    @Test
    void aMissingSecretStopsEveryStepBeforeThePush() throws IOException {
        String script = script(cluster().resource("old", "ocf:pacemaker:Dummy"),
                cluster().totem("token", "5000").resource("db", "ocf:pacemaker:Dummy").param("db", "fake", "QUORATE-SECRET(pin)"));

        for (String command : List.of("bash change.bash corosync", "bash change.bash build", "SECRET_PIN= bash change.bash build")) {
            Outcome outcome = run(cluster().design(), script, command);

            assertThat(outcome.exit()).isEqualTo(1);
            assertThat(outcome.output()).isEmpty();
            assertThat(outcome.error()).contains("Nothing has been changed", "SECRET_PIN is not set");
        }
    }

    @Test
    void aGoodBuildShowsOldAndNewValuesWithoutWarningsOrSecrets() throws IOException {
        Designs before = cluster().resource("app", "ocf:pacemaker:Dummy").operation("app", "stop", "0s", "timeout", "60s");
        Designs after = withRemote("far", "10.0.0.31", 3121).resource("app", "ocf:pacemaker:Dummy")
                .operation("app", "stop", "0s", "timeout", "180s").param("app", "fake", "QUORATE-SECRET(pin)");

        Outcome outcome = run(before.design(), script(before, after), "SECRET_PIN='a&\"hunter2' bash change.bash build");

        assertThat(outcome.output()).contains("  ~ resource app", "~ stop timeout: 60s -> 180s", "+ fake: (secret)", "server: 10.0.0.31")
                .doesNotContain("hunter2", "warning");
        assertThat(outcome.error()).isEmpty();
        assertThat(folder.resolve("build.log")).content().contains("skipped");
    }
}
