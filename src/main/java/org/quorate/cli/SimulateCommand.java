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
import org.quorate.cli.output.Caveats;
import org.quorate.cli.output.OutcomeJson;
import org.quorate.cli.output.OutcomeReport;
import org.quorate.cli.output.OutcomeText;
import org.quorate.cli.output.RollingReport;
import org.quorate.cli.output.Streams;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Scenario;
import org.quorate.rules.Checker;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.whatif.Engine;
import org.quorate.simulate.whatif.LooseDisks;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.UnclearEventException;
import org.quorate.simulate.whatif.WhatIf;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate simulate`
@Command(name = "simulate", description = "Predicts what happens when something fails: partitions, quorum, fencing, where everything runs then, and when. "
        + "Without an event: where everything runs at rest.",
        mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {

    enum Format { text, json }

    enum Placer { builtin, crm_simulate }

    private static final long PATIENCE_SECONDS = 60;

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(paramLabel = "DESIGN", arity = "1..*", description = "a design, or a CIB and its corosync.conf; - is standard input")
    private List<String> inputs = List.of();

    @Option(names = "--fail", paramLabel = "NAME,...", description = "what fails, all at one instant: any element; host1/bmc, host1/psu1, host1/port1, node1/link0 for parts")
    private List<String> failures = List.of();

    @Option(names = "--do", paramLabel = "EVENT,...", description = "what happens, all at one instant: fail:NAME, crash:NAME[@NODE], return:NAME, standby:NODE, unstandby:NODE, "
            + "maintenance:NODE, unmaintenance:NODE, shutdown:NODE, start-fails:RESOURCE@NODE, stop-fails:RESOURCE, grant:TICKET, revoke:TICKET, split:NODE+NODE/NODE, join")
    private List<String> events = List.of();

    @Option(names = "--then", paramLabel = "EVENT,...", description = "what happens once the cluster has settled; repeatable")
    private List<String> later = List.of();

    @Option(names = "--scenario", paramLabel = "NAME", description = "plays a scenario of the design; the exit code is 1 when its outcome is not the expected one")
    private @Nullable String scenario;

    @Option(names = "--rolling", description = "takes out all nodes for an update, one after the other; the exit code is 1 when quorum is lost or something stops meanwhile")
    private boolean rolling;

    @Option(names = "--engine", defaultValue = "builtin", description = "who says where everything runs: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private Placer placer = Placer.builtin;

    @Option(names = "--format", defaultValue = "text", description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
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
            named = beginning.reading(partly.reading(files)).logging(log).readOne(inputs);
        } finally {
            log.print("prediction", format == Format.json ? streams.err() : streams.out());
        }
        Checker checker = profile.checkerForPrediction(named.design(), named.name());
        Design design = checker.described(assuming.in(named.design()));
        Optional<Scenario> played = scenario == null ? Optional.empty() : Optional.of(named(design, scenario));
        if (played.isPresent() && (!failures.isEmpty() || !events.isEmpty() || !later.isEmpty())) {
            throw new Refusal("--scenario says itself what happens; leave out --fail, --do and --then");
        }
        if (rolling && (played.isPresent() || !failures.isEmpty() || !events.isEmpty() || !later.isEmpty())) {
            throw new Refusal("--rolling says itself what happens; leave out --fail, --do, --then and --scenario");
        }
        Facts told = Facts.of(design.topology());
        CompletableFuture<List<Finding>> doubts = Caveats.seek(checker, design, told);
        Scenario wanted = played.orElseGet(this::improvised);
        Facts facts = LooseDisks.in(told, wanted.steps().stream().flatMap(List::stream).toList());
        WhatIf whatIf = beginning.of(facts, design.info(), engine(), named);
        if (rolling && whatIf.refusal().isEmpty()) {
            RollingUpdate update = RollingUpdate.of(facts, whatIf);
            RollingReport report = new RollingReport(update, Caveats.of(doubts, whatIf, List.of()));
            if (format == Format.json) {
                report.json(streams.out());
            } else {
                report.text(streams.out());
            }
            return update.isHarmless() ? ExitCode.FINE : ExitCode.FOUND;
        }
        try {
            ScenarioRun run = ScenarioRun.of(whatIf, wanted);
            Caveats caveats = Caveats.of(doubts, whatIf, run.outcomes());
            OutcomeReport report = format == Format.json ? new OutcomeJson(whatIf.words(), caveats)
                    : new OutcomeText(whatIf, caveats, design.topology().intentions());
            report.write(run, streams.out());
            return caveats.refusal().isEmpty() && run.checks().stream().allMatch(ScenarioRun.Check::isMet) ? ExitCode.FINE : ExitCode.FOUND;
        } catch (UnclearEventException unclear) {
            throw new Refusal(unclear.getMessage());
        } catch (UncheckedIOException silent) {
            throw silent.getCause();
        }
    }

    private Engine engine() throws Refusal {
        return placer == Placer.builtin ? Engine.BUILT_IN : Engine.crmSimulate(CrmSimulate.find(PATIENCE_SECONDS).orElseThrow(() ->
                new Refusal("crm_simulate is not installed, and --engine crm_simulate needs it (Debian: apt install pacemaker-cli-utils)")));
    }

    private static Scenario named(Design design, String name) throws Refusal {
        return design.scenarios().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow(() -> new Refusal("there is no scenario %s; %s"
                .formatted(name, design.scenarios().isEmpty() ? "the design has none" : "there are " + design.scenarios().stream().map(Scenario::name)
                        .collect(Collectors.joining("; ")))));
    }

    private static Stream<String> listed(String names) {
        return Stream.of(names.split(",", -1));
    }

    private Scenario improvised() {
        List<List<String>> steps = new ArrayList<>();
        List<String> first = new ArrayList<>();
        failures.stream().flatMap(SimulateCommand::listed).forEach(name -> first.add(name.isEmpty() ? name : "fail:" + name));
        events.stream().flatMap(SimulateCommand::listed).forEach(first::add);
        if (!first.isEmpty() || later.isEmpty()) {
            steps.add(first);
        }
        later.forEach(step -> steps.add(listed(step).toList()));
        return new Scenario("", "", steps, Scenario.Expectation.NONE);
    }
}
