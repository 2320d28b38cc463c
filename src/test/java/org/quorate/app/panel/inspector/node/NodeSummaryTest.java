package org.quorate.app.panel.inspector.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.app.document.Meaning;
import org.quorate.model.Design;

class NodeSummaryTest {
    @Test
    void aGuestNodeCrashesAndRestartsAsInWhatIf() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Meaning meaning = new Meaning(design, Facts.of(design.topology()));

        NodeSummary summary = NodeSummary.of(meaning, meaning.facts().nodes().find("guest1").orElseThrow());

        assertThat(summary.effects().getLast().text()).startsWith("Impact: web-1 is down for about");
    }
}
