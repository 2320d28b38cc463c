package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Play;

/// Cuts the power of a cluster with the real Galera agent and MariaDB, and compares each step of the restart with its prediction.
@Tag("realcluster")
@Tag("full")
class GaleraOnAClusterTest {

    private static final List<String> NODES = List.of("gal1", "gal2", "gal3");
    private static final String SPECIFICATION = """
            {"cluster_name": "galera", "shim_fence": ["fence_ipmilan"], "token": 10000,
             "networks": [{"cidr": "10.77.1.0/24", "nic": "eth0"}],
             "nodes": [{"name": "gal1", "addrs": ["10.77.1.11"], "bmc": "10.77.9.11"},
                       {"name": "gal2", "addrs": ["10.77.1.12"], "bmc": "10.77.9.12"},
                       {"name": "gal3", "addrs": ["10.77.1.13"], "bmc": "10.77.9.13"}]}
            """;
    /// A fenced node stays off, as in a prediction.
    private static final String CONFIGURATION = """
            node 1: gal1
            node 2: gal2
            node 3: gal3
            primitive fence-gal1 stonith:fence_ipmilan params ip=10.77.9.11 username=fence pcmk_host_list=gal1
            primitive fence-gal2 stonith:fence_ipmilan params ip=10.77.9.12 username=fence pcmk_host_list=gal2
            primitive fence-gal3 stonith:fence_ipmilan params ip=10.77.9.13 username=fence pcmk_host_list=gal3
            primitive db ocf:heartbeat:galera \\
                params wsrep_cluster_address="gcomm://gal1,gal2,gal3" \\
                config=/etc/galera.cnf datadir=/var/lib/galera log=/var/log/galera.log \\
                op start timeout=120s op stop timeout=120s op promote timeout=300s op demote timeout=120s \\
                op monitor interval=10s role=Promoted timeout=60s op monitor interval=11s role=Unpromoted timeout=60s
            clone db-clone db meta promotable=true promoted-max=3
            property cib-bootstrap-options: cluster-name=galera stonith-enabled=true stonith-action=off
            """;
    private static final Pattern INSTANCE = Pattern.compile("<resource id=\"db\"[^>]* role=\"(\\w+)\"[^>]*>\\s*<node name=\"(\\w+)\"");

    private RealCluster cluster;
    private Play play;

    @Test
    void afterAPowerLossNoReplicaIsPromotedUntilAllAreBack(@TempDir Path folder) throws UnusableFileException {
        assertThat(Path.of("/usr/lib/galera/libgalera_smm.so")).as("mariadb-server and galera-4").exists();
        Design design = Importer.read(List.of(new NamedText("galera.crm", CONFIGURATION)), false).design();
        play = Play.on(design);
        try (RealCluster started = RealCluster.up("galera", folder, SPECIFICATION)) {
            cluster = started;
            NODES.forEach(this::createDatabase);
            cluster.push(new CibExporter().export(design, ExportOptions.DEFAULT).text());
            awaitPrediction(Map.of("gal1", "Promoted", "gal2", "Promoted", "gal3", "Promoted"));
            cluster.output("gal1", "mariadb -e 'create database shop; create table shop.orders (id int primary key) select 42 id'");

            NODES.forEach(cluster::kill);
            cluster.power("gal1");
            cluster.power("gal2");
            awaitPrediction(Map.of("gal1", "Unpromoted", "gal2", "Unpromoted"), "cold-start-without:gal3");
            for (String node : List.of("gal1", "gal2")) {
                assertThat(attributes(node)).contains("db-last-committed").doesNotContain("master-db");
            }

            cluster.power("gal3");
            awaitPrediction(Map.of("gal1", "Promoted", "gal2", "Promoted", "gal3", "Promoted"), "return:gal3");
            assertThat(cluster.output("gal3", "mariadb -Ne 'select id from shop.orders'").strip()).isEqualTo("42");
        }
    }

    /// The long timeouts tolerate a busy test machine.
    private void createDatabase(String node) {
        cluster.write(node, "/etc/galera.cnf", """
                [mysqld]
                datadir=/var/lib/galera
                binlog_format=ROW
                innodb_log_file_size=8M
                innodb_buffer_pool_size=32M
                wsrep_on=ON
                wsrep_provider=/usr/lib/galera/libgalera_smm.so
                wsrep_provider_options="gcache.size=8M;evs.suspect_timeout=PT30S;evs.inactive_timeout=PT60S;evs.install_timeout=PT30S"
                wsrep_cluster_address=gcomm://gal1,gal2,gal3
                wsrep_node_address=10.77.1.1%d
                """.formatted(NODES.indexOf(node) + 1));
        cluster.output(node, "mariadb-install-db --defaults-file=/etc/galera.cnf --user=mysql --skip-test-db --wsrep-on=OFF");
    }

    /// A stable cluster has run the first monitor of each instance, in which the agent looks again for a node to bootstrap.
    private void awaitPrediction(Map<String, String> expected, String... events) {
        Map<String, String> predicted = new HashMap<>();
        play.then(events).fates().stream().filter(fate -> fate.resource().equals("db"))
                .forEach(fate -> fate.to().ifPresent(node -> predicted.put(node, fate.role().after() ? "Promoted" : "Unpromoted")));
        assertThat(predicted).isEqualTo(expected);

        cluster.until(List.of(events) + " leads to " + predicted, cluster::status, status -> observed(status).equals(predicted));
        cluster.output("gal1", "crm_resource --wait --timeout=120s");
        assertThat(observed(cluster.status())).as("the stable state").isEqualTo(predicted);
    }

    private String attributes(String node) {
        return cluster.output(node, "cibadmin --query --xpath \"//node_state[@uname='%s']/transient_attributes\"".formatted(node));
    }

    private static Map<String, String> observed(String status) {
        Map<String, String> observed = new HashMap<>();
        INSTANCE.matcher(status).results().forEach(each -> observed.put(each.group(2), each.group(1)));
        return observed;
    }
}
