package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Finding;
import org.quorate.model.Design;

/// What is applied unasked, and what is not.
class FixerTest {

    private final Fixer fixer = new Fixer(new Checker(Rules.standard()));

    @Test
    void whatMayBeMeantIsLeft() {
        Design design = Designs.cluster().nodes(3).fenceEach().totem("secauth", "off").resource("A").resource("B")
                .colocation("A", "B", "0").location("B", "node1", "50").design();
        String[] rules = {"NET-11", "RES-34", "RES-42"};

        Fixer.Fixed fixed = fixer.fix(design, List.of());

        assertThat(fixed.applied()).extracting(correction -> correction.finding().rule()).doesNotContain(rules);
        assertThat(fixed.open()).extracting(Finding::rule).contains(rules);
    }

    @Test
    void encryptionIsKeptWhereTheTransportCannotCarryIt() {
        Designs udpu = Designs.cluster().nodes(3).links(1).transport("udpu").property("dc-version", "2.1.7-5.el9");

        Design encrypted = fixer.fix(udpu.totem("crypto_cipher", "aes256").totem("crypto_hash", "sha256").design(), List.of()).design();
        assertThat(encrypted.topology().cluster().corosync().transport()).isEmpty();
        assertThat(encrypted.topology().cluster().corosync().totem()).containsEntry("crypto_cipher", "aes256");
    }

    /// With the name spelled right, the device would switch off one machine for two nodes.
    @Test
    void aRemedyThatHasTheWrongMachineFencedIsWithheld() {
        Design design = Designs.cluster().nodes(2).resource("ipmi", "stonith:fence_ipmilan").param("ipmi", "ip", "192.0.2.50")
                .param("ipmi", "pcmk_host_list", "node1 node02").design();
        List<String> only = List.of("FEN-09");

        Fixer.Fixed asked = fixer.fix(DesignCheck.of(new Checker(Rules.standard()), design), only,
                (finding, _) -> Optional.of(finding.fixes().getFirst()));
        assertThat(asked.applied().getFirst().fix().choice()).isFalse();
        assertThat(asked.applied().getFirst().shown()).extracting(Finding::rule).contains("FEN-10");

        Fixer.Fixed unasked = fixer.fix(design, only);
        assertThat(unasked.design()).isEqualTo(design);
        assertThat(unasked.open()).extracting(Finding::rule).containsExactly("FEN-09");
    }
}
