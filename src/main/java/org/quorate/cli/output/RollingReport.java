package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.maintenance.RollingUpdate.Step;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;
import tools.jackson.core.JsonGenerator;

/// A rolling update, for people and for programs.
public final class RollingReport {

    private static final int NAMED = 3;

    private final RollingUpdate update;
    private final Caveats caveats;

    public RollingReport(RollingUpdate update, Caveats caveats) {
        this.update = update;
        this.caveats = caveats;
    }

    public void text(WhatIf whatIf, TextOutput out) {
        if (caveats.printOpening(out)) {
            return;
        }
        out.line(update.isHarmless() ? Style.GOOD : Style.BAD, verdict());
        update.steps().stream().filter(step -> !step.unfenceable().isEmpty()).forEach(step -> Caveats.warn(out,
                "While %s is out of service, %s cannot be fenced.".formatted(step.node().name(), Names.listed(step.unfenceable(), NAMED))));
        Services.of(whatIf.facts()).neverRunning(whatIf.running()).ifPresent(text -> Caveats.warn(out, text));
        Services.of(whatIf.facts()).disabledIn(whatIf.running()).ifPresent(out::line);
        caveats.printWarnings(out);
        TextTable table = new TextTable("STEP", "NODE", "QUORUM", "RESOURCES").firstColumnRight();
        int number = 1;
        for (List<Step> similar : update.runs().stream().flatMap(run -> out.folded(run, _ -> true).stream()).toList()) {
            Step step = similar.getFirst();
            List<String> lines = resources(step, out.isVerbose());
            table.row(step.isHarmless() ? Style.PLAIN : Style.BAD, Integer.toString(number),
                    step.node().name() + (step.node().isClusterNode() ? "" : " (remote)"),
                    !step.out().isQuorate() ? "LOST" : step.endsQuorum().isEmpty() ? "kept" : "kept, no spare vote", lines.getFirst());
            lines.stream().skip(1).forEach(line -> table.row("", "", "", line));
            Folds.others(similar, "step", each -> each.node().name()).ifPresent(table::more);
            number += similar.size();
        }
        out.paragraph();
        table.print(out);
        caveats.printFooter(out, update.steps().size() < 2 ? List.of()
                : Stream.concat(update.cautions().stream(), Stream.of(RollingUpdate.ORDER)).toList());
    }

    private String verdict() {
        if (update.steps().isEmpty()) {
            return "The design has no node to upgrade.";
        }
        List<String> stopped = update.steps().stream().flatMap(step -> step.stopped().stream()).filter(Fate::isListed)
                .map(Fate::resourceLabel).distinct().toList();
        List<String> noQuorum = update.steps().stream().filter(step -> !step.out().isQuorate()).map(step -> step.node().name()).toList();
        long restarted = update.steps().stream().flatMap(step -> Stream.concat(step.moved().stream(), step.movedBack().stream()))
                .filter(fate -> fate.turn() != Turn.MIGRATED).map(Fate::resource).distinct().count();
        List<String> unusable = update.steps().stream().flatMap(step -> step.unusable().stream()).distinct().toList();
        return "A rolling upgrade of %s %s and %s%s.%s".formatted(Count.of(update.steps().size(), "node"),
                noQuorum.isEmpty() ? "keeps quorum" : "loses quorum (without %s)".formatted(Names.listed(noQuorum, NAMED)),
                stopped.isEmpty() ? "leaves no resource stopped"
                        : "leaves %s stopped for a whole step".formatted(Names.listed(stopped, NAMED)),
                unusable.isEmpty() ? "" : ", but %s cannot serve clients for a whole step".formatted(Names.listed(unusable, NAMED)),
                restarted == 0 ? "" : " %s briefly to move.".formatted(Count.of(restarted, "resource stops", "resources stop")));
    }

    private static List<String> resources(Step step, boolean isVerbose) {
        List<String> lines = Stream.of(
                line("Stopped", step.stopped().stream().filter(fate -> fate.turn() != Turn.BLOCKED).toList(), isVerbose),
                line("Blocked", step.stopped().stream().filter(fate -> fate.turn() == Turn.BLOCKED).toList(), isVerbose),
                line("Moved", step.moved(), isVerbose), line("Promoted", step.promoted(), isVerbose),
                line("Moved when the node returns", step.movedBack(), isVerbose)).flatMap(Optional::stream).toList();
        return Stream.concat(lines.isEmpty() ? Stream.of("No change") : lines.stream(),
                Stream.of("While this node is upgraded, %s.".formatted(step.meanwhile()))
                        .filter(_ -> isVerbose || !step.unusable().isEmpty())).toList();
    }

    private static Optional<String> line(String label, List<Fate> fates, boolean isVerbose) {
        List<String> told = fates.stream().filter(Fate::isListed).map(RollingReport::told).toList();
        return fates.isEmpty() ? Optional.empty()
                : Optional.of(label + ": " + Names.first(told, isVerbose ? told.size() : Folds.MOST_LISTED));
    }

    private static String told(Fate fate) {
        return fate.label() + fate.to().map(node -> (fate.turn() == Turn.PROMOTED ? " on " : " to ") + node).orElse("")
                + (fate.turn() == Turn.MIGRATED ? " (live)" : "");
    }

    public void json(PrintStream out) {
        Json.write(out, json -> {
            json.writeStartObject();
            caveats.json(json);
            json.writeBooleanProperty("harmless", update.isHarmless());
            OutcomeJson.texts(json, "cautions", update.cautions());
            json.writeArrayPropertyStart("steps");
            for (Step step : update.steps()) {
                write(json, step);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, Step step) {
        json.writeStartObject();
        json.writeStringProperty("node", step.node().name());
        json.writeStringProperty("kind", step.node().kind().name().toLowerCase(Locale.ROOT));
        json.writeBooleanProperty("quorate", step.out().isQuorate());
        OutcomeJson.texts(json, "endsQuorum", step.endsQuorum());
        OutcomeJson.texts(json, "unfenceable", step.unfenceable());
        fates(json, "moved", step.moved());
        fates(json, "promoted", step.promoted());
        fates(json, "stopped", step.stopped());
        fates(json, "movedBack", step.movedBack());
        json.writeNumberProperty("seconds", step.out().settled() / 1000.0);
        json.writeEndObject();
    }

    private static void fates(JsonGenerator json, String name, List<Fate> fates) {
        json.writeArrayPropertyStart(name);
        for (Fate fate : fates) {
            json.writeStartObject();
            json.writeStringProperty("resource", fate.instance());
            json.writeStringProperty("from", fate.from().orElse(null));
            json.writeStringProperty("to", fate.to().orElse(null));
            json.writeStringProperty("turn", fate.turn().name().toLowerCase(Locale.ROOT));
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
