package org.quorate.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatingSystemTest {

    @ParameterizedTest
    @CsvSource({"Linux,LINUX", "FreeBSD,LINUX", "Windows 11,WINDOWS", "Mac OS X,MACOS"})
    void onlyLinuxGetsLinuxCommands(String name, OperatingSystem system) {
        assertThat(OperatingSystem.named(name)).isEqualTo(system);
        assertThat(List.of(system.clusterToolAdvice("corosync").contains("apt"), system.fileNameAdvice().contains("LC_ALL")))
                .containsOnly(system == OperatingSystem.LINUX);
    }
}
