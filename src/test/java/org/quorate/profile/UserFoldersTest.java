package org.quorate.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.platform.OperatingSystem;

class UserFoldersTest {

    @TempDir
    Path home;

    @Test
    void eachSystemHasItsOwnFolders() {
        assertThat(Places.of(OperatingSystem.WINDOWS, Map.of("APPDATA", "/roaming"), home))
                .isEqualTo(new Places(Path.of("/roaming/Quorate"), home.resolve("AppData/Local/Quorate")));
        assertThat(Places.of(OperatingSystem.MACOS, Map.of("XDG_STATE_HOME", "/state"), home))
                .isEqualTo(new Places(home.resolve("Library/Application Support/Quorate"), Path.of("/state/quorate")));
    }

    @ParameterizedTest
    @EnumSource(OperatingSystem.class)
    void theFoldersOfEarlierReleasesStayInUse(OperatingSystem system) throws IOException {
        Places earlier = new Places(Files.createDirectories(home.resolve(".config/quorate")),
                Files.createDirectories(home.resolve(".local/state/quorate")));

        assertThat(Places.of(system, Map.of(), home)).isEqualTo(earlier);
    }
}
