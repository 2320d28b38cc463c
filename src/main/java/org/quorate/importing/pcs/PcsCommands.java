package org.quorate.importing.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.InitialCluster;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.pcs.command.PcsInterpreter;
import org.quorate.importing.pcs.command.Refusal;
import org.quorate.importing.shell.KnownCommands;
import org.quorate.importing.shell.ShellCommand;
import org.quorate.importing.shell.ShellScript;
import org.quorate.model.ClusterPart;

/// Reads a script of pcs commands, as an administrator writes it or `--output-format=cmd` prints it. Nothing is executed.
public final class PcsCommands {

    private static final int QUOTED_WORDS = 4;

    private PcsCommands() {
    }

    public static CibDraft read(String text) {
        return read(text, CibDraft.ofParts(), new TreeMap<>());
    }

    /// Returns the configuration of a cluster after the commands.
    public static CibDraft apply(String text, InitialCluster cluster) {
        return read(text, new CibDraft(), new TreeMap<>(), _ -> PcsInterpreter.forCluster(cluster));
    }

    /// @param listings the configuration that the text prints between its commands, by line
    static CibDraft read(String text, CibDraft draft, NavigableMap<Integer, CibDraft> listings) {
        return read(text, draft, listings, PcsInterpreter::forScript);
    }

    /// @param start creates an interpreter, given the resources that are known not to exist
    private static CibDraft read(String text, CibDraft draft, NavigableMap<Integer, CibDraft> listings,
            Function<Set<String>, PcsInterpreter> start) {
        List<ShellCommand> all = ShellScript.commands(text, draft.lines());
        WorkFiles files = new WorkFiles(all);
        List<ShellCommand> commands = new ArrayList<>();
        for (ShellCommand command : all) {
            if (!command.words().getFirst().equals("pcs")) {
                reject(draft, command, "crm commands cannot be mixed with pcs commands", LineLedger.ALL_PARTS);
            } else if (!listings.isEmpty() && KnownCommands.CHANGES_COROSYNC.has(command.words())) {
                reject(draft, command, "a listing does not show all of corosync.conf", LineLedger.ALL_PARTS);
            } else if (files.isChange(command, draft.lines())) {
                commands.add(command);
            }
        }
        Run run = Run.of(commands, listings, start.apply(Set.of()));
        // Only the whole text shows that a resource is never created. After an error, the rejected line may have created it.
        if (run.refusals().isEmpty() && draft.lines().errors().isEmpty() && !run.pcs().missingResources().isEmpty()) {
            run = Run.of(commands, listings, start.apply(run.pcs().missingResources()));
        }
        run.pcs().writeTo(draft);
        files.warnOfLostChanges(draft, account(draft, commands, run));
        return draft;
    }

    /// The result of applying commands in sequence.
    private record Run(PcsInterpreter pcs, Map<ShellCommand, String> refusals) {

        static Run of(List<ShellCommand> commands, NavigableMap<Integer, CibDraft> listings, PcsInterpreter pcs) {
            Run run = new Run(pcs, new IdentityHashMap<>());
            int line = 0;
            for (ShellCommand command : commands) {
                listings.subMap(line, command.firstLine()).values().forEach(run.pcs()::observe);
                line = command.firstLine();
                try {
                    run.pcs().apply(command.firstLine(), arguments(command));
                } catch (Refusal refusal) {
                    run.refusals().put(command, refusal.reason());
                }
            }
            listings.tailMap(line).values().forEach(run.pcs()::observe);
            return run;
        }
    }

    /// Records each command in the ledger, and returns those that were applied.
    private static List<ShellCommand> account(CibDraft draft, List<ShellCommand> commands, Run run) {
        Map<Integer, String> undetermined = new HashMap<>(run.pcs().undetermined());
        List<ShellCommand> applied = new ArrayList<>();
        for (ShellCommand command : commands) {
            String reason = run.refusals().containsKey(command) ? run.refusals().get(command) : undetermined.get(command.firstLine());
            if (reason == null) {
                draft.lines().applied(command.firstLine(), command.lastLine());
                applied.add(command);
                if (command.setsUpCluster()) {
                    draft.lines().setsUpCluster(command.firstLine());
                }
            } else {
                reject(draft, command, reason, run.pcs().affectedBy(arguments(command)));
            }
        }
        return applied;
    }

    private static void reject(CibDraft draft, ShellCommand command, String reason, Set<ClusterPart> affected) {
        // Any value may be a password, so the quotation ends before the first option.
        List<String> words = new ArrayList<>(command.words());
        int file = words.indexOf("-f");
        if (file > 0) {
            words.subList(file, Math.min(file + 2, words.size())).clear();
        }
        String start =
                words.stream().takeWhile(word -> word.matches("(?!-p)[\\w.:-]+")).limit(QUOTED_WORDS).collect(Collectors.joining(" "));
        String message =
                "Cannot apply '%s': %s. Correct the command, or import the cluster's CIB and corosync.conf.".formatted(start, reason);
        if (command.outlastsSetup()) {
            draft.lines().rejected(command.firstLine(), command.lastLine(), message, affected);
        } else {
            draft.lines().error(command.firstLine(), message);
            draft.lines().omitUntilSetup(command.firstLine(), command.lastLine(), affected);
        }
    }

    private static List<String> arguments(ShellCommand command) {
        return command.words().subList(1, command.words().size());
    }
}
