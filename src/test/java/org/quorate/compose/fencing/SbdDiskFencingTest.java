package org.quorate.compose.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

class SbdDiskFencingTest {

    @Test
    void disksEndTheWatchdogFencingThatNoLevelUses() throws UnusableFileException {
        Design design = DesignText.parse("levels.yaml", """
                quorate: 4
                topology:
                  hosts:
                    - {name: n1..n3, watchdog: /dev/watchdog, controller: {address: "192.0.2.{n}"}}
                cluster:
                  nodes: [{node: n1..n3}]
                  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
                  properties: {stonith-watchdog-timeout: 10s}
                  fencing: {by: [controller]}
                  fencingLevels:
                    - {level: first-of-n1, node: n1, index: 1, devices: [fence-n1]}
                    - {level: first-of-n2, node: n2, index: 1, devices: [fence-n2]}
                    - {level: first-of-n3, node: n3, index: 1, devices: [fence-n3]}
                """).design();

        Design changed = SbdDiskFencing.added(design, List.of("/dev/disk/by-id/sbd"), List.of("n1", "n2", "n3"));

        assertThat(DesignText.print(changed, Comments.NONE)).contains("fence_sbd").doesNotContain("stonith-watchdog-timeout");
    }
}
