package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res44WhereItsAddressIsTest {

    private final Res44WhereItsAddressIs rule = new Res44WhereItsAddressIs();

    private static Designs using(String agent, String parameter, String value) {
        return Designs.cluster().nodes(2).resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "10.0.0.9")
                .resource("db", agent).param("db", parameter, value);
    }

    private static Designs promotable() {
        return using("ocf:heartbeat:pgsql", "master_ip", "10.0.0.9").clone("dbs", "db").meta("dbs", "promotable", "true");
    }

    @Test
    void nothingKeepsTheAddressWithThePromotedInstance() {
        RuleVerdict.of(rule, promotable()).finds(on("ip", "db").ofCase("promoted").stating("10.0.0.9"))
                .everyFixRemoves();
        RuleVerdict.of(rule, promotable().colocation("ip", "dbs", "INFINITY"))
                .finds(on("ip", "db").ofCase("promoted").stating("10.0.0.9")).everyFixRemoves();
    }

    @Test
    void aServiceListensOnAnAddressOfAnotherNode() {
        RuleVerdict.of(rule, using("ocf:heartbeat:iSCSITarget", "portals", "10.0.0.8:3260 10.0.0.9:3260"))
                .finds(on("db", "ip").ofCase("not-colocated").at("portals")).everyFixRemoves();
    }

    @Test
    void keptTogether() {
        RuleVerdict.of(rule, using("ocf:heartbeat:varnish", "listen_address", "10.0.0.9:80").group("g", "ip", "db")).findsNothing();
        RuleVerdict.of(rule, using("ocf:heartbeat:varnish", "listen_address", "10.0.0.9:80").colocation("ip", "db", "100")).findsNothing();
    }

    @Test
    void whatIsReachedFromAnywhere() {
        RuleVerdict.of(rule, using("ocf:pacemaker:ping", "host_list", "10.0.0.9")).findsNothing();
        RuleVerdict.of(rule, using("ocf:heartbeat:varnish", "listen_address", "10.0.0.8:80")).findsNothing();
    }
}
