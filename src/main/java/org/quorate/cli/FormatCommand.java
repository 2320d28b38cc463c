package org.quorate.cli;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Passwords;
import org.quorate.finding.UnusableFileException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate format`
@Command(
        name = "format",
        description = "Format design files: standard order and line breaks, without default values.",
        mixinStandardHelpOptions = true)
final class FormatCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "1..*",
            description = "Design files. Use - to read standard input and write standard output.")
    private List<String> inputs = List.of();

    @Option(names = "--check", description = "Do not write. List the files that would change, and exit with 1 if there are any.")
    private boolean check;

    @Option(names = "--expand", description = "Expand ranges and short forms into one entry for each object.")
    private boolean expand;

    FormatCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        boolean isFound = false;
        for (String input : inputs) {
            DesignText.Parsed design = files.readDesign(input);
            String formatted = expand ? DesignText.expand(design) : DesignText.format(design);
            boolean isOther = !formatted.equals(design.comments().text());
            if (check && isOther) {
                streams.err().println(Terminal.line(input + " is not formatted. Run 'quorate format' on it."));
                isFound = true;
            } else if (!check && (isOther || input.equals("-"))) {
                files.tell(input, expand ? design.warnings() : DesignText.movedByFormat(design));
                files.outputs(Passwords.of(design.design())).rewrite(input, design.comments().text(), formatted);
            }
        }
        return isFound ? ExitCode.FOUND : ExitCode.FINE;
    }
}
