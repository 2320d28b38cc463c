package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.ListeningPorts;
import org.quorate.cli.Answer;
import org.quorate.export.DeploymentStages;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks the tasks and ports without which a blueprint cannot run.
class BlueprintNeedsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lustre-remotes  | bare-metal | distribution  | rhel-8      | ZFS agent, multihost, Format
            nfs-drbd        | bare-metal | distribution  | rhel-9      | administrator, 7788, crm-fence-peer.9.sh, crm-unfence-peer.9.sh
            nfs-drbd        | bare-metal | fencing       | redfish     | certificate
            postgresql-paf  | gcp        | distribution  | rhel-9      | target_instance_ips, ip_forwarding, primary_conninfo, sleep 60
            postgresql-paf  | bare-metal | version       | 11          | wal_keep_segments, recovery.conf.pcmk
            postgresql-paf  | bare-metal | distribution  | debian-12   | wal_keep_size, Restart, empty, standby.signal, passfile, samehost
            sqlserver-ag    | bare-metal | distribution  | rhel-9      | ServerName, 5022, FAILOVER_MODE, Join, CREATE ANY, listener
            nfs-drbd        | bare-metal | distribution  | sles-15     | create-md, primary --force, UpToDate, fence-peer
            hana-scale-up   | bare-metal | distribution  | sles-15     | back up, sr_enable, SSFS_HN1.KEY, sr_register, hooks, Start both
            ensa2           | bare-metal | distribution  | rhel-9      | same IDs, Install ASCS, halib, Stop both
            hana-scale-up   | aws        | distribution  | rhel-9      | profile default, nm-cloud-setup
            hana-scale-up   | azure      | distribution  | sles-15     | CLOUD_NETCONFIG_MANAGE, Floating IP, tcp_timestamps=0, outbound
            hana-scale-out  | bare-metal | distribution  | sles-15     | /hana/shared, Install HANA, master name server, SOK
            ensa2           | bare-metal | distribution  | sles-15     | Install ASCS, sapping and sappong
            gfs2-kvm-guests | bare-metal | distribution  | rhel-9      | Bond, vgcreate, mkfs.gfs2, lockstart, Install each guest
            gfs2-kvm-guests | bare-metal | second-subnet | 10.0.1.0/24 | protocol=sctp
            """)
    void tasksAreInOrder(String workload, String platform, String parameter, String value, String words) {
        Design design = BundledBlueprintsTest.combination(workload, platform).create(Map.of(parameter, value)).design();
        assertThat(String.join("\n", design.info().outside())).containsSubsequence(words.split(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gfs2-kvm-guests | bare-metal | kvm2  | 21064/tcp 22/tcp 49152-49215/tcp
            nfs-drbd        | bare-metal | nfs2  | 7788-7799/tcp 2049/tcp
            postgresql-paf  | aws        | pg2   | 5432/tcp
            postgresql-paf  | gcp        | pg2   | 5432/tcp 61000/tcp
            hana-scale-up   | azure      | hana2 | 40301-40307/tcp 30313/tcp 30315/tcp 62503/tcp
            hana-scale-out  | aws        | west2 | 40301-40307/tcp 30315/tcp
            ensa2           | aws        | sap2  | 3200/tcp 3600/tcp 3900/tcp 3210/tcp 51013/tcp
            sqlserver-ag    | bare-metal | sql2  | 5022/tcp 1433/tcp
            """)
    void portsArrive(String workload, String platform, String node, String ports) {
        Facts facts = Facts.of(BundledBlueprintsTest.combination(workload, platform).create(Map.of()).design().topology());
        assertThat(new ListeningPorts(facts).of(facts.nodes().find(node).orElseThrow().element())).containsKeys(ports.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"gfs2-kvm-guests, bare-metal, 1", "gfs2-kvm-guests, bare-metal, 2", "ensa2, azure, 1", "ensa2, aws, 1"})
    void anEarlyStageHasNoErrors(String workload, String platform, int stage) {
        Design design = BundledBlueprintsTest.combination(workload, platform).create(Map.of("distribution", "rhel-9")).design();
        assertThat(new Checker(RuleCatalogue.standard()).check(DeploymentStages.design(design, stage)).errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"rhel-9, true", "debian-13, false"})
    void postgresqlOnRhelComesFromItsOwnRepository(String distribution, boolean isNamed) {
        Answer created = Answer.to("new", "--template", "postgresql-paf", "--set", "distribution=" + distribution, "-o", "-");
        assertThat(created.out().contains("(PGDG)")).as(created.err()).isEqualTo(isNamed);
    }
}
