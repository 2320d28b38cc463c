package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Checks statements about clusters that resemble those of public problem reports.
class ReportedClustersTest {

    private static final String CASES = "src/test/resources/cases/reports/";
    private static final String SHARED_VOLUME = """
            pcs resource create lvm-locks systemd:lvmlockd clone interleave=true
            pcs resource create volume LVM-activate vgname=data vg_access_mode=lvmlockd activation_mode=shared clone
            """;

    @Test
    void aSystemdUnitCanRunALockManager() throws Exception {
        String commands = Files.readString(Path.of(CASES, "dlm-unit.sh"));

        assertThat(CheckAnswer.typing(commands + SHARED_VOLUME).of("RES-56")).isEmpty();
        assertThat(CheckAnswer.typing(commands.replace("systemd:dlm", "systemd:cron")).of("RES-56")).hasSize(1);
    }

    @Test
    void disabledFencingNamesTheNodesWithoutADevice() {
        CheckAnswer.to(CASES + "remote-devices.sh").only("FEN-01").cites("alder", "birch", "cedar");
    }

    @Test
    void anAssumptionAppearsOnceForAllItsResources() {
        SimulateAnswer answer = SimulateAnswer.to(CASES + "many-replicas.sh", "--fail", "alder");

        assertThat(answer.assumed().keySet()).filteredOn(option -> option.contains("disk")).hasSizeBetween(1, 2)
                .allSatisfy(option -> assertThat(option).contains("disk1", "disk6"));
    }
}
