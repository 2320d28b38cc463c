package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;

/// The guarded script never newly relies on a remote node's watchdog without a check or a confirmation. The cluster is a file, and ssh is
/// a stand-in. `HostChecksOnAClusterTest` uses real hosts.
class RemoteWatchdogTest {
    private static final String WAIT = "stonith-watchdog-timeout";
    private static final String HEALTHY = "device=/dev/watchdog\nenabled=enabled\nsbd=active\npacemaker=active\nhost=r1\n";

    @TempDir
    private Path folder;

    private static Designs unwatched() {
        return Designs.cluster().named("lab").nodes(1).property("have-watchdog", "true").remote("r1").param("r1", "server", "127.0.0.1")
                .fence("bmc", "fence_ipmilan", "node1");
    }

    private static Designs watched() {
        return unwatched().sbd().property(WAIT, "60s");
    }

    private static String cib(Designs designs) {
        return new CibExporter().export(designs.design(), ExportOptions.DEFAULT).text();
    }

    @BeforeEach
    void setUp() throws IOException {
        Files.createDirectory(folder.resolve("bin"));
        standIn("pcs", Files.readString(Path.of("src/test/resources/export/pcs/pcs-on-a-file.bash")));
        standIn("crm_mon", "#!/bin/sh\necho '<crm_mon/>'\n");
        standIn("crm_resource", "#!/bin/sh\n");
        standIn("pgrep", "#!/bin/sh\n");
        standIn("ssh", "#!/bin/sh\ncat \"$CLUSTER_DIR/answer\"\n");
        Files.writeString(folder.resolve("corosync.conf"), "totem {\n    cluster_name: lab\n}\n");
        RunnerFiles.copyPythonTo(folder);
        runs(unwatched());
    }

