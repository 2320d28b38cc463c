package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualOpenerTest {

    private final ScriptedDialogs dialogs = new ScriptedDialogs();

    @Test
    void theDesktopGetsThePage(@TempDir Path folder) throws IOException {
        Path page = Files.createFile(folder.resolve("the manual.html"));
        new ManualOpener(Optional.of(page), List.of("rm"), dialogs, Runnable::run).open().join();
        assertThat(page).doesNotExist();
        assertThat(dialogs.asked()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "no-such-program"})
    void withoutABrowserItSaysWhereTheManualIs(String opener) {
        new ManualOpener(Optional.of(Path.of("/doc/index.html")), List.of(opener), dialogs, Runnable::run).open().join();
        assertThat(dialogs.asked()).singleElement().asString().contains("Could not start a browser", "/doc/index.html");
    }
}
