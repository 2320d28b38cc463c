package org.quorate.cli;

import java.util.Objects;
import java.util.stream.Collectors;
import org.quorate.finding.Similar;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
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
            default -> Objects.toString(wrong.getMessage());
        };
    }

    private static String needs(CommandSpec command) {
        String example = Examples.call(command.name()).map(call -> ". Example: " + call).orElse(".");
        return command.positionalParameters().stream().map(each -> (" " + each.paramLabel()).repeat(each.arity().min()))
                .collect(Collectors.joining("", command.name() + " needs", example));
    }
}
