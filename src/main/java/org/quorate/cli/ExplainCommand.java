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
@Command(name = "explain", description = "Prints the page of one rule.", mixinStandardHelpOptions = true)
final class ExplainCommand implements Callable<Integer> {

    private final Streams streams;

    @Parameters(paramLabel = "RULE", description = "its id, for instance FEN-03")
    private String rule = "";

    @Mixin
    private final ProfileOption profiling = new ProfileOption();

    ExplainCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        RulePage page = profiling.rules().page(rule)
                .orElseThrow(() -> new Refusal("there is no rule " + rule + "; 'quorate rules' lists them"));
        streams.out().print(page.markdown().strip() + "\n");
        return ExitCode.FINE;
    }
}
