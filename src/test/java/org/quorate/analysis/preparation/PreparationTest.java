package org.quorate.analysis.preparation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.hosts.HostsExporter;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Distribution;

class PreparationTest {

    private static Map<Need, List<String>> needs(Facts facts, HostRole role) {
        return Preparation.of(facts).stream().filter(each -> each.role() == role).findFirst().orElseThrow().needs();
    }

    private static List<PreparationSummary> summaries(Design design) {
        return PreparationSummary.of(Preparation.of(Facts.of(design.topology())));
    }

    private static Designs withDisk() {
        return Designs.cluster().nodes(2).links(1).remote("remote1").remote("remote2").sbd("/dev/a")
                .fence("disk", "fence_sbd", "node1", "node2", "remote1");
    }

    @Test
    void eachRoleListsItsOwnNeeds() {
        List<PreparationSummary> all = summaries(FixedDesigns.named("three-node-remotes-guests"));
        assertThat(all).extracting(PreparationSummary::title).containsExactly("node1 to node3, cluster nodes",
                "remote1 and remote2, remote nodes", "guest1 to guest4, guest nodes", "All of these machines");
        assertThat(all.getFirst().topics().get("Open ports")).contains("2224/tcp", "5405/udp", "5406/udp", "22/tcp", "49152-49215/tcp");
        assertThat(all.getFirst().topics().get("Agents")).as("pcs reads the metadata here").contains("apache");
        assertThat(all.get(1).topics()).containsEntry("Watchdog", "/dev/watchdog").containsEntry("Installed and disabled", "backup");
        assertThat(all.get(2).topics())
                .containsEntry("Configured applications", "apache (on guest1 and guest2); pgsql (on guest3); postfix (on guest4)");
        assertThat(all.get(2).topics().get("Disabled if installed")).contains("sbd_remote", "postgresql (on guest3)");
        assertThat(all.getLast().topics()).containsKeys("Time", "Account");
    }

