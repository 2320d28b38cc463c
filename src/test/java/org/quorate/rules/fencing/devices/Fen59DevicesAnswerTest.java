package org.quorate.rules.fencing.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Fen59DevicesAnswerTest {

    private final Fen59DevicesAnswer rule = new Fen59DevicesAnswer();

    @Test
    void theNodeIsNotItsController() {
        RuleVerdict.of(rule, device("fence_ilo4").param("f", "ip", "node1"))
                .finds(on("f").ofCase("own-address").stating("node1"));
        RuleVerdict.of(rule, device("fence_ilo4").param("f", "ip", "node1-bmc")).findsNothing();
    }

    @ParameterizedTest
    @CsvSource({"fence_ipmilan, lanplus, no-lanplus", "fence_vmware_rest, ssl_insecure, plain-http", "fence_azure_arm, msi, no-login"})
    void aDefaultThatDevicesRefuse(String agent, String parameter, String caseId) {
        assertThat(rule.check(device(agent).facts())).singleElement().extracting(Problem::caseId).isEqualTo(Optional.of(caseId));
        RuleVerdict.of(rule, device(agent).param("f", parameter, "1")).findsNothing();
    }

    @Test
    void reservationsOnDrbd() {
        RuleVerdict.of(rule, device("fence_scsi").param("f", "devices", "/dev/drbd0"))
                .finds(on("f").ofCase("drbd").at("devices"));
    }

    private static Designs device(String agent) {
        return Designs.cluster().nodes(2).fence("f", agent, "node1");
    }
}
