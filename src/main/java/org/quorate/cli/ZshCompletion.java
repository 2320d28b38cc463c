package org.quorate.cli;

import java.io.File;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Completion in zsh's own terms. picocli's script only registers itself when zsh loads it, so that the first Tab completes nothing.
final class ZshCompletion {

    private ZshCompletion() {
    }

    /// To be sourced, or kept as `_quorate` in a folder of `fpath`.
    static String of(CommandLine all) {
        return """
                #compdef quorate
                _quorate() {
                    if (( CURRENT == 2 )); then
                        local -a subcommands=(%s)
                        _describe subcommand subcommands || _files
                        return
                    fi
                    shift words
                    (( CURRENT-- ))
                    case $words[1] in
                %s
                        *) _files ;;
                    esac
                }
                if [[ $funcstack[1] == _quorate ]]; then _quorate "$@"; else compdef _quorate quorate; fi
                """.formatted(subcommands(all).map(spec -> quoted(spec.name() + ":" + text(spec.usageMessage().description())))
                .collect(Collectors.joining(" ")), subcommands(all).map(ZshCompletion::arguments).collect(Collectors.joining("\n")));
    }

    private static Stream<CommandSpec> subcommands(CommandLine all) {
        return all.getSubcommands().values().stream().map(CommandLine::getCommandSpec);
    }

    private static String arguments(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return ("        %s) (( CURRENT > 2 )) || { compadd %s; return; }; shift words; (( CURRENT-- )); "
                    + "case $words[1] in\n%s\n        esac ;;")
                    .formatted(command.name(), String.join(" ", command.subcommands().keySet()),
                            subcommands(command.commandLine()).map(ZshCompletion::arguments).collect(Collectors.joining("\n")));
        }
        return Stream.concat(command.options().stream().flatMap(ZshCompletion::option),
                command.positionalParameters().stream().map(each -> (each.index().max() > each.index().min() ? "*" : "") + value(each)))
                .map(ZshCompletion::quoted).collect(Collectors.joining(" ", "        " + command.name() + ") _arguments : ", " ;;"));
    }

    private static Stream<String> option(OptionSpec option) {
        return Stream.of(option.names())
                .map(name -> "*" + name + "[" + text(option.description()) + "]" + (option.arity().max() == 0 ? "" : value(option)));
    }

    private static String value(ArgSpec argument) {
        Iterable<String> words = argument.completionCandidates();
        return ":value:" + (words != null ? "(" + String.join(" ", words) + ")" : argument.type() == File.class ? "_files" : " ");
    }

    private static String text(String... description) {
        return String.join(" ", description).replaceAll("\\s+", " ").replaceAll("[\\[\\]\\\\]", "\\\\$0");
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
