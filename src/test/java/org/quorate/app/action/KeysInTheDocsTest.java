package org.quorate.app.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.quorate.platform.OperatingSystem;

/// The keys page has the keys of every command. `-Dgolden.update=true` writes its last table anew.
class KeysInTheDocsTest {

    private static final Path PAGE = Path.of("docs/keys.md");
    private static final String HEAD = "| menu | command | keys | macOS, if different |\n| --- | --- | --- | --- |\n";

    @Test
    void theTableIsUpToDate() throws IOException {
        String text = Files.readString(PAGE);
        int table = text.indexOf(HEAD);
        String current = (table < 0 ? text : text.substring(0, table)) + HEAD + Arrays.stream(Command.values())
                .filter(command -> !command.keys().isEmpty()).map(KeysInTheDocsTest::row).collect(Collectors.joining());

        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PAGE, current);
        }
        assertThat(PAGE).hasContent(current);
    }

    private static String row(Command command) {
        boolean differs = !command.keys(OperatingSystem.MACOS).equals(command.keys(OperatingSystem.LINUX));
        return "| %s | %s | %s | %s|\n".formatted(command.menu().title(), command.fullText(), keys(command, OperatingSystem.LINUX),
                differs ? keys(command, OperatingSystem.MACOS) + " " : "");
    }

    private static String keys(Command command, OperatingSystem system) {
        return command.keys(system).stream().map(key -> KeyNames.of(key.getName(), system).replace("Quote", "'"))
                .collect(Collectors.joining(", "));
    }
}
