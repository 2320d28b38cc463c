package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Listings;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.finding.Fix;
import org.quorate.rules.RuleVerdict;

/// Remedies that take fence devices away.
class NothingGetsWorseTest {

    private static final String MACHINES = """
            quorate: 2
            topology:
              hosts:
                - {name: kvm1..kvm2, controller: {address: "192.0.2.{n}"}}
              virtualMachines:
                - {name: n1..n2, host: "kvm{n}"}
            cluster:
              name: shop
              nodes:
                - {node: n1..n2, machine: "n{n}"}
              resources:
                - {primitive: web, agent: "ocf:pacemaker:Dummy"}
            """;
    private static final String DEVICE = """
                - primitive: ipmi%1$d
                  agent: stonith:fence_ipmilan
                  parameters: {ip: 192.0.2.%1$d, username: fencer, pcmk_host_list: kvm%1$d}
            """;
    private static final String BOTH = MACHINES + DEVICE.formatted(1) + DEVICE.formatted(2);

    @Test
    void devicesThatNameTheHypervisorsStay() {
        Answer fixed = Answer.typing(BOTH, "fix", "-");

        assertThat(fixed.out()).contains("ipmi1", "ipmi2");
        assertThat(fixed.err()).contains("FEN-09");
        assertThat(CheckAnswer.typing(fixed.out()).rules()).contains("FEN-09", "FEN-03");
    }

    @Test
    void theLastDeviceStaysWhenTheRuleIsNamed() {
        assertThat(Answer.typing(BOTH, "fix", "-", "FEN-09").out()).containsOnlyOnce("fence_ipmilan");
    }

    @Test
    void whatSomethingWorseSilencesIsNotBetter(@TempDir Path folder) throws IOException {
        Path before = Files.writeString(folder.resolve("before.yaml"), BOTH);
        Path after = Files.writeString(folder.resolve("after.yaml"), MACHINES);

        assertThat(Answer.typing("", "diff", before.toString(), after.toString()).out()).contains("FEN-02").doesNotContain("FEN-03");
    }

    @Test
    void aLevelKeepsBothSupplies() {
        String cluster = """
                node 1: n1
                node 2: n2
                primitive left stonith:fence_apc_snmp params ip=192.0.2.1 pcmk_host_map="n1:1;n2:2"
                primitive right stonith:fence_apc_snmp params ip=192.0.2.2 pcmk_host_map="n2:2"
                fencing_topology n1: left,right
                property stonith-enabled=true
                """;

        assertThat(RuleVerdict.of("FEN-22", Listings.text(cluster)).first().fixes()).isNotEmpty().allMatch(Fix::choice);
    }
}
