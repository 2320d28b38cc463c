package org.quorate.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;

/// What `globally-unique` is where a clone does not say it.
///
/// Source: lib/pengine/complex.c (`detect_unique`) of Pacemaker 3.0
class ClonesByReleaseTest {

    private final Facts facts = Designs.cluster().nodes(2).fence("f", "fence_xvm", "node1", "node2").resource("web").clone("webs", "web")
            .meta("webs", "clone-max", "4").meta("webs", "clone-node-max", "2").facts();

    @Test
    void pacemaker3RunsSeveralInstancesOnANode() {
        assertThat(instances("3.0")).isEqualTo(4);
    }

    @Test
    void pacemaker2RunsOne() {
        assertThat(instances("2.1")).isEqualTo(2);
    }

    private long instances(String pacemaker) {
        Design design = Versioned.to(pacemaker, Design.of(facts.topology()));
        return Placement.estimate(Facts.of(design.topology())).nodes().entrySet().stream()
                .filter(each -> each.getKey().startsWith("web") && each.getValue().isPresent()).count();
    }
}
