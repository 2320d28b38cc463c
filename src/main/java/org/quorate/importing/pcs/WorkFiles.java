package org.quorate.importing.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.shell.ShellCommand;

/// Tracks the copies of the CIB that a script saves (`cluster cib FILE`), changes (`-f FILE`) and pushes (`cluster cib-push FILE`).
/// The script is read as one configuration, which is correct only if every change reaches the cluster.
final class WorkFiles {

    private final List<ShellCommand> commands;
    private final Set<String> savedOrPushed;
    private final Set<String> changedFiles;
    /// The saved files that no command has changed the cluster after, as far as [#isChange] has been called.
    private final Set<String> currentCopies = new HashSet<>();

    WorkFiles(List<ShellCommand> commands) {
        this.commands = commands;
        savedOrPushed = commands.stream().flatMap(command -> saved(command).or(() -> pushed(command)).stream()).collect(Collectors.toSet());
        changedFiles = commands.stream().flatMap(command -> command.changedFile().stream()).collect(Collectors.toSet());
    }

    /// Returns whether the next command changes the configuration. Otherwise it is recorded in the ledger here.
    boolean isChange(ShellCommand command, LineLedger ledger) {
        Optional<String> stray = command.changedFile().filter(file -> !savedOrPushed.isEmpty() && !savedOrPushed.contains(file));
        Optional<String> foreign = pushed(command).filter(file -> !changedFiles.contains(file) && !currentCopies.contains(file));
        if (stray.isPresent()) {
            ledger.rejected(command.firstLine(), command.lastLine(), ("This command never reaches the cluster: it changes the file %s, "
                    + "but the script saves and pushes only %s. Correct the file name.")
                    .formatted(stray.get(), savedOrPushed.stream().sorted().collect(Collectors.joining(" and "))), LineLedger.ALL_PARTS);
        } else if (foreign.isPresent()) {
            ledger.rejected(command.firstLine(), command.lastLine(), ("This command replaces the configuration with the file %s, "
                    + "which no pcs command here builds. Import that file instead.").formatted(foreign.get()), LineLedger.ALL_PARTS);
        } else if (operands(command, "cib(?:-push|-upgrade)?").isPresent()) {
            saved(command).ifPresent(currentCopies::add);
            ledger.applied(command.firstLine(), command.lastLine());
        } else {
            if (command.changedFile().isEmpty()) {
                currentCopies.clear();
            }
            return true;
        }
        return false;
    }

    /// @param applied the commands that changed the configuration
    void warnOfLostChanges(CibDraft draft, List<ShellCommand> applied) {
        Set<ShellCommand> changes = Set.copyOf(applied);
        Map<String, ShellCommand> unpushed = new LinkedHashMap<>();
        Map<String, Integer> savedAt = new HashMap<>();
        List<ShellCommand> live = new ArrayList<>();
        for (ShellCommand command : commands) {
            saved(command).ifPresent(file -> {
                Optional.ofNullable(unpushed.remove(file)).ifPresent(lost -> warnOfUnpushed(draft, lost));
                savedAt.put(file, live.size());
            });
            pushed(command).ifPresent(file -> {
                unpushed.remove(file);
                if (savedAt.getOrDefault(file, live.size()) < live.size() && changedFiles.contains(file)
                        && command.words().stream().noneMatch(word -> word.startsWith("diff-against="))) {
                    draft.tell(Severity.WARNING, command.firstLine(), ("The cluster was changed after %s was saved, so this push fails or "
                            + "undoes that change. Both changes are imported. Push with diff-against.").formatted(file));
                }
                live.add(command);
                savedAt.put(file, live.size());
            });
            if (changes.contains(command)) {
                command.changedFile().ifPresentOrElse(file -> unpushed.putIfAbsent(file, command), () -> live.add(command));
            }
        }
        // The commands for a single file are a configuration by themselves.
        if (unpushed.size() > 1 || commands.stream().anyMatch(command -> pushed(command).isPresent())) {
            unpushed.values().forEach(command -> warnOfUnpushed(draft, command));
        }
    }

    private static void warnOfUnpushed(CibDraft draft, ShellCommand command) {
        draft.tell(Severity.WARNING, command.firstLine(),
                ("This change to the file %s is not pushed to the cluster. It is imported anyway. "
                        + "Add 'pcs cluster cib-push'.").formatted(command.changedFile().orElseThrow()));
    }

    private static Optional<String> saved(ShellCommand command) {
        return operands(command, "cib").flatMap(files -> files.stream().findFirst()).map(ShellCommand::fileName);
    }

    private static Optional<String> pushed(ShellCommand command) {
        return operands(command, "cib-push").flatMap(files -> files.stream().findFirst()).map(ShellCommand::fileName);
    }

    /// Returns the files in `pcs cluster VERB FILE`, or nothing for another command.
    private static Optional<List<String>> operands(ShellCommand command, String verb) {
        List<String> words = command.words().stream().filter(word -> !word.matches("--.*|(scope|diff-against)=.*")).toList();
        return words.size() > 2 && words.subList(0, 2).equals(List.of("pcs", "cluster")) && words.get(2).matches(verb)
                ? Optional.of(words.subList(3, words.size())) : Optional.empty();
    }
}
