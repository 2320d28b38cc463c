package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res25OneAddressOnceTest {

    private final Res25OneAddressOnce rule = new Res25OneAddressOnce();

    private static Designs address(String... names) {
        Designs designs = Designs.cluster().nodes(2).links(1);
        for (String name : names) {
            designs.resource(name, "ocf:heartbeat:IPaddr2").param(name, "ip", "192.0.2.10");
        }
        return designs;
    }

    @Test
    void twoResourcesWithOneAddress() {
        RuleVerdict.of(rule, address("a", "b")).finds(on("a", "b").stating("192.0.2.10")).about("a", "b");
    }

    @Test
    void theSameAddressInAnotherForm() {
        RuleVerdict.of(rule, Designs.cluster().resource("a", "ocf:heartbeat:IPaddr2").param("a", "ip", "2001:DB8::1")
                .resource("b", "ocf:heartbeat:IPv6addr").param("b", "ipv6addr", "2001:db8:0:0:0:0:0:1/64"))
                .finds(on("a", "b").stating("2001:db8::1"));
    }

    @Test
    void theAddressOfANode() {
        RuleVerdict.of(rule, address("a").param("a", "ip", "10.0.0.2")).finds(on("a", "node2").stating("10.0.0.2"));
        RuleVerdict.of(rule, address("a").remote("r1").param("a", "ip", "10.9.0.10")).finds(on("a", "r1").stating("10.9.0.10"));
    }

    @Test
    void oneAddressEach() {
        RuleVerdict.of(rule, address("a", "b").param("b", "ip", "192.0.2.11")).findsNothing();
    }

    @Test
    void serversBehindALoadBalancer() {
        RuleVerdict.of(rule, address("a", "b").param("b", "nic", "lo")).findsNothing();
    }
}
