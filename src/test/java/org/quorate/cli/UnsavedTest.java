package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.profile.Places;

class UnsavedTest {

    @Test
    void aFileThatIsGoneLeadsToItsRecovery(@TempDir Path home) throws IOException {
        Places places = new Places(home, home);
        assertThat(Unsaved.hint(places, "b.yaml")).isEmpty();
        Files.writeString(Files.createDirectories(places.recovery()).resolve("1.properties"),
                "original=" + Path.of("./b.yaml").toAbsolutePath());
        assertThat(Unsaved.hint(places, "b.yaml")).contains("recovery file");
        assertThat(Unsaved.hint(places, "c.yaml")).isEmpty();
    }
}
