package org.quorate.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.output.Checked;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.platform.FileNames;
import org.quorate.platform.OperatingSystem;

/// Builds the `fix` command that `check` suggests.
final class FixHint {

    private FixHint() {
    }

    /// Returns nothing if `fix` could not read the same design from these inputs.
    ///
    /// @param options the options of `check` that `fix` needs too
    static Optional<String> command(List<String> inputs, List<String> options, List<Checked> designs) {
        boolean areFiles = !inputs.contains(DesignFiles.STANDARD) && inputs.stream().skip(1).allMatch(FileNames::isFile);
        if (designs.size() != 1 || !areFiles) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(List.of("quorate", "fix"));
        words.addAll(inputs);
        words.addAll(options);
        if (designs.getFirst().isImported()) {
            words.addAll(List.of("-o", unusedFile(designs.getFirst().design().topology().cluster().name())));
        }
        return line(words, OperatingSystem.current());
    }

    /// Returns nothing if the Windows command prompt or PowerShell would interpret a word even within double quotes.
    static Optional<String> line(List<String> words, OperatingSystem system) {
        if (system == OperatingSystem.WINDOWS && words.stream().anyMatch(word -> word.matches("(?s).*[%!$`\"“”„\\p{Cntrl}].*"))) {
            return Optional.empty();
        }
        return Optional.of(words.stream().map(word -> quoted(word, system)).collect(Collectors.joining(" ")));
    }

    /// The Windows command prompt knows only double quotes.
    private static String quoted(String word, OperatingSystem system) {
        if (system != OperatingSystem.WINDOWS) {
            return ShellQuoting.word(word);
        }
        return word.matches("[\\w.:/\\\\=+-]+") ? word : '"' + word.replaceFirst("\\\\+$", "$0$0") + '"';
    }

    /// `fix -o` overwrites an existing design.
    private static String unusedFile(String cluster) {
        String name = cluster.matches("\\w[\\w.-]{0,63}") ? cluster : "design";
        return Stream.iterate(1, number -> number + 1).map(number -> name + (number == 1 ? "" : "-" + number) + ".yaml")
                .filter(file -> !Files.exists(Path.of(file))).findFirst().orElseThrow();
    }
}
