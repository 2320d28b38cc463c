package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.maintenance.RollingUpdate.Step;
import org.quorate.simulate.whatif.Outcome.Fate;
import org.quorate.simulate.whatif.Outcome.Turn;

/// A rolling update, for people and for programs.
public final class RollingReport {

    private final RollingUpdate update;
    private final Caveats caveats;

    public RollingReport(RollingUpdate update, Caveats caveats) {
        this.update = update;
        this.caveats = caveats;
    }

    public void text(PrintStream out) {
        caveats.around(out, () -> steps(out));
    }

    private void steps(PrintStream out) {
        int number = 1;
        for (Step step : update.steps()) {
            out.println(Terminal.line("%d. %s, %s".formatted(number++, step.node().name(), step.node().kind().term())));
            line(out, "moves", step.moved());
            line(out, "promotes", step.promoted());
            line(out, "stops", step.stopped().stream().filter(fate -> fate.turn() != Turn.BLOCKED).toList());
            line(out, "blocked", step.stopped().stream().filter(fate -> fate.turn() == Turn.BLOCKED).toList());
            line(out, "meanwhile", step.meanwhile());
            line(out, "then moves", step.movedBack());
        }
        if (update.steps().size() > 1) {
            update.cautions().forEach(caution -> out.println(Terminal.line(caution)));
            out.println(RollingUpdate.ORDER);
        }
    }

    private static void line(PrintStream out, String word, List<Fate> fates) {
        if (!fates.isEmpty()) {
            line(out, word, fates.stream().map(RollingReport::told).collect(Collectors.joining(", ")));
        }
    }

    private static String told(Fate fate) {
        return fate.instance() + fate.to().map(node -> (fate.turn() == Turn.PROMOTED ? " on " : " to ") + node).orElse("")
                + (fate.turn() == Turn.MIGRATED ? " (live)" : "");
    }

    private static void line(PrintStream out, String word, String text) {
        out.printf("   %-10s %s%n", word, Terminal.line(text));
    }

    public void json(PrintStream out) throws IOException {
        Json.write(out, json -> {
            json.writeStartObject();
            caveats.json(json);
            json.writeBooleanField("harmless", update.isHarmless());
            OutcomeJson.texts(json, "cautions", update.cautions());
            json.writeArrayFieldStart("steps");
            for (Step step : update.steps()) {
                write(json, step);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, Step step) throws IOException {
        json.writeStartObject();
        json.writeStringField("node", step.node().name());
        json.writeStringField("kind", step.node().kind().name().toLowerCase(Locale.ROOT));
        json.writeBooleanField("quorate", step.out().isQuorate());
        OutcomeJson.texts(json, "endsQuorum", step.endsQuorum());
        OutcomeJson.texts(json, "unfenceable", step.unfenceable());
        fates(json, "moved", step.moved());
        fates(json, "promoted", step.promoted());
        fates(json, "stopped", step.stopped());
        fates(json, "movedBack", step.movedBack());
        json.writeNumberField("seconds", step.out().settled() / 1000.0);
        json.writeEndObject();
    }

    private static void fates(JsonGenerator json, String name, List<Fate> fates) throws IOException {
        json.writeArrayFieldStart(name);
        for (Fate fate : fates) {
            json.writeStartObject();
            json.writeStringField("resource", fate.instance());
            json.writeStringField("from", fate.from().orElse(null));
            json.writeStringField("to", fate.to().orElse(null));
            json.writeStringField("turn", fate.turn().name().toLowerCase(Locale.ROOT));
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
