package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// A guest node that keeps running without a path to its clients is an outage of its services.
class UnreachableGuestTest {

    private static String ship() throws IOException {
        return Files.readString(Path.of("src/test/resources/cases/window-ship/ship.yaml")).replace("survive: [site]", "survive: [network]");
    }

    private static String withSubnet() throws IOException {
        return ship().replace("ring0, purpose: cluster", "ring0, purpose: cluster, subnet: 10.0.0.0/24");
    }

    private static List<String> unavailable(String design, String failure) {
        return SimulateAnswer.typing(design, "--fail", failure).json().path("unavailable").findValuesAsString("resource");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sw-3", "kvm3/port1"})
    void aGuestIsOnTheNetworkOfItsPortOrAddress(String failure) throws IOException {
        String withPort = ship().replace("id: guest1}", "id: guest1, ports: [{network: ring0}]}");

        assertThat(unavailable(withPort, failure)).contains("alarm");
        assertThat(unavailable(withSubnet(), failure)).contains("alarm");
    }

    @Test
    void anotherNetworkDoesNotMatter() throws IOException {
        assertThat(unavailable(withSubnet(), "kvm3/port2")).isEmpty();
    }

    @Test
    void anUnknownNetworkIsACondition() throws IOException {
        JsonNode goal = CheckAnswer.typing(ship()).json().path("goals").path(0);

        assertThat(goal.path("verdict").asString()).isEqualTo("unknown");
        assertThat(goal.path("conditions").findValuesAsString("fact")).contains("subnet");
        assertThat(SimulateAnswer.typing(ship(), "--fail", "sw-3").assumed().values()).anyMatch(text -> text.contains("vm-alarmvm"));
        assertThat(GoalCases.verdicts(CheckAnswer.typing(withSubnet()))).containsExactly("alarm network not-met");
    }

    @Test
    void aServiceWithAFloatingAddressNeedsOnlyThat() throws IOException {
        String design = withSubnet().replace("  constraints:\n", """
                    - {primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.40.9.80}}
                    - {primitive: web, agent: 'systemd:web'}
                    - {group: shop, members: [vip, web]}
                  constraints:
                    - {location: in-guest, resource: shop, node: alarmvm, score: INFINITY, discovery: exclusive}
                """);

        assertThat(unavailable(design, "kvm3/port1")).contains("alarm").doesNotContain("web", "vip");
    }
}
