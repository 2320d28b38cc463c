package org.quorate.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HomeFolderTest {

    @Test
    void onlyAnAbsoluteHomeOnLinuxCounts(@TempDir Path home) {
        assertThat(HomeFolder.specified(OperatingSystem.LINUX, Map.of("HOME", home.toString()))).contains(home);
        assertThat(HomeFolder.specified(OperatingSystem.LINUX, Map.of("HOME", ""))).isEmpty();
        assertThat(HomeFolder.specified(OperatingSystem.LINUX, Map.of())).isEmpty();
        assertThat(HomeFolder.specified(OperatingSystem.WINDOWS, Map.of("HOME", home.toString()))).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCommandReadsTheProfileBelowHome(@TempDir Path home) throws Exception {
        Path profile = Files.writeString(Files.createDirectories(home.resolve(".config/quorate")).resolve("profile.yaml"), "[");
        ProcessBuilder command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), "org.quorate.Quorate", "rules");
        command.environment().keySet().removeIf(name -> name.startsWith("XDG_"));
        command.environment().put("HOME", home.toString());
        Process process = command.redirectErrorStream(true).start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains(profile.toString());
        process.waitFor();
    }
}