    private static Map<Need, List<String>> schoolNeeds(String old, String replacement) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/cases/agreement/after-plan.yaml")).replace(old, replacement);
        return needs(Facts.of(DesignText.parse("school", text).design().topology()), HostRole.CLUSTER_NODE);
    }

    @Test
    void nodesNeedTheirBondsAndTheStorageOfVms() throws Exception {
        List<String> all = List.of("node1", "node2", "node3");

        assertThat(schoolNeeds("", "")).containsEntry(new Need.Bond("ring0", "10.0.0.0/24", 2), all)
                .containsEntry(new Need.Bond("storage", "10.0.3.0/24", 2), all)
                .containsEntry(new Need.NfsMount("filer", List.of("10.0.3.14")), all);
        assertThat(schoolNeeds("protocol: NFS", "protocol: iSCSI"))
                .containsEntry(new Need.ManualCheck("access to the disks of VMs on filer (iSCSI)"), all);
        assertThat(schoolNeeds("- {network: storage, through: sw-1-2}", "- {network: storage, through: sw-1-2, address: 10.0.3.99}"))
                .containsEntry(new Need.ManualCheck("a bond or multipath over 2 ports on the network storage"), all);
        assertThat(schoolNeeds("        - {network: ring0, through: sw-1-2}\n", "").keySet()).filteredOn(Need.Bond.class::isInstance)
                .containsExactly(new Need.Bond("storage", "10.0.3.0/24", 2));
    }

    @Test
    void aRemoteNodeThatADiskFencesNeedsSbdWithoutAStartDelay() {
        List<String> fenced = List.of("remote1");
        assertThat(needs(withDisk().sbdOption("SBD_DELAY_START", "92").facts(), HostRole.REMOTE_NODE))
                .containsEntry(new Need.SbdDaemon("sbd_remote", "pacemaker_remote"), fenced)
                .containsEntry(new Need.Watchdog("/dev/watchdog"), fenced)
                .containsEntry(new Need.SbdSetting("SBD_DEVICE", "/dev/a", ""), fenced)
                .containsEntry(new Need.SbdSetting("SBD_DELAY_START", "no", "no"), fenced);
    }

    @Test
    void aLongStartDelayNeedsLongerTimeoutsInSystemdAndPcs() {
        Design design = withDisk().sbdOption("SBD_DELAY_START", "92").design();
        assertThat(summaries(design).getFirst().topics().get("SBD")).contains("TimeoutStartSec=111 for sbd.service");
        assertThat(new PcsExporter().export(design, ExportOptions.DEFAULT).text())
                .contains("pcs cluster start --all --wait=180 --request-timeout=272");
        assertThat(new HostsExporter().export(design, ExportOptions.DEFAULT).text()).contains("need_start_timeout sbd 111");
        assertThat(needs(withDisk().facts(), HostRole.CLUSTER_NODE).keySet()).noneMatch(Need.StartTimeout.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"debian-12, pacemaker-cli-utils, fence-agents-sbd", "rhel-9, fence-agents-sbd, pacemaker-cli-utils", "sles-15, crmsh, pcs"})
    void theDistributionNamesThePackages(String distribution, String present, String absent) {
        Design design = Distribution.find(distribution).orElseThrow().applyTo(withDisk().design());
        Map<String, String> topics = summaries(design).getFirst().topics();
        assertThat(topics.get("Packages") + topics.get("Packages (names may differ)")).contains(present).doesNotContain(absent);
    }

    @Test
    void withoutADistributionTheScriptKnowsTheNamesOfEach() {
        PackageChoice choice = PackageChoice.of(Optional.empty(), "crm_mon");
        assertThat(choice.exceptions().getOrDefault("debian", choice.usual())).containsExactly("pacemaker-cli-utils");
        assertThat(choice.exceptions().getOrDefault("rhel", choice.usual())).containsExactly("pacemaker-cli");
        assertThat(choice.confirmed()).isFalse();
    }

    private static String script(String distribution, Designs designs) {
        Design design = Distribution.find(distribution).orElseThrow().applyTo(designs.design());
        return new HostsExporter().export(design, ExportOptions.DEFAULT).text();
    }

    @Test
    void aPackageNamesItsRepository() {
        Designs dlm = Designs.cluster().nodes(2).resource("dlm", "ocf:pacemaker:controld");
        Design design = Distribution.find("rhel-9").orElseThrow().applyTo(dlm.design());

        assertThat(summaries(design).getFirst().topics()).containsEntry("Repositories", "High Availability, Resilient Storage");
        assertThat(script("rhel-9", dlm)).containsPattern("need_file dlm_controld dlm .*repository='Resilient Storage'");
        assertThat(script("debian-13", dlm)).doesNotContain("repository='");
    }

    @ParameterizedTest
    @CsvSource({"pgsqlms, bindir, /usr/pgsql-15/bin, postgresql-15", "pgsql, pgctl, /usr/pgsql-9.6/bin/pg_ctl, postgresql-9.6",
            "pgsqlms, pgdata, /etc/postgresql/17/main/, postgresql@17-main", "pgsql, pgdata, /var/lib/postgresql/15/a, postgresql@15-a",
            "pgsql, pgdata, /srv/data, postgresql"})
    void theUnitOfPostgresqlFollowsItsPaths(String agent, String parameter, String path, String unit) {
        Facts facts = Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:" + agent).param("db", parameter, path).facts();

        assertThat(needs(facts, HostRole.CLUSTER_NODE).keySet())
                .filteredOn(need -> need instanceof Need.Service(_, var state) && state == Need.ServiceState.REPLACED).containsOnly(
                        new Need.Service("postgresql", Need.ServiceState.REPLACED), new Need.Service(unit, Need.ServiceState.REPLACED));
    }

    @Test
    void onlyAQemuGuestNeedsQemu() {
        Designs vm = Designs.cluster().nodes(2).resource("vm", "ocf:heartbeat:VirtualDomain");

        assertThat(script("debian-12", vm)).containsPattern("need_one_of 'qemu-kvm.*' qemu-kvm");
        assertThat(script("debian-12", vm.param("vm", "hypervisor", "lxc:///"))).doesNotContain("qemu-kvm");
    }

    @Test
    void aServerWithoutAFloatingAddressIsNotOpenedToAll() {
        Designs database = Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql");
        assertThat(script("debian-13", database)).contains("Verify manually: port 5432/tcp").doesNotContain("need_port 5432");

        Designs withAddress = database.resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "192.0.2.80").group("shop", "ip", "db");
        assertThat(script("debian-13", withAddress)).contains("need_port 5432").doesNotContain("Verify manually: port");
    }

    @Test
    void crmshNeedsNeitherPcsdNorAPassword() {
        Facts suse = Designs.cluster().nodes(2).property("dc-version", "2.1.5+20221208.a3f44794f-150500.6.20.1").facts();
        assertThat(needs(suse, HostRole.CLUSTER_NODE)).containsKey(new Need.Authkey("corosync"))
                .doesNotContainKeys(new Need.HaclusterPassword(), new Need.Service("pcsd", Need.ServiceState.RUNNING));
    }

    @Test
    void theQnetdHostNeedsItsDaemonAndPort() {
        PreparationSummary host = summaries(FixedDesigns.named("two-node-qdevice")).get(1);
        assertThat(host.title()).endsWith("qnetd host");
        assertThat(host.topics().get("Packages")).contains("corosync-qnetd");
        assertThat(host.topics().get("Open ports")).contains("5403/tcp");
    }

    @ParameterizedTest
    @CsvSource({"sles-15, azure-lb, need_file socat", "rhel-9, azure-lb, need_file nc nmap-ncat", "rhel-9, gcp-ilb, socat|nc",
            "sles-15, Dummy, need_file sshd", "sles-15, Dummy, SSH login"})
    void listenersAreNeeded(String distribution, String agent, String line) {
        Design design = Distribution.find(distribution).orElseThrow()
                .applyTo(Designs.cluster().nodes(2).resource("probe", "ocf:heartbeat:" + agent).design());
        assertThat(new HostsExporter().export(design, ExportOptions.DEFAULT).text()).contains(line);
    }

    @Test
    void needsThatCannotBeCheckedAreListed() {
        Design design = Designs.cluster().nodes(2).resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "192.0.2.80")
                .resource("shop", "systemd:shop").group("web", "ip", "shop").fence("dump", "fence_kdump", "node1")
                .fence("nova", "fence_compute", "node2").design();
        assertThat(summaries(design).getFirst().topics().get("Verify manually"))
                .contains("open ports for clients", "fence_kdump_send (on node1)", "fence device nova");
    }

    @Test
    void corosyncNeedsItsLogFolderAndEachPortAtTheAddressOfItsLink() {
        Map<String, String> logging = Map.of("to_logfile", "yes", "logfile", "/srv/log/ring.log");
        Facts facts = Designs.cluster().nodes(2).addresses("node1", "10.0.0.1", "10.0.1.1").addresses("node2", "10.0.0.2", "10.0.1.2")
                .corosync(_ -> new Corosync(Optional.empty(), List.of(), Map.of(), Map.of(), logging)).facts();
        assertThat(needs(facts, HostRole.CLUSTER_NODE)).containsKey(new Need.ExistingPath("/srv/log/", "the log of Corosync"))
                .containsEntry(new Need.OpenPort("5406/udp", "corosync", List.of("10.0.1.2")), List.of("node2"));
    }
}
