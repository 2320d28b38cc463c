package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res45WaitsForTheWayTest {

    private final Res45WaitsForTheWay rule = new Res45WaitsForTheWay();

    private static Designs proxied() {
        return Designs.cluster().nodes(3).resource("vip", "ocf:heartbeat:IPaddr2").param("vip", "ip", "10.0.0.9")
                .resource("haproxy", "systemd:haproxy").clone("haproxies", "haproxy").colocation("vip", "haproxies", "INFINITY")
                .resource("keystone", "systemd:openstack-keystone").clone("keystones", "keystone").order("haproxies", "keystones");
    }

    @Test
    void theAddressComesAtAnyTime() {
        RuleVerdict.of(rule, proxied()).finds(on("keystones", "vip").stating("haproxies"));
        RuleVerdict.of(rule, proxied().order("haproxies", "vip"))
                .finds(on("keystones", "vip").stating("haproxies"));
    }

    @Test
    void theAddressComesFirst() {
        RuleVerdict.of(rule, proxied().order("vip", "haproxies")).findsNothing();
        RuleVerdict.of(rule, proxied().order("haproxies", "vip").order("vip", "keystones")).findsNothing();
    }
}
