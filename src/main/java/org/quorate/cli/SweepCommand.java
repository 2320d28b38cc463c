package org.quorate.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.quorate.advice.Advisor;
import org.quorate.analysis.Facts;
import org.quorate.cli.output.Beginning;
import org.quorate.cli.output.Caveats;
import org.quorate.cli.output.ProgressLine;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.SweepReport;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalVerdicts;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.headroom.GuestSize;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.sweep.NodeReturn;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate sweep`
@Command(name = "sweep", description = "Show which service survives what, and list the failures that stop services, lose quorum or prevent fencing.",
        mixinStandardHelpOptions = true)
final class SweepCommand implements Callable<Integer> {

    enum Format { text, json }

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "1..*", description = "A design file, or a CIB and its corosync.conf. Use - for standard input.")
    private List<String> inputs = List.of();

    @Option(names = "--order", defaultValue = "1", description = "Maximum number of simultaneous failures: 1, 2 or 3 (default: ${DEFAULT-VALUE}).")
    private int order = 1;

    @Option(names = "--all",
            description = "Also fail whole networks and Corosync links, and combine ports and power supplies with other failures.")
    private boolean all;

    @Option(names = "--returns", description = "Also list the resources that are interrupted when a failed node returns.")
    private boolean returns;

    @Option(names = "--restarts", description = "Add the columns return and cold-start, even if no goal requires them.")
    private boolean restarts;

    @Option(names = "--format", defaultValue = "text", description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format format = Format.text;

    @Mixin
    private final GuestSizeOption guestSize = new GuestSizeOption();

    @Mixin
    private final NowOption beginning = new NowOption();

    @Mixin
    private final AssumeOption assuming = new AssumeOption();

    @Mixin
    private final ProfileOption profile = new ProfileOption();

    @Mixin
    private final ExhaustiveOption search = new ExhaustiveOption();

    SweepCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (order < 1 || order > 3) {
            throw new Refusal("Invalid value for --order: " + order + ". Use 1, 2 or 3.");
        }
        DesignFiles.Named named = files.usingStatus().readOne(inputs);
        Checker checker = search.apply(profile.checkerForPrediction(named.design(), named.name())).withEditPath(named.editPath());
        Design design = checker.described(assuming.in(named.design()));
        Facts facts = beginning.facts(design.topology(), named);
        boolean wantsHeadroom = format == Format.json || guestSize.isSpecified() || streams.display().isVerbose();
        Optional<GuestSize> size = guestSize.in(facts).filter(_ -> wantsHeadroom);
        CompletableFuture<List<Finding>> doubts = Caveats.seek(checker, design, facts);
        Optional<Beginning> start = beginning.of(facts, named);
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        SweepResult result;
        try (ProgressLine progress = new ProgressLine(streams, "simulating failures")) {
            result = Sweep.of(facts, whatIf, all).run(order, progress::show, () -> Thread.currentThread().isInterrupted());
        }
        SweepReport report = new SweepReport(facts, whatIf, Caveats.of(start, doubts, whatIf, List.of()),
                returns && whatIf.refusal().isEmpty() ? NodeReturn.ofAll(facts, whatIf) : List.of(),
                size.filter(_ -> whatIf.refusal().isEmpty()).map(each -> Headroom.of(design, facts, each)));
        boolean starts = whatIf.refusal().isEmpty();
        GoalVerdicts goals = DesignCheck.of(checker, design, facts).verdicts();
        if (format == Format.json) {
            report.json(result, restarts && starts ? goals.including(FailureKind.RESTARTS) : GoalMatrix.EMPTY,
                    streams.out());
        } else {
            List<FailureKind> kinds = restarts ? FailureKind.OF_GOALS : FailureKind.SINGLE;
            report.text(result, starts ? goals.including(kinds) : GoalMatrix.EMPTY, new Advisor(checker, design, facts),
                    streams.text());
        }
        return ExitCode.FINE;
    }
}
