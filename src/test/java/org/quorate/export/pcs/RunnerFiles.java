package org.quorate.export.pcs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.export.change.SettingProcedure;

/// The source files of the runner.
final class RunnerFiles {
    private static final Path FOLDER = Path.of("src/main/resources/export/pcs/runner");

    private RunnerFiles() {
    }

    static List<Path> all() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /// Makes `python3 helper.py` work in a folder.
    static void copyPythonTo(Path folder) throws IOException {
        Files.writeString(folder.resolve("runtime-values.txt"), ScriptSnippet.read("/agents/runtime-values.txt"));
        Files.writeString(folder.resolve("option-history.txt"), ScriptSnippet.read("/option-history.txt"));
        Files.writeString(folder.resolve("operator-settings.txt"), ScriptSnippet.read(SettingOwner.LIST));
        Files.writeString(folder.resolve("procedures.txt"), ScriptSnippet.read(SettingProcedure.TABLE));
        Files.writeString(folder.resolve(ScriptSnippet.ATTRIBUTE_WRITERS), ScriptSnippet.read(ScriptSnippet.ATTRIBUTE_WRITERS));
        for (Path file : all()) {
            if (file.toString().endsWith(".py")) {
                Files.writeString(folder.resolve(file.getFileName()), Files.readString(file));
            }
        }
    }
}
