package org.quorate.importing.shell;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A pcs or crm command as the program receives it. The reader of that program records its lines as applied or rejected.
///
/// @param words the arguments after expansion; the first is `pcs` or `crm`
/// @param input statements in crmsh's own syntax: a here-document, a line behind a crmsh prompt (`words` then ends with the prompt's
///              level), bare statements in a script, or the content of a file that `words` names and that the same text wrote
public record ShellCommand(int firstLine, int lastLine, List<String> words, Optional<Input> input) {

    /// @param firstLine the line on which the text starts; its lines are consecutive
    public record Input(int firstLine, String text) {}

    public ShellCommand {
        words = List.copyOf(words);
    }

    /// Returns the copy of the CIB that `pcs -f FILE` changes.
    public Optional<String> changedFile() {
        List<String> options = words.stream().takeWhile(word -> !word.equals("--")).toList();
        int flag = options.indexOf("-f");
        boolean hasFile = words.getFirst().equals("pcs") && flag > 0 && flag + 1 < options.size();
        return hasFile ? Optional.of(fileName(options.get(flag + 1))) : Optional.empty();
    }

    /// Returns a path in the form in which paths are compared.
    public static String fileName(String path) {
        return path.replaceFirst("^\\./", "");
    }

    /// Whether the command leaves something that a later `pcs cluster setup` does not undo, such as a file.
    public boolean outlastsSetup() {
        return SideEffects.outlastsSetup(words);
    }

    /// Whether the command starts from an empty cluster. A single stage of `crm cluster init` does not.
    public boolean setsUpCluster() {
        if (words.getFirst().equals("crm")) {
            return Collections.indexOfSubList(words, List.of("cluster", "init")) > 0
                    && words.stream().noneMatch(word -> word.matches("(?:ssh|csync2|corosync|storage|sbd|ocfs2|vgfs|admin|qdevice)\\w*"));
        }
        return Collections.indexOfSubList(words, List.of("cluster", "setup")) > 0
                && words.stream().noneMatch(word -> word.equals("-f") || word.startsWith("--corosync_conf"));
    }
}
