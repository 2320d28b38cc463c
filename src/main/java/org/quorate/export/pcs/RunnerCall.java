package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;

/// Writes the parts of a guarded script or change script that connect it with the [Runner].
///
/// @param file the name of the file beside the script that holds the runner; empty: the script contains it
record RunnerCall(ScriptText text, Optional<String> file) {

    private static final Pattern FULL_LINE = Pattern.compile("(.{90}\\S*) ");

    /// Says in the header where the runner is, and how to check it.
    void describe() {
        if (file.isPresent()) {
            text.comment("This script needs the runner " + file.get() + " in its own folder. The runner is the same for every design.");
            text.comment("Review it once. The script refuses a runner whose checksum is not RUNNER_SHA256.");
            return;
        }
        long length = Runner.text().lines().count();
        text.comment("To review this script, read up to the line of dashes. The last %d lines are the runner, the same for every design."
                .formatted(length));
        text.comment("Review the runner once, then compare its checksum:  tail -n %d THIS-FILE | sha256sum".formatted(length));
        text.comment("  " + Runner.checksum());
    }

    /// Ends the header, and begins the variables.
    void begin() {
        text.lines("\n" + ScriptSnippet.read("pcs/shell-options.bash"));
        text.line("");
        if (file.isPresent()) {
            variable("RUNNER", file.get());
            variable("RUNNER_SHA256", Runner.checksum());
        }
    }

    void variable(String name, String value) {
        text.line(name + "=" + ShellQuoting.word(value));
    }

    void array(String name, Stream<String> values) {
        text.line(name + "=(" + ShellQuoting.words(values.toList()) + ")");
    }

    /// @param names plain words
    void harmlessNames(List<String> names) {
        text.lines("HARMLESS=(" + FULL_LINE.matcher(String.join(" ", names)).replaceAll("$1\n    ") + ")");
    }

    /// @param lines further lines for the runner's table of agents that write node attributes
    void ownWriters(List<String> lines) {
        if (!lines.isEmpty()) {
            variable("OWN_WRITERS", String.join("\n", lines));
        }
    }

    /// Ends the script with the runner, or with the lines that load it.
    void end() {
        text.lines("\n" + (file.isPresent() ? ScriptSnippet.read("pcs/load-runner.bash") : Runner.text()));
    }
}
