package org.quorate.cli;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.designfile.AtomicWrite;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.Passwords;
import org.quorate.export.pcs.Runner;

/// The file that `--runner FILE` writes in addition to the script.
final class RunnerFile {

    private final String name;
    private final Path path;

    /// @throws Refusal if the name cannot be that of a file
    RunnerFile(String name) throws Refusal {
        this.name = name;
        path = Path.of(name);
        if (name.isBlank() || name.equals(DesignFiles.STANDARD) || name.endsWith("/") || name.endsWith(File.separator)
                || Files.isDirectory(path)) {
            throw new Refusal("--runner needs the name of a file, such as quorate-runner.bash.");
        }
    }

    /// The name under which the script looks for the runner in its own folder.
    String fileName() {
        return String.valueOf(path.getFileName());
    }

    /// Writes the runner only if the script can be written too. A runner that is up to date is left as it is.
    ///
    /// @param script the file that is written next, or `-`
    /// @param inputs the files that the design was read from
    void write(DesignFiles files, String script, List<String> inputs) throws Refusal, IOException {
        if (DesignFiles.isInput(path, inputs)) {
            throw new Refusal(name + " is an input of this command. Choose another name for --runner.");
        }
        Outputs.requireNoDesign(name);
        if (!script.equals(DesignFiles.STANDARD)) {
            Outputs.requireNoDesign(script);
            requireOtherThan(Path.of(script));
            AtomicWrite.requireWritable(Path.of(script));
        }
        if (!DesignFile.holds(path, Runner.text().getBytes(StandardCharsets.UTF_8))) {
            files.outputs(Passwords.NONE).writeText(name, Runner.text(), false);
        }
    }

    /// Returns the advice to copy the runner, unless the script will find it where both are written.
    Optional<String> adviceFor(String script) {
        boolean isBeside =
                !script.equals(DesignFiles.STANDARD) && AtomicWrite.isSameTarget(path, Path.of(script).resolveSibling(fileName()));
        return isBeside ? Optional.empty() : Optional.of("Copy " + fileName() + " into the folder of the script.");
    }

    private void requireOtherThan(Path script) throws Refusal {
        if (AtomicWrite.isSameTarget(path, script) || fileName().equals(String.valueOf(script.getFileName()))) {
            throw new Refusal("The script and its runner must be different files with different names. Change -o or --runner.");
        }
    }
}
