package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Nod13AddressesAreReadableTest {

    private final Nod13AddressesAreReadable rule = new Nod13AddressesAreReadable();

    private static Designs at(String address) {
        return Designs.cluster().nodes(1).addresses("node1", address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.991", "10.0.9,1", "10.0.0.{n}", "10.0.0", "fd00::1::2"})
    void whatIsNoAddress(String text) {
        RuleVerdict.of(rule, at(text)).finds(on("node1").ofCase("malformed").stating(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.91", "fd00::1", "node1", "node-1.example.com"})
    void addressesAndNames(String text) {
        RuleVerdict.of(rule, at(text)).findsNothing();
    }

    @Test
    void theLengthOfTheNetworkIsNoPartOfIt() {
        RuleVerdict.of(rule, at("10.0.0.91/24")).finds(on("node1").ofCase("prefix-length").stating("10.0.0.91/24", "10.0.0.91"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr").param("vip", "ip", "192.0.2.3/24"))
                .finds(on("vip").ofCase("prefix-length").stating("192.0.2.3/24", "192.0.2.3"));
    }

    @Test
    void aRangeIsNoAddress() {
        RuleVerdict.of(rule, at("192.0.2.11-13")).finds(on("node1").ofCase("malformed").stating("192.0.2.11-13"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("far", "ocf:pacemaker:remote").param("far", "server", "192.0.2.11-13"))
                .finds(on("far").ofCase("malformed").stating("192.0.2.11-13"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("bmc", "stonith:fence_ipmilan").param("bmc", "ip", "192.0.2.11-13"))
                .finds(on("bmc").ofCase("malformed").stating("192.0.2.11-13"));
    }

    @Test
    void ofAService() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr2").param("vip", "ip", "192.0.2.300"))
                .finds(on("vip").ofCase("malformed").stating("192.0.2.300"));
    }
}
