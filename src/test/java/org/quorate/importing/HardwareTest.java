package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.importing.source.Source;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Machines and networks from the files of support reports, under the names that they have there.
class HardwareTest {

    private static final String LISTING = """
            node 1: a.example.com
            node 2: b.example.com
            primitive vip IPaddr2 params ip=198.51.100.80
            primitive vm VirtualDomain params config="/shared/web.xml"
            primitive far ocf:pacemaker:remote
            """;
    private static final String CONF = """
            totem {
              version: 2
            }
            nodelist {
              node {
                name: a.example.com
                nodeid: 1
                ring0_addr: 192.0.2.11
              }
              node {
                name: b.example.com
                nodeid: 2
                ring0_addr: b-ring
              }
            }
            """;
    private static final String BRIDGE_ON_A_BOND = """
            1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN
                inet 127.0.0.1/8 scope host lo
            2: eno1: <BROADCAST,MULTICAST,SLAVE,UP> mtu 1500 qdisc mq master up0 state UP
            3: eno2: <BROADCAST,MULTICAST,SLAVE,UP> mtu 1500 qdisc mq master up0 state UP
            4: up0: <BROADCAST,MULTICAST,MASTER,UP> mtu 1500 qdisc noqueue state UP
            5: up0.7@up0: <BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue master br0 state UP
            6: br0: <BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue state UP
                inet 192.0.2.11/24 brd 192.0.2.255 scope global br0
                inet6 fe80::1/64 scope link
            7: eno3: <BROADCAST,MULTICAST,UP> mtu 1500 qdisc mq state UP
                inet 198.51.100.80/24 scope global eno3
                inet6 2001:db8::11/64 scope global
            8: virbr0: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue state DOWN
                inet 192.168.122.1/24 brd 192.168.122.255 scope global virbr0
            """;

    @TempDir
    private Path folder;

    private void write(String node, String path, String text) throws IOException {
        Path file = folder.resolve("sosreport-%s-01234567-2026-01-01-abcdefg".formatted(node)).resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @BeforeEach
    void cluster() throws IOException {
        write("a", "sos_commands/pacemaker/crm_configure_show", LISTING);
        write("a", "etc/corosync/corosync.conf", CONF);
        write("a", "etc/hosts", "127.0.1.1 a\n192.0.2.12\tb-ring b # the other\n");
    }

    private Imported imported() throws Exception {
        return Importer.read(Source.read(folder.toString()).files(), false);
    }

    private static Host host(Design design) {
        return design.topology().named(Host.class, "a.example.com").orElseThrow();
    }

    private List<String> warnings() throws Exception {
        return new Checker(RuleCatalogue.standard()).check(imported().design()).findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO).map(Finding::rule).toList();
    }

    @Test
    void subnetsBecomeNetworksAndABondIsSeenBelowBridgeAndVlan() throws Exception {
        List<String> before = warnings();
        write("a", "sos_commands/networking/ip_-d_address", BRIDGE_ON_A_BOND);
        Design design = imported().design();

        assertThat(design.topology().all(Network.class)).extracting(network -> network.subnet().orElseThrow(), Network::bonded)
                .containsExactly(tuple("192.0.2.0/24", true), tuple("2001:db8::/64", false));
        assertThat(host(design).ports()).extracting(port -> port.address().orElseThrow()).containsExactly("192.0.2.11", "2001:db8::11");
        assertThat(Links.of(Facts.of(design.topology())).network(0)).contains(ElementId.of("ring0"));
        assertThat(warnings()).isEqualTo(before);
    }

    @Test
    void aBondOfOneCardIsNone() throws Exception {
        write("a", "network.txt", BRIDGE_ON_A_BOND.replaceFirst(" master up0", ""));

        assertThat(warnings()).contains("NET-05");
    }

    @Test
    void aVirtualMachineDoesNotKnowWhetherItsLinkIsBonded() throws Exception {
        write("a", "sos_commands/networking/ip_-o_addr", "2: eth0    inet 192.0.2.11/24 scope global dynamic eth0\\   valid_lft 9sec\n");
        assertThat(warnings()).contains("NET-05", "NET-13");

        write("a", "sos_commands/processor/lscpu", "CPU(s): 2\nHypervisor vendor: KVM\n");
        assertThat(warnings()).doesNotContain("NET-05");
    }

