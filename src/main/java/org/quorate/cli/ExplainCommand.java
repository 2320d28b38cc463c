package org.quorate.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.quorate.cli.output.Streams;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.RulePage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `quorate explain RULE`
@Command(name = "explain", description = "Explain a rule: why it matters and how to fix its findings.", mixinStandardHelpOptions = true)
final class ExplainCommand implements Callable<Integer> {

    private final Streams streams;

    @Parameters(paramLabel = "RULE", description = "The rule ID, such as FEN-03.")
    private String rule = "";

    @Mixin
    private final ProfileOption profiling = new ProfileOption();

    ExplainCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        RulePage page = profiling.rules().page(rule)
                .orElseThrow(() -> new Refusal("Rule " + rule + " does not exist. Use 'quorate rules' to list the rules."));
        streams.out().print(page.markdown().strip() + "\n");
        return ExitCode.FINE;
    }
}
