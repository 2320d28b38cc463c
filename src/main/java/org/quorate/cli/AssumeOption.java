package org.quorate.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.compose.Assumption;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import picocli.CommandLine.Option;

/// The `--assume` option, which supplies data that the input files do not specify.
final class AssumeOption {

    private static final String NAME = "--assume";
    private static final String HELP = "help";

    @Option(names = NAME, paramLabel = "OPTION=VALUE",
            description = "Supply a value that the files do not specify, such as two_node=1. Repeatable. "
                    + "Use --assume help to list the options.")
    private List<String> assumptions = List.of();

    /// Whether the list of what can be said is asked for, which needs no design.
    static boolean isHelp(List<String> arguments) {
        int option = arguments.indexOf(NAME);
        return arguments.contains(NAME + "=" + HELP)
                || option >= 0 && option + 1 < arguments.size() && arguments.get(option + 1).equals(HELP);
    }

    static String help() {
        return Arrays.stream(Assumption.values()).map(each -> "  %-26s %s\n".formatted(each.option(), each.text()))
                .collect(Collectors.joining("", "--assume OPTION=VALUE supplies a value that the files do not specify:\n", ""));
    }

    /// Returns the option as it was typed.
    Stream<String> arguments() {
        return assumptions.stream().flatMap(assumption -> Stream.of(NAME, assumption));
    }

    /// A design in which it is said.
    Design in(Design design) throws Refusal {
        List<Edit> edits = new ArrayList<>();
        for (String assumption : assumptions) {
            edits.add(edit(assumption));
        }
        Design said = design;
        for (Edit edit : edits) {
            said = edit.apply(said);
        }
        return said;
    }

    private static Edit edit(String assumption) throws Refusal {
        int equals = assumption.indexOf('=');
        Optional<Assumption> known = equals < 0 ? Optional.empty() : Assumption.named(assumption.substring(0, equals).strip());
        if (known.isEmpty()) {
            throw new Refusal("--assume does not support \"%s\". Use --assume help to list the options.".formatted(assumption));
        }
        try {
            return known.get().of(assumption.substring(equals + 1));
        } catch (IllegalArgumentException unfit) {
            throw new Refusal("--assume: " + unfit.getMessage());
        }
    }
}
