package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.compose.drop.Room;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.simulate.eligibility.Pings;

/// The ping clone and rule behind "Requires connectivity to…".
class RequiredConnectivityTest {

    private static Design require(Design design, String resource, String hosts) {
        return new RequiredConnectivity(Room.select(design, resource)).to(hosts).apply(design);
    }

    @Test
    void thePingCloneIsExplicitlyAllowedOnRemoteNodes() {
        Design design = require(Room.design(), "web", "gw");

        assertThat(Room.facts(design).locations().of(Room.get(design, Clone.class, "ping-gw-clone"))).hasSize(1);
        assertThat(Room.allowed(design, "ping-gw")).contains("node1", "remote1", "guest1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void resourcesShareOnePingCloneThatRunsEverywhere(String symmetric) {
        Design start = Designs.cluster().nodes(2).property("symmetric-cluster", symmetric).resource("web").resource("db").design();
        Design design = require(require(start, "web", "gw, 10.0.0.1"), "db", "10.0.0.1 gw");

        assertThat(design.topology().all(Clone.class)).hasSize(1);
        assertThat(Room.get(design, Primitive.class, "ping-gw").parameter("host_list")).contains("gw 10.0.0.1");
        assertThat(Room.allowed(design, "ping-gw")).containsExactly("node1", "node2");
        assertThat(Room.get(design, LocationConstraint.class, "location-db-ping-gw").rules()).containsExactly(Pings.rule("ping-gw"));
        assertThat(require(design, "db", "gw 10.0.0.1")).isEqualTo(design);
        assertThat(require(design, "db", "gw").topology().all(Clone.class)).hasSize(2);
        assertThat(new RequiredConnectivity(Room.select(design, "ping-gw")).applies()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "10.0.0.300", "10.0.0.0/24", "gw;x"})
    void otherTextIsRefused(String text) {
        assertThatThrownBy(() -> require(Room.design(), "web", text)).hasMessageContaining("Enter IP addresses");
    }
}
