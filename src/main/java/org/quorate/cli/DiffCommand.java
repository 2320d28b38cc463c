package org.quorate.cli;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.DiffReport;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.Passwords;
import org.quorate.diff.Comparison;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.Checker;
import org.quorate.simulate.Status;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate diff`
@Command(name = "diff",
        description = "Compare two designs and show the impact of the change, or create a script that applies it.",
        mixinStandardHelpOptions = true)
final class DiffCommand implements Callable<Integer> {

    /// @see DiffReport
    enum Format {
        text, json, pcs
    }

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "2",
            description = "The old and the new version. Each is a design, a CIB, or a folder with a CIB and corosync.conf.")
    private List<String> inputs = List.of();

    @Option(names = "--format", defaultValue = "text",
            description = "The output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}). pcs creates a change script.")
    private Format format = Format.text;

    @Option(names = "--target", description = "The pcs version for the script: pcs-0.10, pcs-0.11 or pcs-0.12.")
    private @Nullable String target;

    @Option(names = "--runner", paramLabel = "FILE",
            description = "Write the generic part of the script to FILE. Keep FILE in the same folder as the script.")
    private @Nullable String runner;

    @Option(names = "--allow-unsafe",
            description = "Create the script even if the change loses fencing or quorum, or requires a cluster stop.")
    private boolean unsafe;

    @Option(names = "--clear-operator-settings",
            description = "If the old version is a cluster's files, also end its maintenance, standby, bans and moves, and enable and "
                    + "manage its resources. By default, these settings are kept unless the design sets them.")
    private boolean clearsSettings;

    @Option(names = "-o", paramLabel = "OUT", description = "The output file (default: standard output).")
    private @Nullable String output;

    @Mixin
    private final ExhaustiveOption search = new ExhaustiveOption();

    DiffCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (runner != null && format != Format.pcs) {
            throw new Refusal("--runner applies only to --format pcs.");
        }
        DesignFiles.Pair read = files.readPair(inputs.get(0), inputs.get(1));
        DesignFiles.Pair pair = format == Format.pcs ? files.concealment().of(read) : read;
        Checker checker = search.apply(ProfileOption.checkerOf(pair.after(), pair.designFile(), streams));
        Comparison comparison = pair.isOfCluster() && !clearsSettings
                ? Comparison.keepingSettings(pair.before(), pair.after(), Status.of(pair.status()), checker)
                : Comparison.of(pair.before(), pair.after(), Status.of(pair.status()), checker);
        String name = Optional.ofNullable(output).orElse("-");
        if (format == Format.pcs) {
            script(comparison, name);
        } else {
            comparison.startState().ifPresent(start -> streams.notes().println("info: " + start.notice()));
            // The moves need much memory for a moment, so they come before the simulations, whose results are kept.
            comparison.moves();
            DiffReport report = new DiffReport(comparison, comparison.causes(() -> false));
            if (format == Format.text && name.equals("-")) {
                report.print(streams.text());
            } else {
                String text = format == Format.json ? report.json() : report.text(streams.display());
                files.outputs(Passwords.NONE).export(name, text, false);
            }
        }
        return comparison.isSame() ? ExitCode.FINE : ExitCode.FOUND;
    }

    private void script(Comparison comparison, String name) throws Refusal, IOException {
        comparison.hazards().forEach(hazard -> streams.err().println("risk: " + Terminal.line(hazard.told())));
        if (!comparison.hazards().isEmpty() && !unsafe) {
            throw new Refusal("No script was created because the change is risky. Use --allow-unsafe to create it anyway.");
        }
        if (comparison.isSame()) {
            streams.notes().println(Terminal.line(comparison.sameness()));
            return;
        }
        comparison.keptSettings().forEach(setting -> streams.notes().println("kept: " + Terminal.line(setting.line())));
        if (!comparison.needsScript()) {
            streams.err().println("No script was created, because only settings of operators differ. "
                    + "To end them with a script, use --clear-operator-settings.");
            return;
        }
        comparison.interruptions().forEach(sentence -> streams.notes().println("warning: " + Terminal.line(sentence)));
        comparison.errors().forEach(error -> streams.err().println("error: " + Terminal.line(error)));
        Outputs outputs = files.outputs(Passwords.of(comparison.before(), comparison.after()));
        if (runner == null) {
            outputs.export(name, scriptText(comparison, comparison.scriptOptions()), true);
            return;
        }
        RunnerFile runnerFile = new RunnerFile(runner);
        String text = scriptText(comparison, comparison.scriptOptions().withRunner(runnerFile.fileName()));
        runnerFile.write(files, name, inputs);
        outputs.export(name, text, true);
        runnerFile.adviceFor(name).ifPresent(advice -> streams.notes().println("info: " + Terminal.line(advice)));
    }

    private String scriptText(Comparison comparison, ExportOptions options) throws Refusal {
        try {
            return comparison.script(target == null ? options : options.withTarget(target)).text();
        } catch (IllegalArgumentException impossible) {
            throw new Refusal(Objects.toString(impossible.getMessage(), "Unknown target. Use --target pcs-0.10, pcs-0.11 or pcs-0.12."));
        }
    }
}
