package org.quorate.cli.output;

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
import tools.jackson.core.JsonGenerator;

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
    public void write(ScenarioRun run, Optional<Explanation> why, PrintStream out) {
        Json.write(out, json -> {
            json.writeStartObject();
            caveats.json(json);
            if (why.isPresent()) {
                ExplanationJson.write(json, why.get());
            }
            outcome(json, run.outcomes().getLast());
            if (run.outcomes().size() > 1) {
                json.writeArrayPropertyStart("steps");
                for (Outcome outcome : run.outcomes()) {
                    json.writeStartObject();
                    outcome(json, outcome);
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            if (!run.scenario().name().isEmpty()) {
                json.writeStringProperty("scenario", run.scenario().name());
                json.writeArrayPropertyStart("expected");
                for (ScenarioRun.Check check : run.checks()) {
                    json.writeStartObject();
                    json.writeStringProperty("expected", check.expected());
                    json.writeBooleanProperty("met", check.isMet());
                    json.writeBooleanProperty("unknown", check.isUnknown());
                    text(json, "actual", check.actual());
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        });
    }

    private void outcome(JsonGenerator json, Outcome outcome) {
        texts(json, "failed", outcome.events().stream().map(words::of).toList());
        json.writeArrayPropertyStart("dead");
        for (Death death : outcome.dead()) {
            json.writeStartObject();
            json.writeStringProperty("name", words.of(death.part()));
            text(json, "because", death.cause().map(words::of));
            json.writeEndObject();
        }
        json.writeEndArray();
        partitions(json, outcome);
        fenced(json, outcome);
        fencedGuests(json, outcome);
        json.writeObjectPropertyStart("placement");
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
        json.writeStringProperty("engine", outcome.engine());
        if (outcome.loopsEstimated()) {
            json.writeBooleanProperty("loopsEstimated", true);
        }
    }

    private static void partitions(JsonGenerator json, Outcome outcome) {
        json.writeArrayPropertyStart("partitions");
        for (PartitionOutcome partition : outcome.partitions()) {
            json.writeStartObject();
            texts(json, "nodes", partition.nodes());
            json.writeNumberProperty("votes", partition.votes());
            json.writeNumberProperty("quorum", partition.quorum());
            json.writeBooleanProperty("quorate", partition.quorate());
            json.writeBooleanProperty("acts", partition.acts());
            json.writeStringProperty("why", partition.reason().text());
            json.writeStringProperty("reason", Identifiers.of(partition.reason().key()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void fenced(JsonGenerator json, Outcome outcome) {
        json.writeArrayPropertyStart("fenced");
        for (FencingOutcome fencing : outcome.fenced()) {
            json.writeStartObject();
            json.writeStringProperty("node", fencing.node());
            text(json, "by", fencing.by());
            if (fencing.level().isPresent()) {
                json.writeNumberProperty("level", fencing.level().get());
            } else {
                json.writeNullProperty("level");
            }
            texts(json, "devices", fencing.devices());
            json.writeBooleanProperty("possible", fencing.possible());
            json.writeStringProperty("why", fencing.why());
            json.writeStringProperty("reason", fencing.reason().word());
            texts(json, "triedReasons", fencing.attempts().stream().map(attempt -> attempt.reason().word()).toList());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void fencedGuests(JsonGenerator json, Outcome outcome) {
        json.writeArrayPropertyStart("fencedGuests");
        for (GuestFencing guest : outcome.fencedGuests()) {
            json.writeStartObject();
            json.writeStringProperty("node", guest.node());
            json.writeStringProperty("resource", guest.container());
            json.writeStringProperty("host", guest.host());
            json.writeBooleanProperty("possible", guest.isPossible());
            json.writeStringProperty("method", Identifiers.of(guest.method()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /// what changes, and why
    private void resources(JsonGenerator json, Outcome outcome) {
        FateReasons reasons = FateReasons.of(facts, outcome);
        json.writeArrayPropertyStart("resources");
        for (Fate fate : outcome.fates()) {
            if (fate.turn() != Turn.KEPT) {
                json.writeStartObject();
                json.writeStringProperty("resource", fate.instance());
                text(json, "from", fate.from());
                text(json, "to", fate.to());
                json.writeStringProperty("turn", fate.turn().name().toLowerCase(Locale.ROOT));
                json.writeStringProperty("why", reasons.text(fate));
                text(json, "reason", fate.reason().map(FateReason::word));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void timeline(JsonGenerator json, Outcome outcome) {
        json.writeArrayPropertyStart("timeline");
        for (TimelineStep step : outcome.timeline()) {
            json.writeStartObject();
            json.writeStringProperty("kind", step.kind().name().toLowerCase(Locale.ROOT));
            json.writeStringProperty("lane", step.lane().title());
            json.writeStringProperty("label", step.label());
            json.writeStringProperty("ending", step.ending().name().toLowerCase(Locale.ROOT).replace('_', ' '));
            json.writeNumberProperty("begin", step.begin() / 1000.0);
            json.writeNumberProperty("typical", step.typical() / 1000.0);
            json.writeNumberProperty("bound", step.bound() / 1000.0);
            json.writeStringProperty("text", step.text());
            json.writeStringProperty("origin", step.origin());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void texts(JsonGenerator json, String name, Collection<String> texts) {
        json.writeArrayPropertyStart(name);
        for (String text : List.copyOf(texts)) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    static void text(JsonGenerator json, String name, Optional<String> text) {
        if (text.isPresent()) {
            json.writeStringProperty(name, text.get());
        } else {
            json.writeNullProperty(name);
        }
    }

    /// @param reasons by resource
    static void unavailable(JsonGenerator json, Map<String, String> reasons) {
        json.writeArrayPropertyStart("unavailable");
        for (Map.Entry<String, String> each : reasons.entrySet()) {
            json.writeStartObject();
            json.writeStringProperty("resource", each.getKey());
            json.writeStringProperty("reason", each.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
