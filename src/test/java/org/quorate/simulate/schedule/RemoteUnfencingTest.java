package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;
import org.quorate.simulate.whatif.WhatIf;

/// Tests which kinds of fencing can unfence a remote node.
class RemoteUnfencingTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            2.1.7, true,  ,               true
            2.1.8, true,  ,               false
            3.0,   true,  ,               false
            2.1.7, true,  fence_watchdog, true
            2.1.8, true,  fence_watchdog, false
            3.0.1, true,  fence_ipmilan,  true
            2.1.5, false, fence_ipmilan,  true
            2.1.5, false, fence_kdump,    false
            """)
    void aServiceStartsOnlyIfTheRemoteNodeIsUnfenced(String version, boolean hasWatchdog, String agent, boolean starts) {
        Designs designs = needsUnfencing();
        if (hasWatchdog) {
            designs.sbd().property("stonith-watchdog-timeout", "10");
        }
        if (agent != null) {
            designs.fence(agent.replace("fence_", ""), agent, "r1");
        }

        assertThat(webStarts(version, designs)).isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({"2.1.7, true", "2.1.8, false"})
    void theWatchdogTimeoutAlsoAppliesWithSbdDisks(String version, boolean starts) {
        Designs designs = needsUnfencing().sbd("/dev/sdc").property("stonith-watchdog-timeout", "10");

        assertThat(webStarts(version, designs)).isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({"2.1, true", "2.1.7, false", "2.1.8, false"})
    void anInexactVersionIsAStatedAssumption(String version, boolean isStated) {
        Design design = Versioned.to(version, needsUnfencing().sbd().property("stonith-watchdog-timeout", "10").design());

        List<Gap> gaps = WhatIf.of(Facts.of(design.topology())).gaps(List.of());

        assertThat(gaps.stream().anyMatch(gap -> gap.option().contains("unfences"))).isEqualTo(isStated);
    }

    private static Designs needsUnfencing() {
        return Designs.cluster().nodes(2).remote("r1").resource("web")
                .fence("scsi", "fence_scsi", "node1", "node2").meta("scsi", "provides", "unfencing");
    }

    private static boolean webStarts(String version, Designs designs) {
        Facts facts = Facts.of(Versioned.to(version, designs.design()).topology());
        return Placement.estimate(facts).node("web").isPresent();
    }
}
