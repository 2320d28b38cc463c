package org.quorate.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;

class PreparationTest {

    private static List<Preparation> of(String template) {
        return Preparation.of(Facts.of(FixedDesigns.named(template).topology()));
    }

    @Test
    void machinesOfOneRoleAreToldTogether() {
        assertThat(of("three-node-remotes-guests")).extracting(Preparation::sentence).containsExactly(
                "node1 to node3: pacemaker corosync pcs resource-agents fence-agents sbd; ports 2224/tcp 5405/udp 5406/udp 22/tcp"
                        + " 49152-49215/tcp; /dev/watchdog",
                "remote1 and remote2: pacemaker-remote pcs sbd; ports 2224/tcp 3121/tcp; /dev/watchdog",
                "guest1 to guest4: pacemaker-remote pcs resource-agents; ports 2224/tcp 3121/tcp");
    }

    @Test
    void fenceSbdMayBeInAPackageOfItsOwn() {
        Facts disks = Designs.cluster().nodes(2).fence("f", "fence_sbd", "node1", "node2").sbd("/dev/a").facts();
        assertThat(Preparation.of(disks).getFirst().sentence()).contains("fence-agents fence-agents-sbd (if available) sbd");
    }

    @Test
    void crmshNeedsNoDaemon() {
        Facts suse = Designs.cluster().nodes(2).property("dc-version", "2.1.5+20221208.a3f44794f-150500.6.20.1").facts();
        assertThat(Preparation.of(suse)).extracting(Preparation::sentence)
                .containsExactly("node1 and node2: pacemaker corosync crmsh; ports 22/tcp 5405/udp");
        Facts debian = Designs.cluster().nodes(2).fence("f", "external/ipmi", "node1").facts();
        assertThat(Preparation.of(debian).getFirst().needs().services()).containsExactly("corosync", "pacemaker");
    }

    @Test
    void softwareSaysWhereItIsNeeded() {
        List<Preparation> all = of("three-node-remotes-guests");
        assertThat(all.getLast().items()).contains(new Preparation.Item("Software",
                "the applications for these agents: apache (guest1 and guest2), pgsql (guest3), postfix (guest4)"));
        assertThat(all.get(1).leftAlone()).isNotEmpty();
    }

    @Test
    void theHostOfTheQuorumDeviceNeedsItsDaemon() {
        Preparation arbiter = of("two-node-qdevice").getLast();
        assertThat(arbiter.needs().packages()).contains("corosync-qnetd");
        assertThat(arbiter.needs().ports()).containsKey("5403/tcp");
    }
}
