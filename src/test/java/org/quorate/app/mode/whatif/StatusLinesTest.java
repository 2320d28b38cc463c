package org.quorate.app.mode.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.app.panel.status.StatusItems;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.playback.Snapshot;

class StatusLinesTest {

    private static List<String> texts(Design design, String... events) {
        Outcome outcome = Play.on(design).then(events);
        Facts facts = Facts.of(design.topology());
        return StatusLines.of(facts, Optional.of(Snapshot.of(facts, List.of(outcome), outcome.settled())), () -> { }).stream().map(StatusItems.Line::text).toList();
    }

    @Test
    void howManyOfTheLostAreFencedReadsWellForEachNumber() {
        Designs designs = Designs.cluster().hosts(5);
        List.of("node1", "node2", "node3").forEach(node -> designs.fenceAt("fence-" + node, "fence_ipmilan", node));
        Design design = designs.design();
        assertThat(texts(design, "host:host4", "host:host5")).contains("None of the 2 lost nodes can be fenced");
        assertThat(texts(design, "host:host4")).contains("The lost node cannot be fenced");
        assertThat(texts(design, "host:host3", "host:host4")).contains("1 of 2 lost nodes cannot be fenced");
        assertThat(texts(design, "host:host2", "host:host3")).contains("Both lost nodes are fenced");
    }

    @Test
    void aGuestNodeCountsAsFencedOrNot() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().guest("vm1", "guest1").operation("vm1", "monitor", "10s", "timeout", "30s");

        assertThat(texts(designs.design(), "crash:vm1")).contains("1 guest node is fenced");
        assertThat(texts(designs.property("stonith-enabled", "false").design(), "stop-fails:vm1")).contains("1 guest node cannot be fenced");
    }

    @Test
    void nothingIsGreenWithoutQuorum() {
        Map.of("suicide", "error-icon", "stop", "warning-icon").forEach((policy, style) -> {
            Design design = Designs.cluster().hosts(3).fenceEach().property("no-quorum-policy", policy).design();
            Outcome outcome = Play.on(design).then("host1", "host2");
            Facts facts = Facts.of(design.topology());
            Snapshot end = Snapshot.of(facts, List.of(outcome), outcome.settled());

            assertThat(StatusLines.of(facts, Optional.of(end), () -> { }).getLast().style()).isEqualTo(style);
        });
    }
}
