package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.source.Source;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Sbd;

/// What nodes say beside the configuration.
class SurveyTest {

    private static Imported read(String watchdog, NamedText... surveys) throws UnusableFileException {
        List<NamedText> files = new java.util.ArrayList<>(List.of(new NamedText("cib.xml", """
                <cib><configuration>
                  <crm_config><cluster_property_set id="o">
                    <nvpair id="w" name="have-watchdog" value="%s"/>
                  </cluster_property_set></crm_config>
                  <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
                </configuration></cib>
                """.formatted(watchdog))));
        files.addAll(List.of(surveys));
        return Importer.read(files, false);
    }

    @Test
    void aReportSaysProcessorsMemoryVersionsAndSbd() throws Exception {
        Design design = Importer.read(Source.read(
                Path.of("src/test/resources/forms/archives/sosreport-node1-2026-01-01-example.tar.xz").toString()).files(), false).design();
        Host host = design.topology().named(Host.class, "node1").orElseThrow();

        assertThat(host.cores()).contains(32);
        assertThat(host.memory()).contains(128_000);
        assertThat(design.info().pacemaker()).contains("2.1");
        assertThat(design.info().pcs()).contains("0.11");
        assertThat(design.topology().cluster().sbd().map(Sbd::disks)).contains(
                List.of("/dev/disk/by-id/scsi-0example-1", "/dev/disk/by-id/scsi-0example-2"));
    }

    @Test
    void sbdWithoutDisksCountsOnlyIfTheClusterKnowsOfAWatchdog() throws Exception {
        NamedText settings = new NamedText("sbd", "# sbd\nSBD_DEVICE=\"\"\nSBD_WATCHDOG_TIMEOUT='10'\nSBD_OPTS=\"-n a\"\n");

        assertThat(read("true", settings).design().topology().cluster().sbd())
                .contains(new Sbd(List.of(), Map.of("SBD_WATCHDOG_TIMEOUT", "10"), Map.of()));
        assertThat(read("false", settings).design().topology().cluster().sbd()).isEmpty();
    }

    @Test
    void nodesWithOtherSettingsAreNamed() throws Exception {
        Imported imported = read("true", new NamedText("a/sbd", "SBD_DELAY_START=no\nSBD_OPTS=\"-n a\"\n", "a"),
                new NamedText("b/sbd", "SBD_DELAY_START=yes\nSBD_OPTS=\"-n b\"\n", "b"));

        assertThat(imported.problems()).extracting(FileProblem::message).contains("The SBD settings differ on b.");
        assertThat(read("true", new NamedText("sbd1", "SBD_DELAY_START=no\n"), new NamedText("sbd2", "SBD_DELAY_START=yes\n")).problems())
                .extracting(FileProblem::message).contains("The SBD settings differ on sbd2.");
    }

    @Test
    void aMachineIsThatOfItsNode() throws Exception {
        Design design = read("false", new NamedText("b/lscpu", "CPU(s): 64\nCore(s) per socket: 16\nSocket(s): 2\n", "b")).design();

        assertThat(design.topology().named(Host.class, "a").flatMap(Host::cores)).isEmpty();
        assertThat(design.topology().named(Host.class, "b").flatMap(Host::cores)).isEqualTo(Optional.of(32));
    }

    @Test
    void aMachineMayHaveTerabytes() throws Exception {
        Design design = read("false", new NamedText("a/meminfo", "MemTotal:       6442450944 kB\n", "a")).design();

        assertThat(design.topology().named(Host.class, "a").flatMap(Host::memory)).contains(6 << 20);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';',
            value = {"pacemaker-2.1.7-5.el9.x86_64   Thu Jan  1 00:00:00 2026; 2.1", "ii  pacemaker  3.0.1-1  amd64  resource manager; 3.0",
                    "pacemaker                SUSE Linux Enterprise 15     2.1.5+20221208-150500.6; 2.1", "pacemaker 2.0.5-2; 2.0"})
    void versionsStandInEveryListOfPackages(String line, String version) throws Exception {
        assertThat(read("false", new NamedText("packages", line + "\n")).design().info().pacemaker()).contains(version);
    }

    @Test
    void aloneItIsNoCluster() {
        assertThatThrownBy(() -> Importer.read(List.of(new NamedText("sbd", "SBD_DEVICE=/dev/sdb\n")), false))
                .hasMessage("sbd: This file cannot be imported on its own. Add a CIB or a corosync.conf.");
    }

