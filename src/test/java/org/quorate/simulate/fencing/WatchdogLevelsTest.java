package org.quorate.simulate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.edit.Edit;

class WatchdogLevelsTest {

    @Test
    void nodesThatShareAPatternGetOneWatchdogLevel() {
        FencingLevel shared = new FencingLevel(ElementId.of("all"), "all", new FencingLevel.PatternTarget("node.*"), "1", List.of("virt"),
                Foreign.NONE);
        Design design = Edit.put("", shared)
                .apply(Designs.cluster().hosts(3).fence("virt", "fence_virt", "node1", "node2", "node3").design());

        Design watched = new FencingBuilder(design).addWatchdog(Facts.of(design.topology()).nodes().all()).build();

        assertThat(watched.topology().all(FencingLevel.class)).allMatch(level -> level.target().equals(shared.target()))
                .extracting(FencingLevel::devices).containsExactly(List.of("virt"), List.of("watchdog"));
    }
}