    @ParameterizedTest
    @CsvSource({"KiB, 4194304, 4096", "G, 4, 4096", "GB, 4, 3814", "bytes, 1073741824, 1024"})
    void libvirtHasTheSizesOfVirtualMachines(String unit, long amount, int mebibytes) throws Exception {
        write("a", "etc/libvirt/qemu/web.xml", """
                <!-- made by libvirt -->// break
                <domain type='kvm'>
                  <name>web</name>
                  <memory unit='%s'>%d</memory>
                  <vcpu placement='static' current='2'>8</vcpu>
                </domain>
                """.formatted(unit, amount));

        assertThat(imported().design().topology().all(VirtualMachine.class)).extracting(VirtualMachine::cores, VirtualMachine::memory)
                .containsExactly(tuple(Optional.of(2), Optional.of(mebibytes)));
    }

    @Test
    void theWatchdogIsTheOneThatSbdOpensAndTheDiskHasTheTimeouts() throws Exception {
        write("a", "etc/sysconfig/sbd", "SBD_DEVICE=/dev/sdb\nSBD_WATCHDOG_DEV=/dev/watchdog1\n");
        write("a", "sos_commands/watchdog/wdctl_.dev.watchdog0", "Device:        /dev/watchdog0\nIdentity:      iTCO_wdt [version 2]\n");
        write("a", "sos_commands/watchdog/wdctl_.dev.watchdog1", "Device:        /dev/watchdog1\nIdentity:      Software Watchdog\n");
        write("a", "sbd.txt", "Sector size        : 512\nTimeout (watchdog) : 15\nTimeout (msgwait)  : 30\n");

        assertThat(host(imported().design()).watchdog()).contains("softdog");
        assertThat(imported().design().topology().cluster().sbd().map(Sbd::header)).contains(Map.of("watchdog", 15, "msgwait", 30));
    }

    @Test
    void eachNodeHasItsPlatformAndRemoteNodesTheirSize() throws Exception {
        write("a", "sos_commands/rpm/sh_-c_rpm_--nodigest_-qa_--qf", "pacemaker-cli-9.9.9-1.x86_64\npacemaker-2.1.7-5.el9.x86_64\n");
        write("b", "sos_commands/dpkg/dpkg_-l", "ii  pacemaker  2.1.5-1  amd64\n");
        write("far", "memory.txt", "node 0 cpus: 0 1\nMemTotal:  2097152 kB\n");
        write("far", "sysstats.txt", "processor\t: 0\nphysical id\t: 0\ncpu cores\t: 6\nprocessor\t: 1\nphysical id\t: 1\n");
        Topology topology = imported().design().topology();

        assertThat(topology.all(ClusterNode.class).flatMap(node -> node.platform().stream()))
                .containsExactly("Pacemaker 2.1.7", "Pacemaker 2.1.5");
        assertThat(topology.named(Host.class, "far").flatMap(Host::memory)).contains(2048);
        assertThat(topology.named(Host.class, "far").flatMap(Host::cores)).contains(12);
    }

    @Test
    void hardwareOfNoNodeIsNamed() throws Exception {
        write("other", "proc/meminfo", "MemTotal:  2097152 kB\n");

        assertThat(imported().problems()).anyMatch(problem -> problem.message().startsWith("The hardware of other is not imported"));
    }

    @Test
    void anImportFillsInWhatIsOpenAndOnlyAnotherValueIsDrift() throws Exception {
        Design bare = imported().design();
        write("a", "proc/meminfo", "MemTotal:  8388608 kB\n");
        write("a", "network.txt", BRIDGE_ON_A_BOND);
        Design filled = Importer.into(bare, imported()).design();

        assertThat(Importer.drifted(bare, imported())).isEqualTo(bare);
        assertThat(host(filled)).isEqualTo(host(imported().design()));
        write("a", "proc/meminfo", "MemTotal:  8300000 kB\n");
        assertThat(Importer.into(filled, imported()).changes()).isEmpty();
        write("a", "proc/meminfo", "MemTotal:  4194304 kB\n");
        assertThat(host(Importer.drifted(filled, imported())).memory()).contains(4096);
    }
}
