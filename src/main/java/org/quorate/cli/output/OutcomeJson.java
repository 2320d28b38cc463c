package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.explain.FateReasons;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Identifiers;

/// Outcomes for programs, in the documented form: that of the last step; with several steps all of them besides.
public final class OutcomeJson {

    private final Facts facts;
    private final EventWords words;
    private final Caveats caveats;

    public OutcomeJson(WhatIf whatIf, Caveats caveats) {
        facts = whatIf.facts();
        words = whatIf.words();
        this.caveats = caveats;
    }

    /// @param why the explanation that `--why` asks for
    public void write(ScenarioRun run, Optional<Explanation> why, PrintStream out) throws IOException {
        Json.write(out, json -> {
            json.writeStartObject();
            caveats.json(json);
            if (why.isPresent()) {
                ExplanationJson.write(json, why.get());
            }
            outcome(json, run.outcomes().getLast());
            if (run.outcomes().size() > 1) {
                json.writeArrayFieldStart("steps");
                for (Outcome outcome : run.outcomes()) {
                    json.writeStartObject();
                    outcome(json, outcome);
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            if (!run.scenario().name().isEmpty()) {
                json.writeStringField("scenario", run.scenario().name());
                json.writeArrayFieldStart("expected");
                for (ScenarioRun.Check check : run.checks()) {
                    json.writeStartObject();
                    json.writeStringField("expected", check.expected());
                    json.writeBooleanField("met", check.isMet());
                    json.writeBooleanField("unknown", check.isUnknown());
                    text(json, "actual", check.actual());
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        });
    }

    private void outcome(JsonGenerator json, Outcome outcome) throws IOException {
        texts(json, "failed", outcome.events().stream().map(words::of).toList());
        json.writeArrayFieldStart("dead");
        for (Death death : outcome.dead()) {
            json.writeStartObject();
            json.writeStringField("name", words.of(death.part()));
            text(json, "because", death.cause().map(words::of));
            json.writeEndObject();
        }
        json.writeEndArray();
        partitions(json, outcome);
        fenced(json, outcome);
        fencedGuests(json, outcome);
        json.writeObjectFieldStart("placement");
        for (Fate fate : outcome.fates()) {
            text(json, fate.instance(), fate.to());
        }
        json.writeEndObject();
        texts(json, "promoted", outcome.fates().stream().filter(fate -> fate.role().after()).map(Fate::instance).toList());
        texts(json, "lost", outcome.lost().stream().map(Fate::instance).toList());
        unavailable(json, Unavailable.reasons(outcome.unavailable()));
        resources(json, outcome);
        texts(json, "warnings", outcome.warnings().stream().map(Warning::text).toList());
        texts(json, "warningReasons", outcome.warnings().stream().map(Warning::word).toList());
        timeline(json, outcome);
        json.writeStringField("engine", outcome.engine());
        if (outcome.loopsEstimated()) {
            json.writeBooleanField("loopsEstimated", true);
        }
    }

    private static void partitions(JsonGenerator json, Outcome outcome) throws IOException {
        json.writeArrayFieldStart("partitions");
        for (PartitionOutcome partition : outcome.partitions()) {
            json.writeStartObject();
            texts(json, "nodes", partition.nodes());
            json.writeNumberField("votes", partition.votes());
            json.writeNumberField("quorum", partition.quorum());
            json.writeBooleanField("quorate", partition.quorate());
            json.writeBooleanField("acts", partition.acts());
            json.writeStringField("why", partition.reason().text());
            json.writeStringField("reason", Identifiers.of(partition.reason().key()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void fenced(JsonGenerator json, Outcome outcome) throws IOException {
        json.writeArrayFieldStart("fenced");
        for (FencingOutcome fencing : outcome.fenced()) {
            json.writeStartObject();
            json.writeStringField("node", fencing.node());
            text(json, "by", fencing.by());
            if (fencing.level().isPresent()) {
                json.writeNumberField("level", fencing.level().get());
            } else {
                json.writeNullField("level");
            }
            texts(json, "devices", fencing.devices());
            json.writeBooleanField("possible", fencing.possible());
            json.writeStringField("why", fencing.why());
            json.writeStringField("reason", fencing.reason().word());
            texts(json, "triedReasons", fencing.attempts().stream().map(attempt -> attempt.reason().word()).toList());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void fencedGuests(JsonGenerator json, Outcome outcome) throws IOException {
        json.writeArrayFieldStart("fencedGuests");
        for (GuestFencing guest : outcome.fencedGuests()) {
            json.writeStartObject();
            json.writeStringField("node", guest.node());
            json.writeStringField("resource", guest.container());
            json.writeStringField("host", guest.host());
            json.writeBooleanField("possible", guest.isPossible());
            json.writeStringField("method", Identifiers.of(guest.method()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /// what changes, and why
    private void resources(JsonGenerator json, Outcome outcome) throws IOException {
        FateReasons reasons = FateReasons.of(facts, outcome);
        json.writeArrayFieldStart("resources");
        for (Fate fate : outcome.fates()) {
            if (fate.turn() != Turn.KEPT) {
                json.writeStartObject();
                json.writeStringField("resource", fate.instance());
                text(json, "from", fate.from());
                text(json, "to", fate.to());
                json.writeStringField("turn", fate.turn().name().toLowerCase(Locale.ROOT));
                json.writeStringField("why", reasons.text(fate));
                text(json, "reason", fate.reason().map(FateReason::word));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void timeline(JsonGenerator json, Outcome outcome) throws IOException {
        json.writeArrayFieldStart("timeline");
        for (TimelineStep step : outcome.timeline()) {
            json.writeStartObject();
            json.writeStringField("kind", step.kind().name().toLowerCase(Locale.ROOT));
            json.writeStringField("lane", step.lane().title());
            json.writeStringField("label", step.label());
            json.writeStringField("ending", step.ending().name().toLowerCase(Locale.ROOT).replace('_', ' '));
            json.writeNumberField("begin", step.begin() / 1000.0);
            json.writeNumberField("typical", step.typical() / 1000.0);
            json.writeNumberField("bound", step.bound() / 1000.0);
            json.writeStringField("text", step.text());
            json.writeStringField("origin", step.origin());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void texts(JsonGenerator json, String name, Collection<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : List.copyOf(texts)) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    static void text(JsonGenerator json, String name, Optional<String> text) throws IOException {
        if (text.isPresent()) {
            json.writeStringField(name, text.get());
        } else {
            json.writeNullField(name);
        }
    }

    /// @param reasons by resource
    static void unavailable(JsonGenerator json, Map<String, String> reasons) throws IOException {
        json.writeArrayFieldStart("unavailable");
        for (Map.Entry<String, String> each : reasons.entrySet()) {
            json.writeStartObject();
            json.writeStringField("resource", each.getKey());
            json.writeStringField("reason", each.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
