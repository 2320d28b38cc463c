package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.rules.RuleVerdict;

class Net13StaticAddressesTest {

    private final Net13StaticAddresses rule = new Net13StaticAddresses();

    @Test
    void addressesOfAServer() {
        RuleVerdict.of(rule, address("ring", "dhcp")).finds(on("host1", "host2").ofCase("dhcp")).about("host1",
                "host2");
    }

    @Test
    void fixedAddresses() {
        RuleVerdict.of(rule, address("ring", "10.0.0.1")).findsNothing();
    }

    @Test
    void anotherNetworkMayDoAsItLikes() {
        RuleVerdict.of(rule, address("office", "dhcp")).findsNothing();
    }

    @Test
    void nodesWithoutAnyAddress() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).addresses("node2", "10.0.0.2"))
                .finds(on("node1", "node3").ofCase("no-address").as(Severity.INFO));
    }

    private static Designs address(String network, String address) {
        Designs designs = Designs.cluster().hosts(2).network("ring", Network.Purpose.CLUSTER).network("office", Network.Purpose.SERVICE)
                .link(0, "ring").addresses("node1", "node1").addresses("node2", "node2");
        for (String host : List.of("host1", "host2")) {
            designs.change(Host.class, host,
                    each -> each.withPorts(List.of(new Port(Designs.id(network), Optional.empty(), Optional.of(address)))));
        }
        return designs;
    }
}
