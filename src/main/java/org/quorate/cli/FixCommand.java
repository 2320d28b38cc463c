package org.quorate.cli;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.model.edit.Assumed;
import org.quorate.platform.FileNames;
import org.quorate.rules.ActivatingFixes;
import org.quorate.rules.Assessment;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.Correction;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Fixer;
import org.quorate.rules.GoalScope;
import org.quorate.rules.GoalSummary;
import org.quorate.rules.Waiving;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Count;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate fix`
@Command(name = "fix", description = "Apply automatic fixes, or accept findings.", mixinStandardHelpOptions = true)
final class FixCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(index = "0", paramLabel = "DESIGN", description = "A design, or a cluster's CIB or folder.")
    private String input = "";

    @Parameters(index = "1..*", paramLabel = "RULE", description = "Fix only the findings of these rules (default: all). List a CIB's corosync.conf before them.")
    private List<String> only = List.of();

    @Option(names = "-o", paramLabel = "DESIGN", description = "The output file (default: the input file). Use - for standard output.")
    private @Nullable String output;

    @Option(names = "--dry-run", description = "Print the fixes without writing a file.")
    private boolean dryRun;

    @Option(names = "--ask", description = "For each missed goal and finding, ask which fix to apply or whether to accept it.")
    private boolean ask;

    @Option(names = "--accept", paramLabel = "REASON", description = "Accept the findings of the specified rules, so that they no longer fail a check.")
    private Optional<String> accept = Optional.empty();

    @Option(names = "--by", paramLabel = "NAME", description = "With --accept: the person who accepts the findings.")
    private String by = "";

    @Option(names = "--until", paramLabel = "DATE", description = "With --accept: the date on which the acceptance expires, such as 2030-12-31.")
    private Optional<LocalDate> until = Optional.empty();

    @Mixin
    private final ProfileOption profiling = new ProfileOption();

    @Mixin
    private final AssumeOption assuming = new AssumeOption();

    FixCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        if (ask && input.equals("-")) {
            throw new Refusal("--ask reads your answers from standard input. Specify the design as a file.");
        }
        List<String> more = only.stream().filter(FileNames::isFile).toList();
        only = only.stream().filter(name -> !more.contains(name)).toList();
        DesignFiles.Named design = files.readOne(Stream.concat(Stream.of(input), more.stream()).toList());
        Checker checker = design.checkedBy(profiling.checker(RuleCatalogue.standard(), design.design(), input));
        for (String rule : only) {
            checker.rules().page(rule).orElseThrow(() -> new Refusal("Rule " + rule + " does not exist. Use 'quorate rules' to list the rules."));
        }
        Design assumed = assuming.in(design.design());
        if (accept.isPresent()) {
            return accept(design, assumed, checker, accept.get());
        }
        if (!by.isEmpty() || until.isPresent()) {
            throw new Refusal("--by and --until apply only to accepted findings. Add --accept REASON.");
        }
        Fixer fixer = new Fixer(checker);
        AskingDecision asking = new AskingDecision(streams);
        Facts present = design.factsWithStatus(assumed);
        AdviceQuestions advice = new AdviceQuestions(streams, asking, checker);
        Predicate<String> isWanted = rule -> only.isEmpty() || only.stream().anyMatch(rule::equalsIgnoreCase);
        boolean asksForGoals = ask && isWanted.test(GoalMiss.RULE);
        Design advised = asksForGoals ? advice.askAboutGoals(assumed) : assumed;
        DesignCheck start = DesignCheck.of(checker, advised, advised.equals(assumed) ? present : design.factsWithStatus(advised));
        Fixer.Fixed fixed = ask ? fixer.fix(start, only, asking) : fixer.fix(start, only);
        fixed.applied().forEach(this::tell);
        // A fix can reveal a missed goal.
        Design settled = asksForGoals && !fixed.applied().isEmpty() ? advice.askAboutGoals(fixed.design()) : fixed.design();
        Design result = ask || !only.isEmpty() ? advice.adviseOnFindings(settled, isWanted, ask) : settled;
        Facts facts = result.equals(fixed.design()) ? fixed.checked().facts() : Facts.of(result.topology());
        Assessment checked = start.after(result, facts).assess(GoalScope.REQUIRED);
        CheckResult left = checked.result();
        if (fixed.applied().isEmpty() && result.equals(assumed)) {
            streams.notes().println(fixed.open().isEmpty() && !ask && (!only.isEmpty() || left.findings().stream()
                    .allMatch(finding -> finding.fixes().isEmpty())) ? "Nothing to fix: no finding has an automatic fix." : "Nothing was fixed.");
            explainSkippedRules(assumed);
        }
        fixed.open().forEach(finding -> tellOpen(finding, fixed.unsafe().getOrDefault(finding.id(), List.of())));
        ActivatingFixes.race(fixed.applied(), left.findings()).ifPresent(race -> streams.notes().println(
                "Fencing is now enabled, and the nodes may fence each other after a split. Fix %s before you deploy these changes."
                        .formatted(race.rule())));
        if (!dryRun) {
            write(design, result);
        }
        if (left.findings().stream().anyMatch(finding -> finding.rule().equals(GoalMiss.RULE))) {
            streams.notes().println(checked.goals().headline() + (asksForGoals ? "." : ". Use --ask to see possible changes."));
        } else if (asksForGoals) {
            GoalSummary.headline(checked.goals()).ifPresent(streams.notes()::println);
            AlikeConditions.openIn(checked.goals().cells())
                    .forEach(alike -> streams.notes().println(Terminal.line("Met if: " + alike.clause() + ".")));
        }
        tellWhatIsLeft(left);
        FixInterruptions.lines(assumed, result, present.observed()).forEach(streams.notes()::println);
        return ExitCode.FINE;
    }

    private int accept(DesignFiles.Named design, Design assumed, Checker checker, String reason) throws Refusal, IOException {
        if (only.isEmpty() || ask || reason.isBlank()) {
            throw new Refusal("--accept needs a reason and at least one rule. Example: quorate fix %s NET-07 --accept 'Required by the cloud provider.'"
                    .formatted(input));
        }
        if (until.filter(day -> !day.isAfter(LocalDate.now())).isPresent()) {
            throw new Refusal("--until is the date on which the acceptance expires. Specify a date after today.");
        }
        DesignCheck check = DesignCheck.of(checker, assumed);
        List<Finding> meant = check.assess(GoalScope.REQUIRED).result().findings().stream()
                .filter(finding -> only.stream().anyMatch(finding.rule()::equalsIgnoreCase)).toList();
        Design accepted = assumed;
        for (Finding finding : meant) {
            accepted = Waiving.of(Waiving.waivers(finding, reason, by, until)).apply(accepted);
            streams.notes().println(Terminal.line("%s accepted: %s".formatted(finding.rule(), finding.message())));
        }
        if (meant.isEmpty()) {
            streams.notes().println(Terminal.line("Nothing was accepted: %s reported no findings.".formatted(String.join(", ", only))));
            explainSkippedRules(assumed);
        }
        if (!dryRun) {
            write(design, accepted);
        }
        tellWhatIsLeft(check.after(accepted, check.facts()).assess(GoalScope.REQUIRED).result());
        return ExitCode.FINE;
    }

    private void explainSkippedRules(Design design) {
        if (AssumeNothingElse.none(design) != design) {
            streams.notes().println("Most rules were skipped because parts of the cluster are not known. Import these parts, "
                    + "or add --assume rest=none if the cluster has nothing else.");
        }
    }

    private void tellOpen(Finding finding, List<Price> prices) {
        if (prices.isEmpty()) {
            streams.notes().println(Terminal.line("%s needs your decision; use --ask. Choices: %s"
                    .formatted(finding.rule(), finding.fixes().stream().map(Fix::label).collect(Collectors.joining("; or: ")))));
            return;
        }
        String anyway = prices.getFirst().kind() == Price.Kind.REFUSED ? "" : "; use --ask to apply it anyway";
        streams.notes().println(Terminal.line("The fix for %s was not applied%s: %s"
                .formatted(finding.rule(), anyway, finding.fixes().getFirst().label())));
        prices.forEach(price -> streams.notes().println("  " + Terminal.line(price.line())));
    }

    private void tellWhatIsLeft(CheckResult result) {
        long errors = result.count(Severity.ERROR);
        long warnings = result.count(Severity.WARNING);
        if (errors + warnings > 0) {
            streams.notes().printf("%s and %s %s.\n", Count.of(errors, "error"), Count.of(warnings, "warning"),
                    dryRun ? "would remain" : "remain. Use 'quorate check' to list them");
        }
    }

    /// A design without a change stays as it stands in its file.
    private void write(DesignFiles.Named design, Design fixed) throws Refusal, IOException {
        if (output != null || input.equals("-") || !fixed.equals(design.design())) {
            files.write(output == null ? input : output, design.with(fixed));
        } else {
            files.requireDesign(input);
        }
    }

    private void tell(Correction correction) {
        streams.notes().println(Terminal.line("%s %s".formatted(correction.finding().rule(), correction.fix().label())));
        Assumed.said(correction.fix().edit().assumed()).ifPresent(assumed -> streams.notes().println("  " + Terminal.line(assumed)));
        correction.settled().forEach(finding -> tell("also fixes", finding));
        correction.shown().forEach(finding -> tell(correction.caused().contains(finding) ? "causes" : "reveals", finding));
    }

    private void tell(String what, Finding finding) {
        streams.notes().printf("  %s %s %s\n", what, finding.rule(), Terminal.line(finding.message()));
    }
}
