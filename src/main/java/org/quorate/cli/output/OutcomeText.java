package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Part;
import org.quorate.model.Intentions;
import org.quorate.simulate.whatif.EventWords;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Outcome.Turn;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.TimelineStep;
import org.quorate.simulate.whatif.WhatIf;

/// Outcomes for people.
public final class OutcomeText implements OutcomeReport {

    private final WhatIf whatIf;
    private final EventWords words;
    private final Caveats caveats;
    private final Intentions intentions;

    public OutcomeText(WhatIf whatIf, Caveats caveats, Intentions intentions) {
        this.intentions = intentions;
        this.whatIf = whatIf;
        words = whatIf.words();
        this.caveats = caveats;
    }

    @Override
    public void write(ScenarioRun run, PrintStream out) {
        caveats.around(out, () -> run.outcomes().forEach(outcome -> {
            if (outcome.events().isEmpty()) {
                rest(outcome, out);
            } else {
                write(outcome, out);
            }
        }));
        if (caveats.refusal().isPresent()) {
            return;
        }
        run.checks().forEach(check -> line(out, check.isMet() ? "met" : "NOT MET", check.expected() + check.actual().map(actual -> ", but " + actual).orElse("")));
    }

    /// where everything runs before anything happens
    private static void rest(Outcome outcome, PrintStream out) {
        out.println("at rest");
        partitions(outcome, out);
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        outcome.partitions().forEach(partition -> partition.nodes().forEach(node -> nodes.put(node, new ArrayList<>())));
        outcome.fates().forEach(fate -> fate.to().ifPresent(node -> nodes.computeIfAbsent(node, _ -> new ArrayList<>())
                .add(fate.instance() + (fate.role().after() ? " (promoted)" : ""))));
        nodes.forEach((node, runs) -> line(out, "runs", "%s: %s".formatted(node, runs.isEmpty() ? "nothing" : String.join(", ", runs))));
        alike(outcome.fates(Turn.IDLE).toList(), Turn.IDLE).forEach(fates -> line(out, "stopped",
                fates.stream().map(Outcome.Fate::instance).collect(Collectors.joining(", ")) + because(fates)));
        line(out, "engine", outcome.placedBy());
    }

    private static void partitions(Outcome outcome, PrintStream out) {
        outcome.partitions().forEach(partition -> line(out, "partition", "%s: %s%s (%s)".formatted(String.join(", ", partition.nodes()),
                partition.quorate() ? "quorate" : "not quorate", partition.acts() && !partition.quorate() ? ", goes on all the same" : "", partition.reason().text())));
        if (outcome.partitions().isEmpty()) {
            line(out, "partition", "no cluster node is left");
        }
    }

    private void write(Outcome outcome, PrintStream out) {
        out.println(Terminal.line(outcome.events().stream().map(words::of).collect(Collectors.joining(", "))));
        Map<Part, List<String>> dead = new LinkedHashMap<>();
        outcome.dead().forEach(death -> death.cause().ifPresent(cause -> dead.computeIfAbsent(cause, _ -> new ArrayList<>()).add(words.of(death.part()))));
        dead.forEach((cause, parts) -> line(out, "dead", "%s, because of %s".formatted(String.join(", ", parts), words.of(cause))));
        partitions(outcome, out);
        outcome.fenced().forEach(fencing -> line(out, fencing.possible() ? "fenced" : "unfenced", fenced(fencing)));
        for (Turn turn : List.of(Turn.MOVED, Turn.MIGRATED, Turn.RESTARTED, Turn.STARTED, Turn.PROMOTED, Turn.DEMOTED, Turn.ENDED, Turn.BLOCKED, Turn.LOST)) {
            alike(turn == Turn.LOST ? byReplica(outcome.fates(turn).toList()) : outcome.fates(turn).toList(), turn)
                    .forEach(fates -> line(out, turn.name().toLowerCase(Locale.ROOT), fates(turn, fates)));
        }
        outcome.warnings().forEach(warning -> line(out, "warning", warning.text()));
        outcome.timeline().forEach(step -> line(out, time(step), step.text() + (step.origin().isEmpty() ? "" : " [" + step.origin() + "]")));
        outcome.lateness(intentions).ifPresent(text -> line(out, "too slow", text));
        line(out, "engine", outcome.placedBy());
    }

    /// Replaces the container, address, connection and service of a lost bundle replica by one entry.
    private List<Outcome.Fate> byReplica(List<Outcome.Fate> lost) {
        Set<String> instances = lost.stream().map(Outcome.Fate::instance).collect(Collectors.toSet());
        return lost.stream().flatMap(fate -> whatIf.replicaOf(fate.instance()).filter(replica -> instances.contains(replica.container()))
                .map(replica -> Stream.of(fate).filter(_ -> fate.instance().equals(replica.container()))
                        .map(_ -> new Outcome.Fate("replica %d of %s%s".formatted(replica.number(), replica.bundle(),
                                replica.service().map(" (%s)"::formatted).orElse("")), fate.from(), fate.to(), fate.turn(), fate.reason(),
                                fate.role())))
                .orElseGet(() -> Stream.of(fate))).toList();
    }

    /// those that have the same reason, and leave the same node where it is named
    private static Collection<List<Outcome.Fate>> alike(List<Outcome.Fate> fates, Turn turn) {
        boolean leaves = turn == Turn.MOVED || turn == Turn.MIGRATED || turn == Turn.ENDED || turn == Turn.BLOCKED || turn == Turn.LOST;
        Map<List<Optional<?>>, List<Outcome.Fate>> alike = new LinkedHashMap<>();
        fates.forEach(fate -> alike.computeIfAbsent(List.of(leaves ? fate.from() : Optional.empty(), fate.reason()), _ -> new ArrayList<>()).add(fate));
        return alike.values();
    }

    private static String fates(Turn turn, List<Outcome.Fate> alike) {
        boolean ends = turn == Turn.BLOCKED || turn == Turn.LOST || turn == Turn.ENDED;
        Outcome.Fate first = alike.getFirst();
        String which = alike.stream().map(fate -> fate.instance() + (ends ? "" : " on " + fate.to().orElse("") + (fate.role().after() && turn != Turn.PROMOTED ? " (promoted)" : ""))).collect(Collectors.joining(", "));
        String left = ends ? ", which ran on " + first.from().orElse("") : turn == Turn.MOVED || turn == Turn.MIGRATED ? ", from " + first.from().orElse("") : "";
        return which + left + because(alike);
    }

    private static String because(List<Outcome.Fate> alike) {
        return alike.getFirst().reason().map(reason -> ": " + reason.text(alike.size())).orElse("");
    }

    private static String fenced(Outcome.Fencing fencing) {
        if (!fencing.possible()) {
            return "%s cannot be fenced: %s".formatted(fencing.node(), fencing.why());
        }
        return "%s by %s%s%s: %s".formatted(fencing.node(), fencing.doer(), fencing.level().map(level -> ", level " + level).orElse(""),
                fencing.by().isPresent() && !fencing.devices().isEmpty() ? " (" + String.join(", ", fencing.devices()) + ")" : "", fencing.why());
    }

    private static String time(TimelineStep step) {
        return String.format(Locale.ROOT, "%.1f s", step.typical() / 1000.0);
    }

    private static void line(PrintStream out, String word, String text) {
        out.printf("  %-10s %s%n", word, Terminal.line(text));
    }
}
