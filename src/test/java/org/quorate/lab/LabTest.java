package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Runs labs side by side as an ordinary user, and inspects them from within their own namespaces.
@Tag("realcluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LabTest {

    private Path folder;
    private LabUser user;
    private String design;
    private CompletableFuture<String> scenario;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        user = new LabUser(folder);
        design = user.copy("src/test/resources/lab/pair.yaml");
        scenario = inBackground("lab", "test", design);
        CompletableFuture.allOf(inBackground("lab", "up", design, state("first")), inBackground("lab", "up", design, state("second")))
                .join();
    }

    @AfterAll
    void end() {
        Stream.of("first", "second").flatMap(this::owner).forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    @Order(1)
    void nothingRemainsAfterItsOwnerIsKilled() {
        ProcessHandle owner = owner("second").findFirst().orElseThrow();
        List<ProcessHandle> processes = owner.descendants().toList();
        assertThat(processes).hasSizeGreaterThan(20);

        owner.destroyForcibly();

        awaitEnd(processes);
        assertThat(folder.resolve("second")).doesNotExist();
    }

    @Test
    void theClusterToolsWork() {
        assertThat(shell("pcs status nodes; crm_mon --output-as=xml")).contains("Online: one two", "with_quorum=\"true\"");
        assertThat(user.output("lab", "status", state("first"))).containsPattern("guest +on +online");
    }

    @Test
    void noInterfaceLeadsOutOfTheLab() throws IOException {
        ProcessHandle outermost = owner("first").flatMap(ProcessHandle::children)
                .filter(each -> each.info().command().orElse("").endsWith("unshare")).findFirst().orElseThrow();

        assertThat(interfaces(shell("cat /proc/net/dev"))).containsExactlyInAnyOrder("lo", "eth0");
        assertThat(interfaces(Files.readString(Path.of("/proc/" + outermost.pid() + "/net/dev"))))
                .containsExactlyInAnyOrder("lo", "switch", "port1", "port2", "port3");
        assertThat(Files.readString(Path.of("/proc/" + outermost.pid() + "/net/route")).lines().skip(1)).isEmpty();
    }

    @Test
    void onlyProgramsAreVisibleAndTheyAreReadOnly() {
        assertThat(shell("ls -A /; ls -A /root; ! test -e " + design).lines())
                .containsExactlyInAnyOrder("bin", "dev", "etc", "lib", "lib64", "proc", "root", "run", "sbin", "tmp", "usr", "var");
        assertThat(shell("cat /proc/mounts").lines()).allMatch(line -> line.matches(
                "(root|lab) \\S+ tmpfs .*|usr /usr overlay ro,.*|proc /proc .*|\\S+ (/dev/(null|zero|u?random)|/proc/sysrq-trigger) .*"));
        assertThat(shell("env; cat /proc/1/environ")).doesNotContain("DESKTOP_VARIABLE");
    }

    @Test
    void thereIsNoDiskWatchdogOrSysrq() {
        assertThat(shell("ls /dev; test ! -e /proc/sysrq-trigger -o /proc/sysrq-trigger -ef /dev/null; test ! -w /proc/sys/kernel/panic")
                .lines()).containsExactlyInAnyOrder("fd", "null", "random", "shm", "urandom", "zero");
    }

    @Test
    void noProcessIsRootOrCanMount() {
        assertThat(shell("cat /proc/1/uid_map").strip()).matches("0 +[1-9]\\d* +1");
        long sysAdmin = 1L << 21;
        assertThat(shell("grep -h CapBnd /proc/1/status /proc/self/status | cut -f2").lines()).hasSize(2)
                .allMatch(mask -> (Long.parseLong(mask, 16) & sysAdmin) == 0);
    }

    @Test
    void allProcessesHaveLowPriority() {
        assertThat(shell("ps -eo ni=").lines().map(String::strip).map(Integer::valueOf)).hasSizeGreaterThan(8).allMatch(nice -> nice >= 10);
    }

    @Test
    void everyAgentIsAStandIn() {
        assertThat(shell("grep -L 'Stands in for' /usr/sbin/fence_* /usr/lib/ocf/resource.d/*/* | cat")).isEmpty();
    }

    @Test
    void noPathFromTheDesignIsExecuted() {
        shell("printf '#!/bin/sh\\ntouch /tmp/executed\\n' > /tmp/named; chmod +x /tmp/named");

        user.output("lab", "do", state("first"), "standby:two");

        assertThat(shell("crm_resource -r script --force-check > /dev/null; crm_resource -Q -r service --locate; ls /tmp").lines())
                .containsExactly("one", "named");
    }

    @Test
    void mistakesLeaveTheLabRunning() {
        assertThat(user.quorate("lab", "do", state("first"), "fail:three").code()).isEqualTo(2);
        assertThat(user.quorate("lab", "shell", state("first"), "three").code()).isEqualTo(2);
        assertThat(user.quorate("lab", "up", state("first"), design).code()).isEqualTo(2);
        assertThat(user.quorate("lab", "shell", state("first"), "one", "--", "sh", "-c", "exit 5").code()).isEqualTo(5);
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void nothingRemainsAfterDown() {
        List<ProcessHandle> processes = owner("first").flatMap(each -> Stream.concat(Stream.of(each), each.descendants())).toList();
        assertThat(processes).hasSizeGreaterThan(20);

        user.output("lab", "down", state("first"));

        assertThat(folder.resolve("first")).doesNotExist();
        awaitEnd(processes);
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void aNodeFailsAsPredicted() {
        assertThat(scenario.join()).containsPattern("two +fence at \\d+ s +fence at").containsPattern("service +one, .* one, ");
    }

    private CompletableFuture<String> inBackground(String... arguments) {
        return CompletableFuture.supplyAsync(() -> user.output(arguments), Thread.ofPlatform()::start);
    }

    private String state(String name) {
        return "--state=" + folder.resolve(name);
    }

    private String shell(String script) {
        return user.output("lab", "shell", state("first"), "one", "--", "sh", "-ec", script);
    }

    /// Finds the background process by its unique state folder.
    private Stream<ProcessHandle> owner(String name) {
        return ProcessHandle.allProcesses().filter(each -> commandLine(each).contains(state(name)));
    }

    /// Empty once a process has ended, even if no parent has collected its exit code.
    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException _) {
            return "";
        }
    }

    private static void awaitEnd(List<ProcessHandle> processes) {
        CompletableFuture.allOf(processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, 30, TimeUnit.SECONDS).join();
        assertThat(processes.stream().filter(ProcessHandle::isAlive).map(LabTest::commandLine)).allMatch(String::isEmpty);
    }

    /// Omits the inactive tunnel devices that some kernels add to every namespace.
    private static Stream<String> interfaces(String table) {
        return table.lines().skip(2).map(line -> line.split(":", 2)[0].strip())
                .filter(name -> !name.matches("(sit|tunl|gre|gretap|erspan|ip6tnl|ip6gre|ip6?_vti)0"));
    }
}
