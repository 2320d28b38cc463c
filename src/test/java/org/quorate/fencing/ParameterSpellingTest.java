package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.agents.SecretParameters;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.RuleVerdict;

class ParameterSpellingTest {

    @ParameterizedTest
    @CsvSource({"fence_ipmilan, power-wait, true", "fence_ipdu, snmp-version, true", "fence_ipmilan, passwd-script, false",
            "fence_ipmilan, pcmk-host-list, false", "fence_xvm, key-file, false", "external/ipmi, passwd-method, false"})
    void onlyTheLibraryAcceptsHyphens(String agent, String written, boolean isAccepted) {
        Primitive read = Designs.cluster().fence("f", agent).param("f", written, "1").facts().fencing().devices().getFirst().primitive();

        assertThat(read.parameter(written.replace('-', '_')).isPresent()).isEqualTo(isAccepted);
    }

    @Test
    void rulesReadTheValue() {
        RuleVerdict.of("FEN-58", Designs.cluster().nodes(3).fenceEach().param("fence-node1", "power-wait", "90").design())
                .finds(on("fence-node1").ofCase("long-wait").at("power_wait"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"snmp-priv-passwd", "hexadecimal-kg"})
    void aSecretIsFoundAndReplacedWhereItIsWritten(String parameter) {
        Design design = Designs.cluster().nodes(3).fence("f", "fence_ipdu").param("f", parameter, "c0ffee").design();

        Primitive device = design.topology().fenceDevices().findFirst().orElseThrow();
        Design fixed = ResourceRemedy.nameSecret(device, parameter.replace('-', '_'), "key").apply(design);

        assertThat(SecretParameters.isSecret(parameter)).isTrue();
        assertThat(fixed.topology().fenceDevices().toList().toString()).contains(parameter).doesNotContain("c0ffee");
    }
}
