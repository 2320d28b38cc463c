package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.ElementId;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.ScenarioRun.Check;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.reach.MissingMonitor;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Prints the result of `simulate`: the verdict, the warnings that affect it, and then the details.
public final class OutcomeText {

    private static final int NAMED = 8;

    private final Facts facts;
    private final WhatIf whatIf;
    private final StepGoals goals;
    private final Caveats caveats;
    private final TextOutput out;

    public OutcomeText(Facts facts, WhatIf whatIf, StepGoals goals, Caveats caveats, TextOutput out) {
        this.goals = goals;
        this.facts = facts;
        this.whatIf = whatIf;
        this.caveats = caveats;
        this.out = out;
    }

    public void write(ScenarioRun run) {
        if (caveats.printOpening(out)) {
            return;
        }
        List<Outcome> outcomes = run.outcomes();
        scenario(run);
        if (outcomes.size() == 1) {
            step("", outcomes.getFirst(), List.of(), () -> {
                warnings("", outcomes.getFirst());
                caveats.printWarnings(out);
            });
        } else {
            sequence(outcomes);
        }
        out.paragraph();
        expectations(run.checks());
        Outcome last = outcomes.getLast();
        boolean isEstimate = last.engine().equals(Assignment.BUILT_IN);
        boolean hasTimes = outcomes.stream().anyMatch(outcome -> !outcome.events().isEmpty() && outcome.settled() > 0);
        caveats.printFooter(out, Stream.of(hasTimes ? "Times are estimates." : isEstimate ? "Placement is an estimate." : "",
                isEstimate ? "" : "Placement computed by " + last.placedBy() + ".").filter(text -> !text.isEmpty()).toList());
    }

    private void scenario(ScenarioRun run) {
        long missed = run.checks().stream().filter(check -> !check.isMet() && !check.isUnknown()).count();
        long unknown = run.checks().stream().filter(Check::isUnknown).count();
        String all = Count.of(run.checks().size(), "expectation");
        if (missed > 0) {
            out.line(Style.BAD, "Scenario \"%s\" failed: %d of %s not met.".formatted(run.scenario().name(), missed, all));
        } else if (unknown > 0) {
            out.line(Style.BAD, "Scenario \"%s\" did not pass: %d of %s cannot be checked.".formatted(run.scenario().name(), unknown, all));
        } else if (!run.checks().isEmpty()) {
            out.line(Style.GOOD, "Scenario \"%s\" passed: %s met.".formatted(run.scenario().name(), all));
        }
    }

    private void expectations(List<Check> checks) {
        TextTable table = new TextTable("RESULT", "EXPECTATION");
        checks.forEach(check -> table.row(check.isMet() ? Style.PLAIN : Style.BAD,
                check.isMet() ? "met" : check.isUnknown() ? "UNKNOWN" : "NOT MET",
                check.expected() + check.actual().map(", but "::concat).orElse("")));
        table.print(out);
    }

    private void sequence(List<Outcome> outcomes) {
        ServiceImpact end = ServiceImpact.of(whatIf, outcomes.getLast());
        out.line(end.isRecovered() ? Style.BOLD : Style.BAD, "After %d steps, %s.".formatted(outcomes.size(), end.endState()));
        for (int i = 0; i < outcomes.size(); i++) {
            warnings("Step %d: ".formatted(i + 1), outcomes.get(i));
        }
        caveats.printWarnings(out);
        for (int i = 0; i < outcomes.size(); i++) {
            out.paragraph();
            step("Step %d: ".formatted(i + 1), outcomes.get(i), outcomes.subList(0, i), () -> {});
        }
    }

