package org.quorate.cli;

import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.CheckReport;
import org.quorate.cli.output.CheckText;
import org.quorate.cli.output.Checked;
import org.quorate.cli.output.GithubReport;
import org.quorate.cli.output.JsonReport;
import org.quorate.cli.output.SarifReport;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.ToolVerdict;
import org.quorate.export.cib.CibElements;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;
import org.quorate.platform.FileNames;
import org.quorate.platform.OperatingSystem;
import org.quorate.rules.Assessment;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.found.FoundState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate check`
@Command(name = "check", description = "Check designs for configuration errors and missed goals.", mixinStandardHelpOptions = true)
final class CheckCommand implements Callable<Integer> {

    enum Format { text, json, sarif, github }

    enum Limit { error, warning, info }

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "1..*", description = "Designs, cluster files or folders. List a corosync.conf after its CIB. Use - for standard input.")
    private List<String> inputs = List.of();

    @Option(names = "--format", defaultValue = "text", description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format format = Format.text;

    @Option(names = "--fail-on", defaultValue = "error", description = "The lowest severity that gives exit code 1: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Limit limit = Limit.error;

    @Option(names = "--tools", description = "Also check the exported configuration with crm_verify and corosync. Both tools and crm_simulate must be installed.")
    private boolean tools;

    @Option(names = "--target", paramLabel = "PACEMAKER", description = "Also list what an upgrade to this Pacemaker version removes or changes, such as 3.0 or 3.0.1.")
    private @Nullable String target;

    @Option(names = "--watch", description = "Check again whenever a file is saved. Press Ctrl-C to stop.")
    private boolean watch;

    @Mixin
    private final ProfileOption profiling = new ProfileOption();

    @Mixin
    private final AssumeOption assuming = new AssumeOption();

    @Mixin
    private final PartlyOption partly = new PartlyOption();

    @Mixin
    private final ExhaustiveOption search = new ExhaustiveOption();

    CheckCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (!watch) {
            return check();
        }
        if (inputs.contains("-")) {
            throw new Refusal("--watch cannot watch standard input. Specify a file.");
        }
        new Watch(inputs.stream().flatMap(input -> FileNames.path(input).stream()).toList()).run(() -> {
            streams.out().println("-- " + LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS));
            try {
                check();
            } catch (Refusal | IOException | UnusableFileException failed) {
                Commands.ended(failed, streams);
            }
        });
        return ExitCode.FINE;
    }

    private int check() throws Refusal, IOException, UnusableFileException {
        // loading the rules and reading the designs take about as long, and neither needs the other
        CompletableFuture<Rules> loading = CompletableFuture.supplyAsync(RuleCatalogue::standard);
        CheckInput input = CheckInput.read(partly.reading(files), inputs);
        List<Exception> refused = input.refused();
        Optional<String> shortfall = input.log().shortfall();
        if (format != Format.text) {
            input.log().printShortfall("check", streams.errorText());
        }
        Optional<String> hiddenNotices = format == Format.text && !streams.display().isVerbose() ? input.log().shorten() : Optional.empty();
        Severity worst = Severity.parse(limit.name()).orElseThrow();
        List<Checked> checked;
        CheckText text;
        try {
            checked = check(input, loading.join());
            text = new CheckText(checked, format == Format.text ? found(input) : Map.of(), shortfall, hiddenNotices, streams.text());
            if (format == Format.text) {
                text.printVerdict(worst);
            }
        } finally {
            input.log().printMessages();
            refused.forEach(each -> Commands.ended(each, streams));
        }
        switch (format) {
            case text -> text.printFindings(shortfall.isPresent() ? Optional.empty()
                    : FixHint.command(inputs, Stream.concat(profiling.arguments(), assuming.arguments()).toList(), checked));
            case json -> write(new JsonReport(shortfall), checked, refused);
            case sarif -> write(new SarifReport(), checked, refused);
            case github -> write(new GithubReport(), checked, refused);
        }
        if (!refused.isEmpty()) {
            return ExitCode.UNUSABLE;
        }
        return checked.stream().anyMatch(each -> each.reaches(worst)) ? ExitCode.FOUND : ExitCode.FINE;
    }

    private List<Checked> check(CheckInput input, Rules rules) throws Refusal, IOException, UnusableFileException {
        List<Checked> checked = new ArrayList<>();
        for (DesignFiles.Named design : input.designs()) {
            Design said = assuming.in(design.design());
            Checker checker = search.apply(design.checkedBy(profiling.checker(rules, said, design.name())));
            checked.add(check(design, DesignCheck.of(checker, said).inParallel(), input.log()));
        }
        return checked;
    }

    private Checked check(DesignFiles.Named design, DesignCheck plain, InputLog log) throws Refusal, IOException, UnusableFileException {
        boolean grouped = format == Format.text || format == Format.json;
        DesignCheck check = withLines(plain, design);
        if (grouped && check.canTryFixes()) {
            check = check.withFixesTried(design.hasStatus() ? design.factsWithStatus(check.design()) : check.facts());
        }
        boolean isBuilt = design.files().stream().anyMatch(file -> Form.builds(file.text()));
        Checked.Condition condition = isBuilt ? Checked.Condition.BUILDS_ALL : Checked.Condition.SHOWS_ALL;
        Optional<DesignCheck> whole = Optional.empty();
        if (design.files().stream().map(NamedText::name).anyMatch(log::mayLackChanges)) {
            condition = Checked.Condition.SKIPPED_LINES;
            DesignCheck read = DesignCheck.of(check.checker(), assuming.in(Importer.withoutUnreadLines(design.files())));
            whole = Optional.of(check.furtherIn(ifWhole(read, isBuilt).orElse(read).design()));
        } else if (grouped || isBuilt) {
            whole = ifWhole(check, isBuilt);
        }
        Assessment assessment = check.assess(GoalScope.REQUIRED);
        return new Checked(design.name(), assessment, design.places(), grouped ? assessment.causes() : List.of(), verdicts(check.design()),
                whole.map(each -> ifNothingElse(each, design)), condition, events -> replay(design.name(), events));
    }

    /// `pcs config` omits node attributes even if there are some.
    private static Optional<DesignCheck> ifWhole(DesignCheck check, boolean isBuilt) {
        boolean mayBeAll = isBuilt || !check.design().topology().cluster().unknown().equals(List.of(ClusterPart.NODE_ATTRIBUTES));
        return mayBeAll ? check.ifNothingElse() : Optional.empty();
    }

    private static DesignCheck withLines(DesignCheck check, DesignFiles.Named design) {
        return check.reporting(design.places().withLines(check.ofRules()));
    }

    private Map<String, FoundState> found(CheckInput input) throws Refusal, UnusableFileException {
        Map<String, FoundState> found = new HashMap<>();
        for (DesignFiles.Named design : input.designs()) {
            if (design.hasStatus()) {
                FoundState.of(design.factsWithStatus(assuming.in(design.design()))).ifPresent(state -> found.put(design.name(), state));
            }
        }
        return found;
    }

    private Optional<String> replay(String file, List<String> events) {
        List<String> words = new ArrayList<>(List.of("quorate", "simulate", FileNames.isFile(file) ? file : DesignFiles.STANDARD));
        Stream.concat(profiling.arguments(), assuming.arguments()).forEach(words::add);
        words.addAll(events);
        return FixHint.line(words, OperatingSystem.current());
    }

    private void write(CheckReport report, List<Checked> checked, List<Exception> refused) throws IOException {
        List<UnusableFileException> unusable =
                refused.stream().filter(UnusableFileException.class::isInstance).map(UnusableFileException.class::cast).toList();
        if (!checked.isEmpty() || !unusable.isEmpty()) {
            report.write(checked, unusable, streams.out());
        }
    }

    private static Checked ifNothingElse(DesignCheck whole, DesignFiles.Named design) {
        Assessment more = withLines(whole, design).assess(GoalScope.NONE);
        return new Checked(design.name(), more, design.places(), more.causes(), List.of(), Optional.empty(), Checked.Condition.SHOWS_ALL,
                _ -> Optional.empty());
    }

    private List<ToolVerdict> verdicts(Design design) throws Refusal, IOException {
        List<ToolVerdict> verdicts = new ArrayList<>(tools ? new RealTools().verdicts(design) : List.of());
        if (target != null) {
            verdicts.addAll(upgrade(target, design));
        }
        return verdicts;
    }

    /// What is lost is a warning, what has another name there a note.
    private static List<ToolVerdict> upgrade(String target, Design design) throws Refusal {
        try {
            return CibElements.changesFor(target, design).stream()
                    .map(change -> new ToolVerdict(target, change.isLoss() ? Severity.WARNING : Severity.INFO, change.message()))
                    .distinct().toList();
        } catch (IllegalArgumentException unknown) {
            throw new Refusal(unknown.getMessage());
        }
    }
}
