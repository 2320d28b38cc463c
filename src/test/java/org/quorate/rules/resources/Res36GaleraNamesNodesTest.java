package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ClusterPart;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.Play;

class Res36GaleraNamesNodesTest {

    private final Res36GaleraNamesNodes rule = new Res36GaleraNamesNodes();

    private static Designs galera(String address) {
        return Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:galera").clone("dbs", "db").meta("dbs", "promotable", "true")
                .param("db", "wsrep_cluster_address", address);
    }

    @Test
    void addresses() {
        RuleVerdict.of(rule, galera("gcomm://192.0.2.1,192.0.2.2"))
                .finds(on("db", "node1", "node2").ofCase("cluster-address").at("wsrep_cluster_address")).about("db", "node1", "node2");
        RuleVerdict.of(rule, galera("gcomm://node1")).finds(on("db", "node2").ofCase("cluster-address").at("wsrep_cluster_address"));
    }

    @Test
    void namesOrAMap() {
        RuleVerdict.of(rule, galera("gcomm://node1.example.com,node2.example.com")).findsNothing();
        RuleVerdict.of(rule, galera("gcomm://192.0.2.1,192.0.2.2").param("db", "cluster_host_map", "node1:192.0.2.1; node2:192.0.2.2"))
                .findsNothing();
        RuleVerdict.of(rule, galera("gcomm://node1").location("dbs", "node2", "-INFINITY")).findsNothing();
    }

    @Test
    void theListOfPostgres() {
        Designs design = Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql").clone("c", "db").meta("c", "promotable", "true");
        RuleVerdict.of(rule, design.param("db", "node_list", "node1,node2"))
                .finds(on("db").ofCase("no-listed-node").at("node_list").stating("node1,node2"));
        RuleVerdict.of(rule, design.param("db", "node_list", "node1 b c"))
                .finds(on("db").ofCase("node-list").at("node_list").stating("node2", "b", "c"));
        RuleVerdict.of(rule, design.param("db", "node_list", "NODE1 node2")).findsNothing();
    }

    @Test
    void nodesThatAreNotKnownMayBeTheListedOnes() {
        Designs design = Designs.cluster().nodes(2).fenceEach().resource("db", "ocf:heartbeat:pgsql").clone("c", "db")
                .meta("c", "promotable", "true")
                .meta("c", "notify", "true").param("db", "rep_mode", "sync").param("db", "master_ip", "192.0.2.9")
                .param("db", "node_list", "a b");

        assertThat(Play.on(design).then().fates()).noneMatch(fate -> fate.role().after());
        assertThat(Play.on(design.cluster(cluster -> cluster.withUnknown(List.of(ClusterPart.NODES)))).then().fates())
                .anyMatch(fate -> fate.role().after());
    }
}
