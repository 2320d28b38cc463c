package org.quorate.cli;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.blueprint.Blueprints;
import org.quorate.cli.output.Streams;
import org.quorate.rules.catalogue.RuleCatalogue;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;

/// `quorate completion`
@Command(name = "completion", description = "Print a shell completion script.",
        mixinStandardHelpOptions = true)
final class CompletionCommand implements Callable<Integer> {

    enum Shell { bash, zsh, fish }

    private static final Set<String> FILES = Set.of("FILE", "OUT", "DESIGN", "EARLIER");

    /// Around picocli's function, which knows neither `~/` nor `--format=`.
    private static final String BASH = """

            function _quorate() {
              local COMP_WORDS=("${COMP_WORDS[@]}") COMP_CWORD=$COMP_CWORD
              if [[ ${COMP_WORDS[COMP_CWORD]} == = ]]; then
                COMP_WORDS[COMP_CWORD]=
              elif [[ ${COMP_WORDS[COMP_CWORD-1]} == = ]]; then
                COMP_WORDS=("${COMP_WORDS[@]:0:COMP_CWORD-1}" "${COMP_WORDS[COMP_CWORD]}")
                COMP_CWORD=$((COMP_CWORD - 1))
              fi
              # without an answer bash completes the name of a file
              [[ ${COMP_WORDS[COMP_CWORD]} == [~$]* ]] || _complete_quorate
            }
            complete -F _quorate -o default -o bashdefault quorate
            """;

    private final Streams streams;
    private final Supplier<CommandLine> program;

    @Parameters(paramLabel = "SHELL", description = "One of: ${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.bash;

    /// @param program all that can be completed
    CompletionCommand(Streams streams, Supplier<CommandLine> program) {
        this.streams = streams;
        this.program = program;
    }

    @Override
    public Integer call() {
        CommandLine all = program.get();
        all.getSubcommands().values().forEach(command -> describeValues(command.getCommandSpec()));
        all.getSubcommands().values().stream().flatMap(command -> command.getSubcommands().values().stream())
                .forEach(nested -> describeValues(nested.getCommandSpec()));
        streams.out().print(switch (shell) {
            case bash -> AutoComplete.bash("quorate", all) + BASH;
            case zsh -> ZshCompletion.of(all);
            case fish -> fish(all);
        });
        return ExitCode.FINE;
    }

    /// Files and words are completed by an argument's type. Here both are texts: - and a folder may stand for a file, and each command
    /// says itself what is wrong with a word.
    private static void describeValues(CommandSpec command) {
        for (PositionalParamSpec parameter : List.copyOf(command.positionalParameters())) {
            List<String> words = words(parameter);
            command.remove(parameter);
            command.addPositional(PositionalParamSpec.builder().index(parameter.index().toString()).arity("0..1")
                    .paramLabel(parameter.paramLabel()).type(words == null ? File.class : String.class).completionCandidates(words)
                    .build());
        }
        for (OptionSpec option : List.copyOf(command.options())) {
            List<String> words = words(option);
            if (words != null || FILES.contains(option.paramLabel())) {
                command.remove(option);
                command.addOption(OptionSpec.builder(option.names()).arity("1").paramLabel(option.paramLabel())
                        .description(option.description()).type(words == null ? File.class : String.class).completionCandidates(words)
                        .build());
            }
        }
    }

    private static @Nullable List<String> words(ArgSpec argument) {
        if (argument.type().isEnum()) {
            return Stream.of(argument.type().getEnumConstants()).map(word -> word.toString().toLowerCase(Locale.ROOT)).toList();
        }
        return switch (argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel()) {
            case "RULE" -> RuleCatalogue.standard().ids();
            case "--template" -> NewCommand.names(Blueprints.load(List.of()));
            case "--format" -> ExportCommand.formats();
            default -> null;
        };
    }

    private static String fish(CommandLine all) {
        List<String> lines = new ArrayList<>();
        all.getSubcommands().forEach((name, command) -> {
            CommandSpec spec = command.getCommandSpec();
            lines.add("complete -c quorate -n __fish_use_subcommand -a " + name + " -d " + quoted(spec.usageMessage().description()));
            spec.options()
                    .forEach(option -> lines.add("complete -c quorate -n '__fish_seen_subcommand_from " + name + "'" + option(option)));
            command.getSubcommands().forEach((word, nested) -> {
                String start = "complete -c quorate -n '__fish_seen_subcommand_from " + name;
                lines.add(start + "' -a " + word + " -d " + quoted(nested.getCommandSpec().usageMessage().description()));
                nested.getCommandSpec().options()
                        .forEach(option -> lines.add(start + "; and __fish_seen_subcommand_from " + word + "'" + option(option)));
            });
        });
        return String.join("\n", lines) + "\n";
    }

    private static String option(OptionSpec option) {
        String names = List.of(option.names()).stream()
                .map(name -> name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1))
                .collect(Collectors.joining());
        String value = option.arity().max() == 0 ? "" : option.completionCandidates() == null ? " -r" : " -x -a "
                + quoted(StreamSupport.stream(option.completionCandidates().spliterator(), false).collect(Collectors.joining(" ")));
        return names + value + " -d " + quoted(option.description());
    }

    private static String quoted(String... text) {
        return "'" + String.join(" ", text).replaceAll("\\$\\{[^}]*}", "").replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