    @Test
    void theNameThatSbdHasForItsNodeIsLeftOutAndTold() throws Exception {
        Imported imported = read("true", new NamedText("sbd", "SBD_OPTS=\"-v -n a\"\n"));

        assertThat(imported.design().topology().cluster().sbd().map(Sbd::options)).contains(Map.of("SBD_OPTS", "-v"));
        assertThat(imported.problems()).extracting(FileProblem::message)
                .anyMatch(text -> text.startsWith("-n a in SBD_OPTS is not imported"));
    }

    @Test
    void theNamesThatTheClusterUsesAreKept() throws Exception {
        NamedText conf = new NamedText("corosync.conf", """
                totem {
                    version: 2
                }
                nodelist {
                    node {
                        ring0_addr: a
                        nodeid: 1
                    }
                    node {
                        ring0_addr: 192.0.2.2
                        name: b
                        nodeid: 2
                    }
                }
                """);

        Design design = read("false", conf, new NamedText("hosts", "127.0.1.1 a.example A\n"),
                new NamedText("b/hosts", "192.0.2.2 b\n127.0.1.1 b\n192.0.2.1 a\n192.0.2.9 printer\n")).design();

        assertThat(design.topology().all(Host.class).map(Host::resolves))
                .containsExactly(Map.of("a", "127.0.1.1"), Map.of("a", "192.0.2.1", "b", "127.0.1.1"));
    }

    @Test
    void interfacesAreKeptWithTheirOtherNames(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("crm.txt"), """
                node 1: a
                node 2: b
                primitive vip IPaddr2 params ip=192.0.2.9 nic=en0
                """);
        String links = "1: lo: <LOOPBACK,UP> mtu 65536\n2: eth0: <BROADCAST,UP> mtu 1500\n";
        Files.writeString(Files.createDirectory(folder.resolve("a")).resolve("ip_address"), links + "    altname en0\n");
        Files.writeString(Files.createDirectory(folder.resolve("b")).resolve("ip_address"), links);

        assertThat(Importer.read(Source.read(folder.toString()).files(), false).design().topology().all(Host.class).map(Host::interfaces))
                .containsExactly(Map.of("lo", "", "eth0", "", "en0", ""), Map.of("lo", "", "eth0", ""));
    }

    @Test
    void aLaterImportReplacesInterfacesAndNames() throws Exception {
        String links = "1: lo: <LOOPBACK,UP> mtu 65536\n2: eth0: <BROADCAST,UP> mtu 1500\n";
        Design first = read("false", new NamedText("a/ip", links), new NamedText("hosts", "127.0.1.1 a\n")).design();
        Imported later = read("false", new NamedText("a/ip", links.replace("eth0", "eno1")), new NamedText("hosts", "192.0.2.1 a\n"));
        Host host = Importer.surveyed(first, later).topology().named(Host.class, "a").orElseThrow();

        assertThat(first.topology().named(Host.class, "a").orElseThrow().resolves()).containsKey("a");
        assertThat(host.interfaces()).containsOnlyKeys("lo", "eno1");
        assertThat(host.resolves()).isEmpty();
    }

    @Test
    void onlyLastingInterfacesAndAddressesAreKept() throws Exception {
        String listed = """
                1: lo: <LOOPBACK,UP> mtu 65536
                    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00
                    inet 127.0.0.1/8 scope host lo
                    inet6 ::1/128 scope host
                2: eth0: <BROADCAST,UP> mtu 1500
                    inet 192.0.2.1/24 brd 192.0.2.255 scope global eth0
                    inet6 2001:db8::5054:ff:fe00:1/64 scope global dynamic mngtmpaddr
                    inet6 fe80::5054:ff:fe00:1/64 scope link
                3: vnet7: <BROADCAST,UP> mtu 1500
                """;
        String inOneLine = "1: lo    inet 127.0.0.1/8 scope host lo\n2: eth0    inet 192.0.2.2/24 scope global eth0\n";
        Design design = read("false", new NamedText("a/ip", listed), new NamedText("b/ip", inOneLine)).design();

        assertThat(design.topology().all(Host.class).map(Host::interfaces)).containsExactly(
                Map.of("lo", "127.0.0.1/8 ::1/128", "eth0", "192.0.2.1/24 2001:db8::/64"),
                Map.of("lo", "127.0.0.1/8", "eth0", "192.0.2.2/24", "*", ""));
    }
}
