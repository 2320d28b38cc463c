package org.quorate.app.panel.inspector.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.app.document.Meaning;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

class NodeSummaryTest {
    @Test
    void aGuestNodeCrashesAndRestartsAsInWhatIf() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Meaning meaning = new Meaning(design, Facts.of(design.topology()));

        NodeSummary summary = NodeSummary.of(meaning, meaning.facts().nodes().find("guest1").orElseThrow());

        assertThat(summary.effects().getLast().text()).startsWith("Impact: web-1 is down for about");
    }

    @Test
    void aGuestNodeWithTheAddressOfAnotherVmIsNotFencedByTheStopOfItsVm() throws UnusableFileException {
        Design design = DesignText.parse("guests.yaml", """
                quorate: 7
                topology:
                  networks: [{name: lan, purpose: cluster}]
                  virtualMachines: [{name: guest1..guest2, ports: [{network: lan, address: "10.1.0.{n}"}]}]
                cluster:
                  name: pair
                  nodes: [{node: n1..n2}]
                  resources:
                    - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: guest1, remote-addr: 10.1.0.2}}
                """).design();
        Meaning meaning = new Meaning(design, Facts.of(design.topology()));

        NodeSummary summary = NodeSummary.of(meaning, meaning.facts().nodes().find("guest1").orElseThrow());

        assertThat(summary.fencing()).startsWith("guest1 cannot be fenced").contains("belongs to another VM, guest2");
    }
}
