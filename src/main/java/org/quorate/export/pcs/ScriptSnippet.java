package org.quorate.export.pcs;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.agents.AttributeWriterTable;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.text.DataFile;

/// Copies files from the resource folder `export` into a script.
public final class ScriptSnippet {

    /// The one file that is derived from the agent catalogue instead of being read.
    static final String ATTRIBUTE_WRITERS = "attribute-writers.txt";

    private ScriptSnippet() {
    }

    /// Adds the functions of a bash file.
    static void functions(ScriptText text, String file) {
        text.lines("\n" + read(file));
    }

    /// The bash function `require_key`, and the function that prints its Python program.
    public static String keyCheck() {
        return "%s\nhandshake_program() { cat <<'PROGRAM'\n%sPROGRAM\n}\n".formatted(read("checks/remote-key.bash"),
                read("checks/handshake.py"));
    }

    /// A bash function that writes resource files into the current directory.
    static String fileWriter(String function, List<String> files) {
        return files.stream().map(
                file -> "    cat >%s <<'END_OF_FILE'\n%sEND_OF_FILE\n".formatted(file.substring(file.lastIndexOf('/') + 1), read(file)))
                .collect(Collectors.joining("\n", function + "() {\n", "}\n"));
    }

    /// @param file relative to the folder `export`, unless it starts with a slash
    public static String read(String file) {
        if (file.equals(ATTRIBUTE_WRITERS)) {
            return AttributeWriterTable.builtIn();
        }
        String path = file.startsWith("/") ? file : "/export/" + file;
        return DataFile.text(ScriptSnippet.class, path).replace("\r\n", "\n");
    }
}
