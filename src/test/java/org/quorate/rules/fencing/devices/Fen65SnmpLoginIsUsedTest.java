package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedFix.changing;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen65SnmpLoginIsUsedTest {

    private final Fen65SnmpLoginIsUsed rule = new Fen65SnmpLoginIsUsed();

    @ParameterizedTest
    @CsvSource({"fence_apc_snmp, delay, 0", "fence_emerson, delay, 0", "fence_ipdu, snmp_version, 2c", "fence_apc_snmp, snmp-version, 1"})
    void theLoginIsIgnored(String agent, String parameter, String value) {
        RuleVerdict.of(rule, withLogin(agent).param("pdu", parameter, value)).finds(on("pdu"))
                .offers(changing("pdu").writing("community").asChoice(), changing("pdu").writing("authNoPriv").asChoice())
                .everyFixRemoves();
    }

    @ParameterizedTest
    @CsvSource({"fence_apc_snmp, snmp_version, 3", "fence_apc_snmp, snmp-version, 3", "fence_apc_snmp, community, x",
            "fence_ipdu, delay, 0", "fence_apc, delay, 0"})
    void theAgentCanLogIn(String agent, String parameter, String value) {
        RuleVerdict.of(rule, withLogin(agent).param("pdu", parameter, value)).findsNothing();
    }

    private static Designs withLogin(String agent) {
        return Designs.cluster().nodes(3).fenceAt("pdu", agent, "node1").param("pdu", "username", "admin").param("pdu", "password", "x");
    }
}
