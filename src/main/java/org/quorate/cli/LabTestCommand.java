package org.quorate.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.quorate.cli.output.LabText;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Style;
import org.quorate.cli.output.TextOutput;
import org.quorate.finding.UnusableFileException;
import org.quorate.lab.Lab;
import org.quorate.lab.LabPlan;
import org.quorate.lab.compare.LabComparison;
import org.quorate.lab.compare.StepComparison;
import org.quorate.model.Numbers;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;
import org.quorate.text.NameRanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `quorate lab test`
@Command(name = "test", description = "Run each scenario of a design in a new lab, and print predicted beside observed. "
        + "Exit with 1 if quorum, fencing, placement or interruptions differ.", mixinStandardHelpOptions = true)
final class LabTestCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Mixin
    private final LabDesign design = new LabDesign();

    @Option(names = "--scenario", paramLabel = "NAME", description = "Run only the scenario with this name or number. Repeatable.")
    private List<String> names = List.of();

    @Option(names = {"--do", "--then"}, paramLabel = "EVENT,...", description = "Run this step instead of the saved scenarios. Repeatable.")
    private List<String> steps = List.of();

    LabTestCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        LabPlan plan = design.read(files);
        TextOutput out = streams.text();
        List<Scenario> runnable = new ArrayList<>();
        for (Scenario scenario : selected(plan)) {
            LabDesign.events(plan, scenario.steps()).stream().flatMap(List::stream).flatMap(event -> plan.unsupported(event).stream())
                    .findFirst().ifPresentOrElse(reason -> out.line(Style.WARNING, "Skipped '%s': %s".formatted(scenario.name(), reason)),
                            () -> runnable.add(scenario));
        }
        if (runnable.isEmpty()) {
            throw new Refusal("The design has no scenario that the lab can run. Add one, or use --do EVENT.");
        }
        new LabText(streams.notesText()).plan(plan);
        List<String> different = new ArrayList<>();
        for (Scenario scenario : runnable) {
            if (!agrees(plan, scenario, out)) {
                different.add(scenario.name());
            }
        }
        out.line(different.isEmpty() ? Style.GOOD : Style.BAD, "%d of %s ran as predicted. Times are not checked."
                .formatted(runnable.size() - different.size(), Count.of(runnable.size(), "scenario")));
        different.forEach(name -> out.field("Differs: ", name));
        return different.isEmpty() ? ExitCode.FINE : ExitCode.FOUND;
    }

    private List<Scenario> selected(LabPlan plan) throws Refusal {
        List<Scenario> saved = plan.design().scenarios();
        List<Scenario> selected = new ArrayList<>();
        for (String name : names) {
            selected.add(saved.stream().filter(each -> each.name().equals(name)).findFirst()
                    .or(() -> Numbers.integer(name).filter(number -> number >= 1 && number <= saved.size())
                            .map(number -> saved.get(number - 1)))
                    .orElseThrow(() -> new Refusal("Scenario %s does not exist. Available scenarios: %s".formatted(name,
                            saved.isEmpty() ? "none" : saved.stream().map(Scenario::name).collect(Collectors.joining("; "))))));
        }
        if (!steps.isEmpty()) {
            List<List<String>> events = steps.stream().map(step -> List.of(step.split(NameRanges.COMMA, -1))).toList();
            selected.add(
                    new Scenario(String.join(", then ", steps), "", ListedNames.events(plan.facts(), events), Scenario.Expectation.NONE));
        }
        return selected.isEmpty() ? saved : selected;
    }

    private boolean agrees(LabPlan plan, Scenario scenario, TextOutput out) throws IOException, Refusal {
        out.line(Style.BOLD, "Scenario: " + scenario.name());
        LabText text = new LabText(out);
        List<List<Event>> events = LabDesign.events(plan, scenario.steps());
        try (Lab lab = Lab.start(plan, design.limit(), streams.notesText()::line)) {
            LabComparison comparison = LabComparison.of(plan, lab);
            boolean agrees = comparison.start().agrees();
            if (!agrees || out.isVerbose()) {
                text.comparison("Start", comparison.start());
            }
            for (int index = 0; index < events.size(); index++) {
                lab.apply(events.get(index));
                StepComparison step = comparison.next(events.get(index), lab.awaitStable(text.following()));
                text.comparison("After " + String.join(", ", scenario.steps().get(index)), step);
                agrees &= step.agrees();
            }
            return agrees;
        }
    }
}
