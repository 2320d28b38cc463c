package org.quorate.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Git's merge of three texts, line by line.
final class GitMerge {

    private static final List<String> NAMES = List.of("ours", "base", "theirs");

    private GitMerge() {
    }

    /// With git's marks where both have changed the same lines; empty where git is not installed.
    static Optional<String> of(String base, String ours, String theirs) throws IOException {
        return run(List.of("git", "merge-file", "-p"), base, ours, theirs);
    }

    /// Marks every difference between the two sides, also where Git would merge their lines. Empty if Git is not installed.
    static Optional<String> ofAlternatives(String base, String ours, String theirs) throws IOException {
        boolean marksAll = run(List.of("git", "merge-file", "-p", "--ours"), base, ours, theirs).equals(Optional.of(ours))
                && run(List.of("git", "merge-file", "-p", "--theirs"), base, ours, theirs).equals(Optional.of(theirs));
        // without a base, the style diff3 would mark the whole file
        return marksAll ? of(base, ours, theirs)
                : run(List.of("git", "-c", "merge.conflictStyle=merge", "merge-file", "-p"), "", ours, theirs);
    }

    private static Optional<String> run(List<String> words, String base, String ours, String theirs) throws IOException {
        Path folder = Files.createTempDirectory("quorate-merge-");
        try {
            List<String> command = new ArrayList<>(words);
            NAMES.forEach(name -> command.addAll(List.of("-L", name)));
            List<String> texts = List.of(ours, base, theirs);
            for (int i = 0; i < texts.size(); i++) {
                command.add(Files.writeString(folder.resolve(NAMES.get(i)), texts.get(i)).toString());
            }
            Optional<Process> started = start(command);
            if (started.isEmpty()) {
                return Optional.empty();
            }
            Process git = started.get();
            git.getOutputStream().close();
            String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            git.waitFor();
            return Optional.of(text);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("The merge was interrupted.", interrupted);
        } finally {
            for (String name : NAMES) {
                Files.deleteIfExists(folder.resolve(name));
            }
            Files.deleteIfExists(folder);
        }
    }

    private static Optional<Process> start(List<String> command) {
        try {
            return Optional.of(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
