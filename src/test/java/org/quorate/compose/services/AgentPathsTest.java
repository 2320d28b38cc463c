package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.compose.Draft;
import org.quorate.compose.drop.NewRoles;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.Room;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

class AgentPathsTest {

    private static final AgentName PGSQL = AgentName.ocf("heartbeat", "pgsql");
    private static final Design UNSPECIFIED = Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Dummy").design();
    private static final Design DEBIAN = Versioned.on(UNSPECIFIED, "Debian 13");

    private static Primitive database(Design design) {
        return Room.get(design, Primitive.class, "db");
    }

    private static Design withAgent(Design design, AgentName agent) {
        return Edit.put("", database(design).withAgent(agent)).completed(AgentPaths::complete).apply(design);
    }

    @Test
    void aServiceFromThePaletteGetsThePaths() {
        Draft draft = new Draft(DEBIAN, Room.facts(DEBIAN), Design.EMPTY, Optional.of(PGSQL));

        Design after = Room.best(DEBIAN, PaletteDrop.of(draft, PaletteItem.SERVICE, Optional.empty()));

        assertThat(Room.get(after, Primitive.class, "pgsql").parameter("pgctl")).contains("/usr/lib/postgresql/17/bin/pg_ctl");
    }

    @Test
    void thePathsComeAndGoWithTheAgent() {
        Design chosen = withAgent(DEBIAN, PGSQL);

        assertThat(database(chosen).parameter("pgdata")).contains("/var/lib/postgresql/17/main");
        assertThat(database(withAgent(chosen, AgentName.ocf("heartbeat", "nginx"))).instanceAttributes()).isEmpty();
        assertThat(database(withAgent(chosen, AgentName.ocf("heartbeat", "mysql"))).parameter("log")).contains("/var/lib/mysql/error.log");
    }

    @Test
    void anExistingResourceAndADesignWithoutADistributionStayAsTheyAre() {
        Design existing = Versioned.on(withAgent(UNSPECIFIED, PGSQL), "Debian 13");

        assertThat(database(existing).instanceAttributes()).isEmpty();
        assertThat(withAgent(existing, PGSQL)).isEqualTo(existing);
    }

    @ParameterizedTest
    @CsvSource({"Debian 13, Debian 13", "Debian 12,"})
    void aNewNodeGetsThePlatformThatAllNodesState(String second, String expected) {
        Design before = Versioned.on(UNSPECIFIED, "Debian 13", second);

        Design after = Room.best(before, PaletteDrop.of(before, Room.facts(before), PaletteItem.CLUSTER_NODE, Optional.empty()));
        ClusterNode fromTable = new NewRoles(before, Room.facts(before)).clusterNode("ash", ElementId.of("ash"));

        assertThat(Room.get(after, ClusterNode.class, "node3").platform()).isEqualTo(Optional.ofNullable(expected));
        assertThat(fromTable.platform()).isEqualTo(Optional.ofNullable(expected));
    }
}