    private void step(String prefix, Outcome outcome, List<Outcome> past, Runnable warnings) {
        if (outcome.events().isEmpty()) {
            PlacementText placement = new PlacementText(whatIf, outcome, caveats.start(), out);
            placement.printVerdict();
            outcome.unavailable().stream().filter(each -> each.origin().equals(each.resource()))
                    .forEach(each -> Caveats.warn(out, "%s %s: %s.".formatted(each.instance(), each.kind().text(1), each.reason())));
            warnings.run();
            quorum(outcome, "held by ");
            placement.printTables();
            return;
        }
        ServiceImpact impact = ServiceImpact.of(whatIf, outcome);
        List<StepGoals.Line> results = goals.of(impact, past, outcome);
        boolean hasOpenGoal = !results.stream().allMatch(StepGoals.Line::isMet);
        Style recovered = hasOpenGoal || impact.needsAttention() || impact.neverRunning().isPresent() ? Style.WARNING : Style.GOOD;
        out.line(impact.isRecovered() ? recovered : Style.BAD, prefix + impact.verdict(past));
        destroyedVms(outcome);
        impact.neverRunning().filter(_ -> past.isEmpty()).ifPresent(text -> Caveats.warn(out, text));
        warnings.run();
        impact.disabled().filter(_ -> past.isEmpty()).ifPresent(out::line);
        if (impact.isRecovered() || out.isVerbose()) {
            impact.lostRedundancy().forEach(out::line);
        }
        results.forEach(goal -> out.field("Goal:   ", goal.text()));
        quorum(outcome, past.isEmpty() || past.getLast().isQuorate() ? "kept by " : "regained by ");
        down(outcome);
        if (!impact.hanging().isEmpty()) {
            out.field("Hangs:  ", Names.first(impact.hanging(), out.isVerbose() ? impact.hanging().size() : 2 * NAMED));
        }
        MissingMonitor.of(facts, outcome.after(), outcome.unavailable()).stream().limit(out.isVerbose() ? Long.MAX_VALUE : NAMED)
                .forEach(missing -> out.field("Fix:    ", missing.fix() + "."));
        new OutcomeTables(whatIf, outcome, impact, out).print();
    }

    private void destroyedVms(Outcome outcome) {
        List<String> names = outcome.events().stream()
                .filter(event -> event instanceof Event.Fail(Part part) && Endpoints.of(facts).isManagedVm(part)).map(whatIf.words()::of)
                .toList();
        if (!names.isEmpty()) {
            out.line("%s %s destroyed and cannot restart. To simulate a crash, use --do crash:%s.".formatted(Ranges.of(names),
                    Count.form(names.size(), "is", "are"), names.getFirst()));
        }
    }

    private void warnings(String prefix, Outcome outcome) {
        List<String> unfenced = outcome.fenced().stream().filter(each -> !each.possible()).map(FencingOutcome::node).toList();
        if (!unfenced.isEmpty()) {
            Caveats.warn(out, prefix + (unfenced.size() > NAMED ? Ranges.of(unfenced) : Names.listed(unfenced))
                    + " cannot be fenced. Any recovery that needs this fencing waits until an administrator confirms it.");
        }
        Caveats.warn(out, prefix, outcome);
    }

    private void quorum(Outcome outcome, String verb) {
        out.field("Quorum: ", outcome.partitions().isEmpty() ? "LOST (all cluster nodes are down)"
                : outcome.partitions().stream().map(partition -> partition(partition, verb)).collect(Collectors.joining("; ")));
    }

    private static String partition(PartitionOutcome partition, String verb) {
        if (partition.quorate() && !partition.acts()) {
            return "LOST when SBD resets %s (until then: %s)".formatted(Names.listed(partition.nodes(), NAMED), partition.reason().text());
        }
        return "%s%s (%s)%s".formatted(partition.quorate() ? verb : "LOST on ", Names.listed(partition.nodes(), NAMED),
                partition.reason().text(),
                partition.acts() && !partition.quorate() ? ", but resources continue (no-quorum-policy=ignore)" : "");
    }

    /// Lists the nodes that are down, and other objects that also fail. A node represents its host.
    private void down(Outcome outcome) {
        Set<ElementId> dead = outcome.dead().stream().map(Death::part).filter(part -> part.aspect() == Part.Aspect.WHOLE).map(Part::element)
                .collect(Collectors.toSet());
        List<Node> nodes = facts.nodes().all().stream()
                .filter(node -> dead.contains(node.element()) || node.machine().filter(dead::contains).isPresent()).toList();
        Set<ElementId> named = nodes.stream().flatMap(node -> Stream.concat(Stream.of(node.element()), node.machine().stream()))
                .collect(Collectors.toSet());
        List<String> names = Stream.concat(nodes.stream().map(Node::name), outcome.dead().stream()
                .filter(death -> death.cause().isPresent() && death.part().aspect() == Part.Aspect.WHOLE
                        && !named.contains(death.part().element()))
                .map(death -> whatIf.words().of(death.part()))).toList();
        if (!names.isEmpty()) {
            out.field("Down:   ", out.isVerbose() || names.size() <= 2 * NAMED ? String.join(", ", names) : Ranges.of(names));
        }
        if (out.isVerbose()) {
            Map<Part, List<String>> byCause = new LinkedHashMap<>();
            outcome.dead().forEach(death -> death.cause()
                    .ifPresent(cause -> byCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(whatIf.words().of(death.part()))));
            TextTable table = new TextTable("CAUSE", "ALSO FAILS");
            byCause.forEach((cause, parts) -> table.row(whatIf.words().of(cause), String.join(", ", parts)));
            out.paragraph();
            table.print(out);
        }
    }
}
