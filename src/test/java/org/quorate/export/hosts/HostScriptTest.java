package org.quorate.export.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Distribution;

/// Runs the host script on a private copy of this machine. systemd and apt are stand-ins; the emulated machines have the real ones.
class HostScriptTest {

    private static final Path FIXTURES = Path.of("src/test/resources/hosts").toAbsolutePath();
    private static final String APPLY = "HACLUSTER_PASSWORD='one $word' bash hosts.sh --apply";
    private static final String CHECK = "HACLUSTER_PASSWORD='one $word' bash hosts.sh";
    private static final String ALL_FILES = "find upper -type f -exec md5sum {} + | sort";
    private static final String JOINED = "head -c 256 /dev/urandom >/etc/pacemaker/authkey; chown hacluster /etc/pacemaker/authkey";

    @TempDir
    Path folder;

    @BeforeEach
    void exportTheScript() throws IOException, UnusableFileException {
        RealTool.require("pcs");
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "only root can copy this machine");
        export(DesignFile.read(FIXTURES.resolve("design.yaml")).design());
    }

    private void export(Design design) throws IOException {
        Files.writeString(folder.resolve("hosts.sh"), new HostsExporter().export(design, ExportOptions.DEFAULT).text());
    }

    private Outcome on(String host, String commands) {
        return RealTool.require("unshare").run(folder, "--mount-proc", "--net", "--uts", "--pid", "--fork", "bash",
                FIXTURES.resolve("enter").toString(), host, host.startsWith("remote") ? "192.0.2.21" : "192.0.2.11", commands);
    }

    private static List<String> failures(Outcome outcome) {
        assertThat(outcome.error()).isEmpty();
        List<String> failed = outcome.output().lines().filter(line -> line.startsWith("failed")).toList();
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(failed.isEmpty() ? 0 : 1);
        return failed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"node1", "remote1"})
    void onlyTheFirstApplyChangesTheMachine(String host) {
        String fresh = on(host, ALL_FILES).output();
        assertThat(failures(on(host, CHECK))).isNotEmpty();
        assertThat(on(host, ALL_FILES).output()).isEqualTo(fresh);

        Outcome applied = on(host, APPLY);
        assertThat(failures(applied)).isEmpty();
        assertThat(applied.output()).containsSubsequence("Changes:", "systemctl enable --now pcsd", "passed").doesNotContain("one $word");
        String prepared = on(host, ALL_FILES).output();
        assertThat(on(host, APPLY).output()).contains("No routine changes");
        assertThat(on(host, ALL_FILES).output()).isEqualTo(prepared).isNotEqualTo(fresh);
    }

    @Test
    void thePrintedCommandsPrepareARemoteNode() {
        on("remote1",
                "export HACLUSTER_PASSWORD='one $word'; for _ in 1 2; do bash hosts.sh | sed -n 's/^  run: //p' >run; bash run; done");
        assertThat(failures(on("remote1", CHECK))).isEmpty();
        assertThat(on("remote1", "cat /etc/default/sbd /etc/units/{pacemaker,sbd}_remote").output().lines())
                .containsExactly("SBD_PACEMAKER=yes", "SBD_WATCHDOG_TIMEOUT=\"30\"", "disabled inactive", "enabled inactive");
    }

    @ParameterizedTest
    @ValueSource(strings = {JOINED, "echo 'cluster_name: shop' >/etc/corosync/corosync.conf",
            "echo 'ring0_addr: 192.0.2.12' >>/etc/corosync/corosync.conf",
            "echo '<primitive/>' >/var/lib/pacemaker/cib/cib.xml",
            "echo 'Remote client connection accepted' | gzip >/var/log/pacemaker/pacemaker.log-1.gz",
            "echo PCMK_authkey_location=/srv/key >>/etc/default/pacemaker", "touch -d +1day /etc/pacemaker/authkey",
            "ln -s /bin/false /usr/local/bin/ss"})
    void aMachineThatMayBeInAClusterKeepsItsServicesAndSettings(String evidence) {
        String protectedFiles = ALL_FILES + " | grep -v -e etc/hosts -e units/pcsd";
        String before = on("remote1", "apt-get install sbd; " + evidence + "; " + protectedFiles).output();
        assertThat(String.join("\n", failures(on("remote1", APPLY)))).contains("hacluster", "SBD_WATCHDOG_TIMEOUT", "sbd_remote", "shop")
                .doesNotContain("does not resolve", "pcsd");
        assertThat(on("remote1", protectedFiles).output()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ln -sf /dev/null /dev/watchdog                        | no watchdog
            echo enabled inactive >/etc/units/sbd_remote          | sbd_remote is not running
            rm /usr/lib/ocf/resource.d/heartbeat/IPaddr2          | IPaddr2 is not installed
            rm /etc/units/shop                                    | Service shop is not installed
            systemctl disable sbd_remote                          | sbd_remote is disabled
            echo SBD_PACEMAKER=no >>/etc/default/sbd              | SBD_PACEMAKER is no
            echo SBD_OPTS=-nother >>/etc/default/sbd              | expected -n remote1
            chmod 644 /etc/pacemaker/authkey                      | wrong permissions
            chpasswd <<<hacluster:other                           | another password
            sed -i s/192.0.2.12/192.0.2.13/ /etc/hosts            | node2 resolves to 192.0.2.13
            systemctl disable --now systemd-timesyncd             | systemd-timesyncd is disabled
            iptables -A INPUT -p tcp --dport 3121 -j DROP         | 3121/tcp (pacemaker_remote) is blocked
            """)
    void eachBrokenPreparationIsTheOnlyFailure(String damage, String named) {
        on("remote1", APPLY + "; systemctl enable --now sbd_remote; systemctl enable --now pacemaker_remote; " + JOINED);
        assertThat(failures(on("remote1", damage + "; " + CHECK))).singleElement().asString().contains(named);
    }

    @Test
    void withoutPcsTheScriptStopsTheDefaultClusterAndConfiguresSbd() throws IOException {
        export(Designs.cluster().nodes(3).resource("own", "ocf:suse:own").sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "20").design());
        on("node1", APPLY);
        assertThat(on("node1", "cat /etc/default/sbd /etc/units/{corosync,sbd}").output().lines())
                .containsExactly("SBD_PACEMAKER=yes", "SBD_WATCHDOG_TIMEOUT=\"20\"", "disabled inactive", "enabled inactive");
    }

    @Test
    void aMachineThatJoinsDuringApplyStopsAtTheNextDisruptiveChange() {
        String joins = "echo 'echo cluster_name: shop >/etc/corosync/corosync.conf' | install /dev/fd/0 /usr/local/bin/chpasswd; ";
        assertThat(on("remote1", joins + APPLY).error()).contains("has just joined");
        assertThat(on("remote1", "cat /etc/units/{pcsd,pacemaker_remote}").output().lines()).containsOnly("enabled active");
    }

    /// Not every kernel has bonding and NFS, so `ip` reports the bridge bond0 as a bond, and `findmnt` reads the file mounts.
    @Test
    void bondsAndMountsAreChecked() throws IOException, UnusableFileException {
        export(DesignFile.read(Path.of("src/test/resources/cases/agreement/after-plan.yaml")).design());
        String output = on("node1", """
                ip() { command ip "$@" | sed '/^[0-9]*: bond0:/s/    bridge /    bond /'; }
                findmnt() { command findmnt --tab-file mounts "$@"; }
                source <(sed '$d' hosts.sh)
                check() { need_bond storage 10.0.3.0/24 2; }
                mounted() { echo "$1" >mounts; need_mount filer 10.0.3.14; }
                declare -f cluster_node | grep -E 'need_(bond|mount)'
                check
                ip link add name bond0 up type bridge; ip link add link bond0 name upper up type macvlan
                ip address add 10.0.3.11/24 dev eth0; check
                ip address del 10.0.3.11/24 dev eth0; ip address add 10.0.3.11/24 dev upper
                for n in 1 2; do ip link add name port$n up master bond0 type veth peer name switch$n; done
                ip link set dev switch1 up; check
                ip link set dev switch2 up; check
                ip address del 10.0.3.11/24 dev upper; ip address add 10.0.3.11/24 dev eth0; ip link set dev upper master eth0; check
                mounted 'other:/vms /vms nfs4 rw,clientaddr=10.0.3.14,addr=10.0.3.140 0 0'
                mounted 'filer:/vms /vms nfs4 ro,addr=10.0.3.14 0 0'
                mounted 'systemd-1 /vms autofs rw 0 0'
                mounted 'filer:/vms /vms nfs4 rw,vers=4.2,addr=10.0.3.14 0 0'
                """).output();

        assertThat(output.lines().filter(line -> !line.startsWith("  to do:")).map(line -> line.strip().replaceAll(" +", " ")))
                .containsExactly("need_bond ring0 10.0.0.0/24 2;", "need_bond storage 10.0.3.0/24 2;", "need_mount filer 10.0.3.14;",
                        "failed This machine has no address in 10.0.3.0/24 (the network storage)",
                        "failed eth0 (the network storage) is not on a bond",
                        "failed The bond bond0 (the network storage) has a link on 1 of 2 ports; expected 2",
                        "passed The bond bond0 (the network storage) has 2 ports with a link",
                        "passed The bond bond0 (the network storage) has 2 ports with a link",
                        "failed Nothing is mounted from 10.0.3.14 (the disks of VMs on filer)",
                        "failed /vms is mounted read-only (the disks of VMs on filer)",
                        "not checkable The NFS mount for the disks of VMs on filer: it is not mounted now, but an automount may provide it",
                        "passed /vms is mounted from 10.0.3.14 (the disks of VMs on filer)");
    }

    @Test
    void ownFirewallRulesAreNotTakenAsOpen() {
        assertThat(on("node1", "iptables -P INPUT DROP; " + CHECK).output()).contains("not checkable  Port 5405/udp");
    }

    @Test
    void debiansDefaultIsNoOtherClusterEvenWithANewKey() {
        assertThat(on("node1", JOINED + "; " + CHECK).output()).contains("belongs to no other cluster");
    }

    @Test
    void anotherMachineIsRefusedWithoutItsName() {
        String fresh = on("other", ALL_FILES).output();
        Outcome refused = on("other", APPLY);
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.error()).contains("other is not a machine of the design", "--as", "node1");
        assertThat(on("other", APPLY + " --as node9").exit()).isEqualTo(2);
        assertThat(on("other", ALL_FILES).output()).isEqualTo(fresh);
        assertThat(failures(on("other", APPLY + " --as node1"))).isEmpty();
        assertThat(on("NODE1.example.org", CHECK).output()).startsWith("node1: cluster node");
    }

    @Test
    void aFenceDeviceIsAskedOnlyForTheStatus() throws IOException {
        assertThat(on("node1", CHECK).output()).contains("not checkable  Fence device pdu, status of node2: set SECRET_PDU");
        assertThat(on("node1", "SECRET_PDU=$'right\\naction=off' " + CHECK).output()).contains("contains a control character");
        assertThat(on("node1", "SECRET_PDU=right " + APPLY).output()).contains("passed         Fence device pdu reports that node2 is on");
        assertThat(Files.readAllLines(folder.resolve("fence-input")))
                .containsExactly("nodename=node2", "password=right", "plug=7", "action=status");
        assertThat(failures(on("node1", "SECRET_PDU=hidden " + CHECK))).singleElement().asString()
                .contains("pdu cannot read the status of node2", "password=***").doesNotContain("hidden");
        assertThat(failures(on("node1", "SECRET_PDU=off " + CHECK))).singleElement().asString().contains("node2 is off");
    }

    @Test
    void aTraceShowsNoSecretAndAnUnusualStatusIsNotOn() {
        Outcome traced = on("node1", "SECRET_PDU=unsure HACLUSTER_PASSWORD=unsure bash -x hosts.sh");
        assertThat(traced.said()).contains("cannot read the status of node2: Status: FAILED").doesNotContain("unsure");
    }

    @Test
    void unsuccessfulFenceQueriesAreLimited() throws IOException {
        Designs design = Designs.cluster().nodes(2);
        for (int number = 1; number <= 11; number++) {
            design = design.fence("pdu" + number, "fence_recorder", "node1", "node2");
            if (number == 1 || number == 11) {
                export(design.design());
                assertThat(on("node1", "rm -f fence-input; " + CHECK).output()).contains("node2: correct the failed queries first");
                assertThat(Files.readAllLines(folder.resolve("fence-input"))).filteredOn("action=status"::equals)
                        .hasSize(Math.min(number, 10));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node1   | echo enabled-runtime active >/etc/units/shop        | not checkable  Service shop is enabled-runtime
            node1   | mv /etc/units/{shop,web}; ln -s web /etc/units/shop | run: systemctl disable web
            node1   | systemctl disable corosync                          | not checkable  Service corosync is running but
            node1   | mv /etc/units/{systemd-timesyncd,timemaster}        | passed         Service timemaster
            node1   | ln -s /usr/local/bin/{drop,iptables-legacy-save}    | not checkable  Port 5405/udp
            remote1 | chown root /etc/pacemaker/authkey                   | passed         /etc/pacemaker/authkey
            remote1 | echo PCMK_cert_file=/a >>/etc/default/pacemaker     | not checkable  The certificates
            """)
    void otherSetupsOfARunningClusterAreRecognised(String host, String setup, String line) {
        String dropRule = "echo 'echo :INPUT DROP' | install /dev/fd/0 /usr/local/bin/drop";
        assertThat(on(host, String.join("; ", JOINED, dropRule, setup, CHECK)).output()).contains(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chage -E 1 hacluster", "chage -d 1 -M 90 hacluster", "chown 0:0 /etc/pacemaker; chmod 700 /etc/pacemaker"})
    void thePrintedCommandRestoresTheAccessOfHacluster(String damage) {
        String items = "bash hosts.sh | grep -A 1 -E '^failed.*(hacluster|/etc/pacemaker)'";
        assertThat(on("node1", String.join("; ", JOINED, "chpasswd <<<hacluster:a", damage, items + " | tee items")).output()).isNotEmpty();
        assertThat(on("node1", "sed -n 's/^  run: //p' items | bash; " + items).said()).isEmpty();
    }

    @Test
    void aTimeServiceThatTheClusterManagesStaysDisabled() throws IOException {
        export(Designs.cluster().nodes(2).resource("time", "systemd:systemd-timesyncd.service").clone("times", "time").design());
        assertThat(on("node1", APPLY + " >first; " + APPLY).output()).contains("No routine changes", "does not start at boot");
    }

    @Test
    void onlyAClusterNodeMustResolveItsOwnNameToItsAddress() throws IOException {
        export(Designs.cluster().nodes(2).remote("remote1").param("remote1", "server", "remote1").design());
        String check = "printf '127.0.1.1 remote1\\n192.0.2.99 node1\\n' >/etc/hosts; " + CHECK;
        assertThat(failures(on("remote1", check))).noneMatch(line -> line.contains("The name remote1"));
        assertThat(failures(on("node1", check))).anyMatch(line -> line.contains("192.0.2.99, which this machine does not have"));
    }

    private void exportQualified(String first, String second) throws IOException, UnusableFileException {
        export(DesignText.parse("design", """
                quorate: 4
                cluster: {nodes: [{node: %s, addresses: [192.0.2.11]}, {node: %s, addresses: [192.0.2.12]}]}
                """.formatted(first, second)).design());
    }

    @ParameterizedTest
    @CsvSource({"ash, ash", "ash, ash.example.org ash", "ash.example.org, ash.example.org ash"})
    void qualifiedNamesWorkWithTheLoopbackLineOfDebian(String host, String names) throws IOException, UnusableFileException {
        exportQualified("ash.example.org", "elm.example.org");
        Outcome applied = on(host, "printf '\\n127.0.1.1 %s\\n' >>/etc/hosts; %s".formatted(names, APPLY));
        assertThat(failures(applied)).isEmpty();
        assertThat(applied.output()).startsWith("ash.example.org: cluster node");
        assertThat(on(host, "cat /etc/hosts").output()).contains("192.0.2.12 elm.example.org elm\n")
                .doesNotContain("11 ash.example.org ash");
    }

    @Test
    void theFullHostNameTellsDomainsApart() throws IOException, UnusableFileException {
        exportQualified("db.east.example", "db.west.example");
        assertThat(on("db", CHECK).error()).contains("matches several machines", "--as");
        assertThat(on("db", "printf '\\n127.0.1.1 db.east.example db\\n' >>/etc/hosts; " + APPLY).output()).startsWith("db.east.example:");
        assertThat(on("db", "cat /etc/hosts").output()).contains("192.0.2.12 db.west.example\n");
    }

    @ParameterizedTest
    @CsvSource({"debian-13, 12, fence-agents", "debian-12, 13, fence-agents-redfish", "debian-12, '', fence-agents-redfish"})
    void packagesFollowTheReleaseThatTheMachineRuns(String designed, String running, String packages) throws IOException {
        export(Distribution.find(designed).orElseThrow().applyTo(Designs.cluster().nodes(2).fence("bmc", "fence_redfish").design()));
        String setup = "rm /usr/sbin/fence_redfish; printf 'ID=debian\\nVERSION_ID=%s\\n' >/etc/os-release; ".formatted(running);
        assertThat(on("node1", setup + CHECK).output()).contains("--no-install-recommends " + packages + " &&");
    }

    @Test
    void aMissingPackageNamesItsRepository() throws IOException {
        Design design = Designs.cluster().nodes(2).resource("dlm", "ocf:pacemaker:controld").design();
        export(Distribution.find("rhel-9").orElseThrow().applyTo(design));
        assertThat(failures(on("node1", "rm -f /usr/sbin/dlm_controld; " + CHECK)))
                .anyMatch(line -> line.contains("dlm_controld is not installed; it needs the repository Resilient Storage"));
    }

    @Test
    void recommendedProgramsAndModulesAreChecked() throws IOException {
        export(Designs.cluster().nodes(2).resource("web", "ocf:heartbeat:apache").resource("disk", "ocf:heartbeat:gcp-pd-move").design());
        String remove = "rm -rf /usr/bin/{curl,wget} /usr/lib/python3/dist-packages/googleapiclient; ";
        assertThat(on("node1", remove + CHECK).output()).contains("recommends curl &&", "recommends python3-googleapi &&");
        assertThat(on("node1", "echo ID=rhel >/etc/os-release; ln -s /bin/true /usr/bin/wget; " + CHECK).output())
                .contains("passed         wget is installed").doesNotContain("curl", "googleapi");
    }

    @ParameterizedTest
    @CsvSource({"1min 50s, failed", "1min 51s, passed", "1h, passed", "infinity, passed", "'', not checkable"})
    void theStartTimeoutIsReadWithoutSystemdAnalyze(String timeout, String result) throws IOException {
        export(Designs.cluster().nodes(3).sbd().sbdOption("SBD_DELAY_START", "92").design());
        String setup = "ln -s /bin/false /usr/local/bin/systemd-analyze; echo %s >/etc/units/sbd.timeout; ".formatted(timeout);
        assertThat(on("node1", setup + CHECK).output()).containsPattern(result + " +The start timeout");
    }

    @ParameterizedTest
    @CsvSource({"5, passed", "70, failed"})
    void unknownSbdSettingsAreNotComparedWithDefaults(int seconds, String result) throws IOException {
        export(Designs.cluster().nodes(3).remote("remote1").property("stonith-watchdog-timeout", "60s")
                .cluster(cluster -> cluster.withImportedCib(true)).design());
        String setup = "printf 'SBD_WATCHDOG_DEV=/dev/watchdog0\\nSBD_WATCHDOG_TIMEOUT=" + seconds + "' >/etc/default/sbd; ";
        assertThat(on("remote1", setup + CHECK).output()).containsPattern(result + " +SBD_WATCHDOG_TIMEOUT")
                .contains("Verify manually: the SBD settings").doesNotContain("SBD_WATCHDOG_DEV");
    }

    @Test
    void aPasswordInTheDesignIsNotCopied() throws IOException {
        export(Designs.cluster().nodes(2).fence("pdu", "fence_recorder", "node2").param("pdu", "password", "in-the-open").design());
        assertThat(folder.resolve("hosts.sh")).content().doesNotContain("in-the-open");
        assertThat(on("node1", CHECK).output()).contains("not checkable  Fence device pdu");
    }

    @Test
    void aVmNeedsItsDefinitionUnlessTheClusterMountsIt() throws IOException {
        export(Designs.cluster().nodes(2).opaque("a").param("a", "config", "/etc/a.xml").opaque("b").param("b", "config", "/etc/b.xml")
                .opaque("c").param("c", "config", "/srv/vm/c.xml").resource("fs", "ocf:heartbeat:Filesystem")
                .param("fs", "directory", "/srv/vm").param("fs", "device", "/dev/sdx").design());
        Outcome checked = on("node1", """
                echo '<domain><name>a</name><devices><disk><source file="/srv/vmx/a.img"/></disk>
                <interface><source bridge="br7"/></interface></devices></domain>' >/etc/a.xml
                mkdir -p /etc/libvirt/qemu/autostart; ln -s /etc/a.xml /etc/libvirt/qemu/autostart
                """ + CHECK);
        assertThat(String.join("\n", failures(checked))).contains("VM a has autostart", "/srv/vmx/a.img", "br7", "/etc/b.xml", "/dev/sdx");
        assertThat(checked.output()).contains("not checkable  /srv/vm/c.xml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$(touch ran)", "';touch ran;'", "`touch ran`", "\";touch ran;\"", "\ntouch ran\n", "[$(touch ran)]", ";>ran"})
    void textOfTheDesignStaysText(String text) throws IOException {
        String name = "a" + text;
        export(Designs.cluster().named(name).nodes(3).addresses("node1", name).addresses("node2", "1:" + text).sbd("/dev/" + name)
                .sbdOption(name, "1").sbdOption("SBD_STARTMODE", name).resource("unit", "systemd:" + name)
                .resource("agent", "ocf:suse:" + name).fence("own", "fence_" + name, "node2").fence("pdu", "fence_recorder", "node2")
                .param("pdu", "ip", name).opaque("vm").param("vm", "config", name)
                .remote("remote1").param("remote1", "port", name).design());
        Outcome applied = on("node1", APPLY + "; " + APPLY + " --as remote1; . /etc/default/sbd; . /etc/default/pacemaker");
        assertThat(applied.output()).containsPattern("node1: \\d+ passed").containsPattern("remote1: \\d+ passed");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void shellcheckAcceptsTheScript() {
        assertThat(RealTool.require("shellcheck").run(folder, "hosts.sh").said()).isEmpty();
    }
}
