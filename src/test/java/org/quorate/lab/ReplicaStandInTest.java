package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.designfile.DesignText;

class ReplicaStandInTest {

    private static final String DESIGN = """
            quorate: 3
            cluster:
              name: test
              nodes: [{node: a}, {node: b}]
              resources:
                - {primitive: db, agent: "ocf:heartbeat:pgsqlms"}
                - {clone: db-clone, of: db, meta: {promotable: "true"}}
            """;

    @Test
    void aCutReplicaIsStaleUntilItHasFollowedAPrimary() throws Exception {
        Facts facts = Facts.of(DesignText.parse("design", DESIGN).design().topology());
        LabNetwork network = new LabNetwork(facts, new Hardware(facts), Map.of());
        ReplicaStandIn replicas = new ReplicaStandIn(ReplicaSet.of(facts).getFirst());
        LabState.Instance primary = new LabState.Instance("db", "a", true);
        LabState.Instance standby = new LabState.Instance("db", "b", false);

        replicas.setLink("b", true);
        replicas.update(List.of(primary, standby), network);
        replicas.setLink("b", false);
        replicas.update(List.of(standby), network);
        assertThat(replicas.attributes("b")).containsEntry("master-db", "-1000");

        replicas.update(List.of(primary, standby), network);
        assertThat(replicas.attributes("a")).containsEntry("master-db", "1001");
        assertThat(replicas.attributes("b")).containsEntry("master-db", "1000");
    }
}
