package org.quorate.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.cli.output.Beginning;
import org.quorate.cli.output.Caveats;
import org.quorate.cli.output.ExplanationText;
import org.quorate.cli.output.OutcomeJson;
import org.quorate.cli.output.OutcomeText;
import org.quorate.cli.output.RollingReport;
import org.quorate.cli.output.Streams;
import org.quorate.finding.Finding;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Scenario;
import org.quorate.platform.OperatingSystem;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.explain.Explainer;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.outage.LooseDisks;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.text.NameRanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate simulate`
@Command(name = "simulate", description = "Simulate a failure: which services stop and for how long, quorum, fencing and failover. "
        + "Without an event, show where resources run.",
        mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {

    enum Format { text, json }

    enum Placer { builtin, crm_simulate }

    private static final long PATIENCE_SECONDS = 60;

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "1..*", description = "A design file, or a CIB and its corosync.conf. Use - for standard input.")
    private List<String> inputs = List.of();

    @Option(names = "--fail", paramLabel = "NAME,...", description = "Fail these objects at the same time. A range such as node1..node3 or node[1-3] names several. Components: host1/bmc, host1/psu1, host1/port1, node1/link0, cable:switch1/switch2.")
    private List<String> failures = List.of();

    @Option(names = "--do", paramLabel = "EVENT,...", description = "Apply these events at the same time: fail:NAME, crash:NAME[@NODE], return:NAME, standby:NODE, unstandby:NODE, "
            + "maintenance:NODE, unmaintenance:NODE, shutdown:NODE, move:RESOURCE@NODE, start-fails:RESOURCE@NODE, stop-fails:RESOURCE, cut:RESOURCE@NODE, uncut:RESOURCE@NODE, grant:TICKET, revoke:TICKET, split:NODE+NODE/NODE, join, "
            + "unreachable:ADDRESS[@NODE], cold-start, cold-start-without:NAME.")
    private List<String> events = List.of();

    @Option(names = "--then", paramLabel = "EVENT,...", description = "Apply these events after the cluster is stable again. Repeatable.")
    private List<String> later = List.of();

    @Option(names = "--scenario", paramLabel = "NAME", description = "Simulate a scenario saved in the design. Exit with 1 if the result is not as expected.")
    private @Nullable String scenario;

    @Option(names = "--rolling", description = "Simulate a rolling upgrade. Exit with 1 if quorum is lost or a resource stays stopped during a step.")
    private boolean rolling;

    @Option(names = "--why", paramLabel = "RESOURCE", description = "Explain where this resource, clone instance or guest node runs, or why it "
            + "is stopped. With events, explain the result of the last step.")
    private @Nullable String why;

    @Option(names = "--engine", defaultValue = "builtin", description = "Scheduler that places the resources: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Placer placer = Placer.builtin;

    @Option(names = "--format", defaultValue = "text", description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format format = Format.text;

    @Mixin
    private final NowOption beginning = new NowOption();

    @Mixin
    private final AssumeOption assuming = new AssumeOption();

    @Mixin
    private final ProfileOption profile = new ProfileOption();

    @Mixin
    private final PartlyOption partly = new PartlyOption();

    SimulateCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        InputLog log = new InputLog();
        DesignFiles.Named named;
        try {
            named = partly.reading(files).usingStatus().logging(log).readOne(inputs);
        } finally {
            log.printShortfall("prediction", format == Format.json ? streams.errorText() : streams.text());
            log.printMessages();
        }
        Checker checker = profile.checkerForPrediction(named.design(), named.name());
        Design design = checker.described(assuming.in(named.design()));
        Optional<Scenario> played = scenario == null ? Optional.empty() : Optional.of(named(design, scenario));
        if (played.isPresent() && (!failures.isEmpty() || !events.isEmpty() || !later.isEmpty())) {
            throw new Refusal("--scenario defines its own events. Remove --fail, --do and --then.");
        }
        if (rolling && (played.isPresent() || !failures.isEmpty() || !events.isEmpty() || !later.isEmpty())) {
            throw new Refusal("--rolling defines its own events. Remove --fail, --do, --then and --scenario.");
        }
        if (why != null && (rolling || placer != Placer.builtin)) {
            throw new Refusal(rolling ? "--why cannot explain a rolling upgrade. Use --do standby:NODE instead of --rolling."
                    : "--why explains the built-in scheduler. Remove --engine.");
        }
        Facts told = beginning.facts(design.topology(), named);
        CompletableFuture<List<Finding>> doubts = Caveats.seek(checker, design, told);
        Scenario wanted = played.isPresent() ? played.get() : improvised(told);
        Facts facts = LooseDisks.in(told, wanted.steps().stream().flatMap(List::stream).toList());
        Optional<Beginning> start = beginning.of(facts, named);
        WhatIf whatIf = WhatIf.of(facts, engine());
        if (rolling && whatIf.refusal().isEmpty()) {
            RollingUpdate update = RollingUpdate.of(facts, whatIf);
            RollingReport report = new RollingReport(update, Caveats.of(start, doubts, whatIf, List.of()));
            if (format == Format.json) {
                report.json(streams.out());
            } else {
                report.text(whatIf, streams.text());
            }
            return update.isHarmless() ? ExitCode.FINE : ExitCode.FOUND;
        }
        try {
            ScenarioRun run = ScenarioRun.of(whatIf, wanted);
            Caveats caveats = Caveats.of(start, doubts, whatIf, run.outcomes());
            Optional<Explanation> explanation = why == null ? Optional.empty() : Optional.of(explained(facts, run, why));
            if (format == Format.json) {
                new OutcomeJson(whatIf, caveats).write(run, explanation, streams.out());
            } else if (explanation.isPresent()) {
                new ExplanationText(caveats, streams.text()).write(explanation.get(), run);
            } else {
                StepGoals goals = DesignCheck.of(checker, design, whatIf.facts()).verdicts().ofSteps(whatIf);
                new OutcomeText(facts, whatIf, goals, caveats, streams.text()).write(run);
            }
            return caveats.refusal().isEmpty() && run.checks().stream().allMatch(ScenarioRun.Check::isMet) ? ExitCode.FINE : ExitCode.FOUND;
        } catch (UnclearEventException unclear) {
            throw new Refusal(unclear.getMessage());
        } catch (UncheckedIOException silent) {
            throw silent.getCause();
        }
    }

    private static Explanation explained(Facts facts, ScenarioRun run, String name) throws Refusal {
        Explainer explainer = Explainer.after(facts, run.outcomes().getLast());
        return explainer.explain(name).orElseThrow(() -> new Refusal(facts.nodes().find(name).isPresent()
                ? "%s is a cluster node. Give --why the name of a resource.".formatted(name)
                : "Resource %s does not exist.%s".formatted(name, Similar.to(name, explainer.names().keySet()).map(" Did you mean %s?"::formatted)
                        .orElse(" Run simulate with --verbose and without --why to list the resources."))));
    }

    private Engine engine() throws Refusal {
        return placer == Placer.builtin ? Engine.BUILT_IN : Engine.crmSimulate(CrmSimulate.find(PATIENCE_SECONDS).orElseThrow(() ->
                new Refusal("crm_simulate is not installed. %s, or use --engine builtin."
                        .formatted(OperatingSystem.current().clusterToolAdvice("pacemaker-cli-utils")))));
    }

    private static Scenario named(Design design, String name) throws Refusal {
        return design.scenarios().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow(() -> new Refusal("Scenario %s does not exist. %s"
                .formatted(name, design.scenarios().isEmpty() ? "The design has no scenarios." : "Available scenarios: " + design.scenarios().stream().map(Scenario::name)
                        .collect(Collectors.joining("; ")))));
    }

    private static Stream<String> listed(String names) {
        return Stream.of(names.split(NameRanges.COMMA, -1));
    }

    private Scenario improvised(Facts facts) throws Refusal {
        List<List<String>> steps = new ArrayList<>();
        List<String> first = new ArrayList<>();
        failures.stream().flatMap(SimulateCommand::listed).forEach(name -> first.add(name.isEmpty() ? name : "fail:" + name));
        events.stream().flatMap(SimulateCommand::listed).forEach(first::add);
        if (!first.isEmpty() || later.isEmpty()) {
            steps.add(first);
        }
        later.forEach(step -> steps.add(listed(step).toList()));
        return new Scenario("", "", ListedNames.events(facts, steps), Scenario.Expectation.NONE);
    }
}
