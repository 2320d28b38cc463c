package org.quorate.cli;

import java.util.Objects;
import java.util.stream.Collectors;
import org.quorate.finding.Similar;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// What is wrong with the call of a subcommand, in a user's words where picocli's are a programmer's.
final class Misuse {

    private Misuse() {
    }

    static String of(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        return switch (wrong) {
            case MissingParameterException missing when missing.getMissing().stream().allMatch(ArgSpec::isPositional) -> needs(command);
            case MissingParameterException missing when missing.getMissing().getFirst() instanceof OptionSpec option ->
                    "%s needs %s %s. %s".formatted(command.name(), option.longestName(), option.paramLabel(),
                            String.join(" ", option.description()));
            case UnmatchedArgumentException unmatched when unmatched.isUnknownOption() -> {
                String option = unmatched.getUnmatched().getFirst().split("=", 2)[0];
                yield "Option " + option + " does not exist." + Similar.hint(option, command.optionsMap().keySet());
            }
            case UnmatchedArgumentException unmatched when !unmatched.getUnmatched().isEmpty() ->
                    surplus(command, unmatched.getUnmatched().getFirst());
            case OverwrittenOptionException repeated -> "%s can be specified only once.".formatted(name(repeated.getOverwritten()));
            case ParameterException invalid when invalid.getArgSpec() != null && invalid.getValue() != null ->
                    "Invalid value for %s: '%s'. %s".formatted(name(invalid.getArgSpec()), invalid.getValue(),
                            ValueWords.advice(invalid.getArgSpec(), invalid.getValue()));
            default -> Objects.toString(wrong.getMessage());
        };
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private static String surplus(CommandSpec command, String word) {
        if (!command.subcommands().isEmpty()) {
            return "%s has no subcommand '%s'.%s".formatted(command.name(), word, Similar.hint(word, command.subcommands().keySet()));
        }
        String example = Examples.call(command.name()).map(call -> " Example: " + call).orElse("");
        return "%s does not expect the argument '%s'.%s".formatted(command.name(), word, example);
    }

    private static String needs(CommandSpec command) {
        String example = Examples.call(command.name()).map(call -> ". Example: " + call).orElse(".");
        return command.positionalParameters().stream().map(each -> (" " + each.paramLabel()).repeat(each.arity().min()))
                .collect(Collectors.joining("", command.name() + " needs", example));
    }
}
