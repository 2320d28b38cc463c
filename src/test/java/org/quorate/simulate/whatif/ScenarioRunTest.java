package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Scenario;
import org.quorate.model.Scenario.Expectation;
import org.quorate.simulate.whatif.event.UnclearEventException;

class ScenarioRunTest {

    private static List<Optional<String>> instead(List<String> events, Expectation expected) throws UnclearEventException {
        Designs shop = Designs.cluster().hosts(3).fenceEach().resource("web", "ocf:pacemaker:Dummy").resource("ip", "ocf:pacemaker:Dummy")
                .group("shop", "web", "ip").location("shop", "node1", "100");
        return ScenarioRun.of(Play.engine(shop.design()), new Scenario("shop", "", List.of(events), expected)).checks().stream()
                .map(ScenarioRun.Check::actual).toList();
    }

    @Test
    void aGroupRunsWhereItsMembersDo() throws UnclearEventException {
        assertThat(instead(List.of("host:host3"), runs("any"))).containsExactly(Optional.empty());
        assertThat(instead(List.of("host:host3"), runs("node1"))).containsExactly(Optional.empty());
        assertThat(instead(List.of("host:host3"), runs("node2"))).containsExactly(Optional.of("it runs on node1"));
        assertThat(instead(List.of("host:host3"), stopped())).containsExactly(Optional.of("it runs on node1"));
        assertThat(instead(List.of("host:host2", "host:host3"), runs("any"))).containsExactly(Optional.of("it is stopped"));
        assertThat(instead(List.of("host:host2", "host:host3"), stopped())).containsExactly(Optional.empty());
    }

    private static Expectation runs(String node) {
        return new Expectation(Optional.empty(), Map.of("shop", node), List.of(), List.of(), List.of());
    }

    private static Expectation stopped() {
        return new Expectation(Optional.empty(), Map.of(), List.of("shop"), List.of(), List.of());
    }
}