    private void standIn(String name, String text) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("bin").resolve(name), text),
                PosixFilePermissions.fromString("rwx------"));
    }

    private void runs(Designs designs) throws IOException {
        Files.writeString(folder.resolve("live.xml"), cib(designs).replace("<status/>",
                "<status><node_state id=\"1\" uname=\"node1\" in_ccm=\"true\" crmd=\"online\" join=\"member\"/></status>"));
    }

    private Map<String, String> environment() {
        return Map.of("PATH", folder.resolve("bin") + ":/usr/bin:" + System.getenv("PATH") + ":/usr/sbin", "CLUSTER_DIR", folder.toString(),
                "CIB_file", folder.resolve("live.xml").toString(), "EUID", "0", "SKIP_REMOTE_CHECK", "yes", "SECRET_BMC", "secret");
    }

    private ScriptRun script(Designs designs) {
        RealTool.require("cibadmin");
        return new ScriptRun(folder, new PcsExporter().export(designs.design(), ExportOptions.DEFAULT.withBuild("cib")).text()
                .replace("=/etc/corosync/", "=" + folder + "/"));
    }

    private Outcome run(Designs designs, String arguments) {
        return script(designs).run(environment(), arguments.split(" "));
    }

    private void assertRefused(Outcome outcome, String reason) {
        assertEnded(outcome, 1, reason);
        assertThat(folder.resolve("pushed.xml")).doesNotExist();
    }

    private static void assertEnded(Outcome outcome, int status, String said) {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(status);
        assertThat(outcome.said()).contains(said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--replace", "--check", "--confirm-watchdog=r1"})
    void noOtherOptionConfirms(String option) throws IOException {
        runs(watched());

        assertRefused(run(watched().remote("r11").param("r11", "server", "127.0.0.2"), "--keys-in-place " + option),
                "--confirm-watchdog=r11");
    }

    @Test
    void theOptionConfirms() {
        assertEnded(run(watched(), "--replace --confirm-watchdog=r0,r1"), 0, "Relying on your confirmation");
    }

    @Test
    void thePromptNeedsItsOwnWord() {
        assertRefused(script(watched()).atTerminal(List.of("to continue: =>yes", "to continue: =>yes"), environment()), "Type \"confirm\"");
        assertEnded(script(watched()).atTerminal(List.of("to continue: =>yes", "to continue: =>confirm"), environment()), 0,
                "Everything runs");
    }

    @Test
    void aFailedCheckCannotBeConfirmed() throws IOException {
        Files.writeString(folder.resolve("answer"), HEALTHY + "sbd=failed\n");

        assertRefused(run(watched(), "--replace --confirm-watchdog"), "sbd_remote is not running");
    }

    @Test
    void sbdMustStillRunAfterThePush() throws IOException {
        standIn("ssh", "#!/bin/sh\necho '" + HEALTHY + "'; [ ! -e \"$CLUSTER_DIR/pushed.xml\" ] || echo sbd=failed\n");

        assertEnded(run(watched(), "--replace"), 1, "Stopped after the new configuration was applied");
    }

    @Test
    void otherRunsAtMostWarn() throws IOException {
        Files.writeString(folder.resolve("answer"), HEALTHY + "sbd=failed\n");
        Files.writeString(folder.resolve("former.xml"), cib(watched()));

        assertEnded(run(watched(), "--plan"), 3, "will rely on the watchdog");
        assertEnded(run(watched(), "--dry-run"), 0, "cib-push");
        assertEnded(run(watched(), "--offline file.xml"), 0, "does not verify");
        assertEnded(run(unwatched(), "--replace --back former.xml"), 0, "does not verify");
        runs(watched());
        assertEnded(run(watched().resource("web"), "--replace"), 0, "Everything runs");
        assertEnded(run(watched(), "--check"), 0, "read the warnings above");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SBD_WATCHDOG_TIMEOUT="30"            | verified
            sbd=inactive;pacemaker=inactive      | verified
            host=r1.example;SBD_OPTS="-n r1 -v"  | verified
            SBD_WATCHDOG_TIMEOUT=59              | failed
            SBD_WATCHDOG_TIMEOUT=0               | failed
            SBD_PACEMAKER=no                     | failed
            device=/dev/zero                     | failed
            enabled=disabled                     | failed
            installed=no                         | failed
            host=r1.example                      | not verified
            edited=yes                           | not verified
            SBD_OPTS=-W -W                       | not verified
            SBD_DEVICE=/dev/sdb                  | not verified
            """)
    void distinguishesFailedFromUnknown(String values, String verdict) throws IOException {
        RealTool.require("python3");
        runs(watched());
        Files.writeString(folder.resolve("answer"), HEALTHY + values.replace(';', '\n'));

        assertEnded(new ScriptRun(folder, "python3 helper.py watchdogs live.xml present unverified r1").run(environment()),
                verdict.equals("failed") ? 1 : 0, "r1: " + verdict);
    }

    private List<String> newlyWatched(String before, String after) throws IOException {
        Files.writeString(folder.resolve("old.xml"), before);
        Files.writeString(folder.resolve("new.xml"), after);
        Outcome outcome = RealTool.require("python3").run(folder, "helper.py", "new-watchdogs", "old.xml", "new.xml");
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output().lines().toList();
    }

    private void assertOnlyThisDirectionIsNew(Designs before, Designs after) throws IOException {
        assertThat(newlyWatched(cib(before), cib(after))).containsExactly("r1");
        assertThat(newlyWatched(cib(after), cib(before))).isEmpty();
    }

    @Test
    void findsEveryNewReliance() throws IOException {
        assertOnlyThisDirectionIsNew(unwatched().property(WAIT, "0s"), unwatched().property(WAIT, "-1"));
        assertOnlyThisDirectionIsNew(unwatched(), unwatched().property("fencing-watchdog-timeout", "1min"));
        assertOnlyThisDirectionIsNew(watched(), watched().property(WAIT, "20"));
        assertOnlyThisDirectionIsNew(watched().property("stonith-enabled", "false"), watched());
        assertOnlyThisDirectionIsNew(watched().meta("r1", "target-role", "Stopped"), watched());
        assertOnlyThisDirectionIsNew(watched().level("r1", 1, "bmc"), watched());
        assertOnlyThisDirectionIsNew(watched().level("r1", 1, "bmc"), watched().level("r1", 1, "bmc").level("r1", 2, "watchdog"));
        assertOnlyThisDirectionIsNew(watched().fence("own", "fence_ipmilan", "r1"), watched());
        assertOnlyThisDirectionIsNew(watched().fence("watchdog", "fence_watchdog", "node1"),
                watched().fence("watchdog", "fence_watchdog", "node1", "R1"));
        assertThat(newlyWatched(cib(watched()), cib(watched().param("r1", "server", "127.0.0.2")))).containsExactly("r1");
        assertThat(newlyWatched(cib(watched()), cib(watched().guest("vm", "guest")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"target-pattern='^r[[:digit:]]'", "target-attribute='rack' target-value='a'"})
    void followsIndirectLevels(String target) throws IOException {
        String byBmc = cib(watched().level("r1", 1, "bmc")).replace("target=\"r1\"", target).replace("</nodes>",
                "<node uname='r1'><instance_attributes><nvpair name='rack' value='a'/></instance_attributes></node></nodes>");

        assertThat(newlyWatched(byBmc, byBmc.replace("devices=\"bmc\"", "devices=\"watchdog\""))).containsExactly("r1");
    }

    @Test
    void joiningDoesNotRelyOnANodeThatLaterLevelsExclude() throws IOException {
        assertThat(newlyWatched(cib(unwatched()), cib(watched().level("r1", 1, "bmc").remote("r2")))).containsExactly("r2");

        RealTool.require("python3").run(folder, "helper.py", "joining", "old.xml", "new.xml", "joining.xml", "r2");

        assertThat(newlyWatched(cib(unwatched()), Files.readString(folder.resolve("joining.xml")))).isEmpty();
    }
}
