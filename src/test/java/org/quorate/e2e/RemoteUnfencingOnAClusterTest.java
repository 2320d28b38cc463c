package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;

/// Two remote nodes need unfencing: elm1 has only a watchdog, and elm2 has a power device. Their services start as predicted for the
/// Pacemaker version that `.ci/deploy` selects. sbd is a stand-in.
@Tag("realcluster")
@Tag("full")
class RemoteUnfencingOnAClusterTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "unfence",
             "networks": [{"cidr": "10.83.0.0/24", "gateway": "10.83.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.83.0.11"]}, {"name": "pine2", "addrs": ["10.83.0.12"]}],
             "remotes": [{"name": "elm1", "addr": "10.83.0.31"}, {"name": "elm2", "addr": "10.83.0.32"}]}
            """;
    private static final String UNFENCING_OF_ELM1 =
            "stonith_admin --history elm1 --verbose --output-as=xml | grep 'action=\"on\"'"
                    + " | grep -oE 'status=\"(success|failed)\"' || true";

    /// A failed unfencing aborts the transition, so web2 may have to wait for the next recheck.
    private static Design design() {
        return Designs.cluster().named("unfence").nodes("pine", 2).sbd().property("stonith-watchdog-timeout", "10")
                .property("cluster-recheck-interval", "20s")
                .fence("power", "fence_netns", "pine1", "pine2", "elm2").meta("power", "provides", "unfencing")
                .resource("elm1", "ocf:pacemaker:remote").param("elm1", "server", "10.83.0.31")
                .resource("elm2", "ocf:pacemaker:remote").param("elm2", "server", "10.83.0.32")
                .resource("web1", "ocf:pacemaker:Dummy").confine("web1", "elm1")
                .resource("web2", "ocf:pacemaker:Dummy").confine("web2", "elm2").design();
    }

    @Test
    void servicesWaitForUnfencingAsPredicted(@TempDir Path folder) {
        try (RealCluster cluster = RealCluster.up("unfence", folder, SPECIFICATION)) {
            for (String host : List.of("pine1", "pine2", "elm1", "elm2")) {
                SbdStandIn.install(cluster, host);
                cluster.output(host, "systemctl start sbd");
            }
            String version = cluster.output("pine1", "pacemakerd --version").lines().findFirst().orElseThrow().replace("Pacemaker ", "");
            Design design = Versioned.to(version, design());
            Placement predicted = Placement.estimate(Facts.of(design.topology()));

            // The cluster may never become stable, so this does not wait for it.
            cluster.write("pine1", "/root/cib.xml", new CibExporter().export(design, ExportOptions.DEFAULT).text());
            cluster.output("pine1", "pcs cluster cib-push /root/cib.xml --config");
            String unfencing = cluster.until("the unfencing of elm1 ends", () -> cluster.output("pine1", UNFENCING_OF_ELM1),
                    result -> !result.isBlank());

            System.out.printf("Pacemaker %s: unfencing of elm1 has %s%n", version, unfencing.lines().findFirst().orElseThrow());
            assertThat(unfencing.contains("success")).isEqualTo(predicted.node("web1").isPresent());
            assertThat(predicted.node("web2")).contains("elm2");
            cluster.until("the services run as predicted", () -> ClusterStatus.running(cluster.status()),
                    running -> "elm2".equals(running.get("web2"))
                            && predicted.node("web1").equals(Optional.ofNullable(running.get("web1"))));
        }
    }
}
