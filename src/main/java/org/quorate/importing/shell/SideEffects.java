package org.quorate.importing.shell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.ShellLexer.LogicalLine;

/// Decides whether a shell command can be skipped because it does not change the CIB.
final class SideEffects {

    private static final Pattern COROSYNC_CONF = Pattern.compile("(?:.*[/:])?corosync\\.conf");
    private static final Pattern SBD_SETTINGS = Pattern.compile(".*/(?:sysconfig|default)/sbd");
    private static final Pattern LASTING_WORD =
            Pattern.compile("\\bpcs\\b.* (?:-f|cib\\b|auth\\b)|\\bsbd\\b|corosync[._]conf|\\bcluster setup\\b|>|\\btee\\b|\\bsed\\b");
    private static final int MAX_NESTING = 8;

    private SideEffects() {
    }

    /// @return empty if the command may change the CIB
    static Optional<SkipReason> skipReason(SimpleCommand command) {
        return skipReason(command, 0);
    }

    private static Optional<SkipReason> skipReason(SimpleCommand command, int depth) {
        if (!command.substitutions().allMatch(script -> skipReason(script, depth + 1).isPresent())) {
            return Optional.empty();
        }
        List<String> words = command.outline();
        boolean writes = KnownCommands.WRITES_FILES.has(words) || KnownCommands.EDITOR.has(words);
        Optional<SkipReason> own = words.isEmpty() || writes || KnownCommands.isQuery(words) ? Optional.of(SkipReason.HARMLESS_COMMAND)
                : nestedScript(words).flatMap(script -> skipReason(script, depth + 1));
        List<String> written =
                Stream.concat(command.outputs().stream().map(ShellWord::outline), writes ? targets(words) : Stream.empty()).toList();
        return own.map(reason -> written.stream().anyMatch(COROSYNC_CONF.asMatchPredicate()) ? SkipReason.EDITS_COROSYNC_CONF
                : written.stream().anyMatch(SBD_SETTINGS.asMatchPredicate()) ? SkipReason.EDITS_SBD_SETTINGS : reason);
    }

    /// Decides for a command that the user has chosen to skip. An unknown program is taken to leave the cluster alone, unless it is a
    /// script, can run other commands, or its line mentions the cluster's tools or objects.
    static boolean mayChangeCluster(SimpleCommand command) {
        List<String> words = command.outline();
        if (command.hasInput() && runsInput(words)) {
            return true;
        }
        Optional<SkipReason> known = skipReason(command);
        if (known.isPresent() || words.isEmpty()) {
            return !known.equals(Optional.of(SkipReason.HARMLESS_COMMAND));
        }
        boolean mayBeWrappedLine = words.stream().anyMatch(word -> word.matches("(?s)\\w[\\w-]*=.*"));
        if (mayBeWrappedLine || !KnownCommands.program(words.getFirst()).matches("[a-z][\\w-]*") || command.hereDocument().isPresent()
                || KnownCommands.UNSUPPORTED.has(words) || KnownCommands.CRM_STATEMENT.has(words)
                || command.substitutions().anyMatch(script -> skipReason(script, 1).isEmpty())) {
            return true;
        }
        return Stream.concat(command.words().stream(), command.outputs().stream())
                .flatMap(word -> Stream.of(word.outline().split("[^a-zA-Z]+")))
                .anyMatch(token -> KnownCommands.SUSPECT_WORD.has(List.of(token.toLowerCase(Locale.ROOT))));
    }

    /// Whether a command sets a variable or writes a file, as far as its text shows. `pcs cluster setup` does not undo that.
    static boolean outlastsSetup(SimpleCommand command) {
        List<String> words = command.outline();
        if (words.isEmpty() || command.hereDocument().isPresent() || KnownCommands.WRITES_FILES.has(words)
                || KnownCommands.EDITOR.has(words) || KnownCommands.CHANGES_SHELL.has(words)) {
            return true;
        }
        return command.outputs().stream().anyMatch(file -> !file.outline().equals("/dev/null"))
                || outlastsSetup(command.words().stream().map(ShellWord::outline).toList());
    }

    /// Whether the words of a command name something that `pcs cluster setup` or a later command reads: a copy of the CIB, the SBD
    /// settings, corosync.conf or the addresses of `pcs host auth`. A redirection can also be inside a word, as for `ssh`.
    static boolean outlastsSetup(List<String> words) {
        return LASTING_WORD.matcher(String.join(" ", words)).find();
    }

    /// A program that copies changes only its last argument.
    private static Stream<String> targets(List<String> words) {
        return words.getFirst().matches("cp|scp|rsync|install") ? Stream.of(words.getLast()) : words.stream();
    }

    /// The script that `ssh HOST ...` or `sh -c ...` runs.
    private static Optional<String> nestedScript(List<String> words) {
        String program = KnownCommands.program(words.getFirst());
        if (program.equals("ssh")) {
            int host = 1;
            while (host < words.size() && words.get(host).startsWith("-")) {
                host += words.get(host).matches("-[ilopFJ]") ? 2 : 1;
            }
            return Optional.of(String.join(" ", words.subList(Math.min(host + 1, words.size()), words.size())));
        }
        int option = words.indexOf("-c");
        return program.matches("sh|bash|su") && option > 0 && option + 1 < words.size() ? Optional.of(words.get(option + 1))
                : Optional.empty();
    }

    private static Optional<SkipReason> skipReason(String script, int depth) {
        List<String> lines = script.lines().toList();
        SkipReason reason = SkipReason.HARMLESS_COMMAND;
        for (int index = 0; index < lines.size();) {
            LogicalLine line = ShellLexer.read(lines, index);
            if (depth > MAX_NESTING || line.error().isPresent()) {
                return Optional.empty();
            }
            for (SimpleCommand command : line.commands()) {
                Optional<SkipReason> own = skipReason(command, depth);
                if (own.isEmpty()) {
                    return own;
                }
                reason = own.get() == SkipReason.HARMLESS_COMMAND ? reason : own.get();
            }
            index = line.lastLine();
        }
        return Optional.of(reason);
    }

    /// Whether the program runs its standard input as commands.
    static boolean runsInput(List<String> words) {
        return words.isEmpty() || KnownCommands.program(words.getFirst()).matches("sh|bash|su|ssh");
    }
}
