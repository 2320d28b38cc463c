package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.analysis.Facts;
import org.quorate.simulate.StartState;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.lasting.LastingFaults;
import org.quorate.simulate.sweep.NodeReturn;
import org.quorate.simulate.sweep.Pinged;
import org.quorate.simulate.sweep.RecoveryTimes;
import org.quorate.simulate.sweep.SweepAssumptions;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import tools.jackson.core.JsonGenerator;

/// What a sweep has found, for people and for programs, after how quorum and fencing stand before anything fails.
public final class SweepReport {

    private static final int WIDTH = 80;

    private final Facts facts;
    private final WhatIf whatIf;
    private final EventWords words;
    private final Caveats caveats;
    private final List<NodeReturn> returns;
    private final QuorumReport quorum;
    private final SizingReport sizing;
    private final FencingReport fencing;
    private final List<Pinged> pinged;
    private final Optional<HeadroomReport> headroom;
    private final LastingFaultsReport lasting;

    /// @param returns empty if they were not tried
    public SweepReport(Facts facts, WhatIf whatIf, Caveats caveats, List<NodeReturn> returns, Optional<Headroom> headroom) {
        this.headroom = headroom.map(HeadroomReport::new);
        this.returns = returns;
        lasting = new LastingFaultsReport(whatIf.refusal().isEmpty() ? LastingFaults.of(whatIf) : LastingFaults.NONE);
        pinged = Pinged.of(whatIf);
        this.whatIf = whatIf;
        this.caveats = caveats;
        this.facts = facts;
        words = whatIf.words();
        sizing = SizingReport.of(facts, whatIf);
        quorum = new QuorumReport(facts);
        fencing = new FencingReport(facts);
    }

    /// @param goals the matrix, which always begins with a fresh start
    public void text(SweepResult result, GoalMatrix goals, Advisor advisor, TextOutput output) {
        TextOutput out = output.narrowed(WIDTH);
        List<GoalCause> causes = caveats.refusal().isEmpty() ? new GoalMatrixText(facts.withoutStatus(), goals, out).print() : List.of();
        boolean isImported = caveats.refusal().isEmpty() && StartState.of(facts).isImported();
        if (isImported && !goals.cells().isEmpty()) {
            out.line(Style.DIM, "The results above are for a fresh start. Those below begin with the imported status.");
        }
        List<GoalCause> explained = isImported || out.isVerbose() ? List.of() : causes;
        boolean hasDetails = new SweepText(facts, whatIf, result, goals, explained, out)
                .print(caveats, sizing, pinged, returns, headroom, lasting);
        boolean hasAdvice = !causes.isEmpty() && printPlan(advisor, causes, out);
        if (hasAdvice) {
            out.line(Style.DIM, "Apply it with quorate fix --ask." + (hasDetails ? " Use --verbose for each step and failure." : ""));
        } else if (hasDetails) {
            out.paragraph();
            out.line(Style.DIM, "Use --verbose for the worst failures, fencing levels, sizes and probe counts.");
        }
    }

    /// Returns whether there is something to apply.
    private static boolean printPlan(Advisor advisor, List<GoalCause> causes, TextOutput out) {
        if (!advisor.isQuick()) {
            out.paragraph();
            out.line(Style.DIM, "Run quorate fix --ask to see how this large design can meet its goals.");
            return false;
        }
        Plan plan = advisor.forGoals();
        new AdviceText(out).printPlan(plan, causes);
        return !plan.advice().isEmpty();
    }

    /// @param restarts has the columns for returns and cold starts, if they were requested
    public void json(SweepResult result, GoalMatrix restarts, PrintStream out) {
        Json.write(out, json -> {
            json.writeStartObject();
            caveats.json(json);
            json.writeNumberProperty("tried", result.tried());
            json.writeNumberProperty("distinct", result.distinct());
            if (!returns.isEmpty()) {
                json.writeArrayPropertyStart("returns");
                for (NodeReturn each : returns) {
                    json.writeStartObject();
                    json.writeStringProperty("node", each.node());
                    OutcomeJson.texts(json, "interrupted", each.interrupted());
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            GoalsJson.writeRestarts(json, restarts);
            json.writeArrayPropertyStart("failures");
            for (SweepResult.Failure failure : result.failures()) {
                json.writeStartObject();
                OutcomeJson.texts(json, "failed", failure.events().stream().map(words::of).toList());
                json.writeBooleanProperty("quorate", failure.quorate());
                OutcomeJson.texts(json, "unfenceable", failure.unfenceable());
                OutcomeJson.texts(json, "lost", failure.lost());
                OutcomeJson.unavailable(json, failure.unavailable());
                json.writeObjectPropertyStart("capacityLeft");
                for (Map.Entry<String, Integer> spare : failure.spare().entrySet()) {
                    json.writeNumberProperty(spare.getKey(), spare.getValue());
                }
                json.writeEndObject();
                recovery(json, failure);
                json.writeEndObject();
            }
            json.writeEndArray();
            lasting.json(json);
            json.writeArrayPropertyStart("pinged");
            for (Pinged each : pinged) {
                json.writeStartObject();
                json.writeStringProperty("address", each.address());
                OutcomeJson.texts(json, "by", each.by());
                OutcomeJson.texts(json, "lost", each.lost());
                OutcomeJson.unavailable(json, each.unavailable());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeName("headroom");
            if (headroom.isPresent()) {
                headroom.get().json(json);
            } else {
                json.writeNull();
            }
            SweepAssumptions granted = SweepAssumptions.of(facts);
            json.writeObjectPropertyStart("granted");
            OutcomeJson.texts(json, "quorum", granted.quorum());
            OutcomeJson.texts(json, "fencing", granted.fencing());
            OutcomeJson.texts(json, "storage", granted.storage());
            OutcomeJson.texts(json, "hosts", granted.hosts());
            json.writeEndObject();
            json.writeObjectPropertyStart("cutSets");
            sets(json, "quorum", result.quorum());
            byName(json, "fencing", result.fencing());
            byName(json, "service", result.services());
            json.writeEndObject();
            json.writeObjectPropertyStart("quorum");
            quorum.json(json);
            json.writeEndObject();
            sizing.json(json);
            json.writeArrayPropertyStart("fencing");
            fencing.json(json);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /// how long the cluster takes to get over a failure that it gets over
    private void recovery(JsonGenerator json, SweepResult.Failure failure) {
        if (caveats.refusal().isPresent() || failure.events().size() > 1 || !failure.isHarmless()) {
            json.writeNullProperty("recovery");
            return;
        }
        RecoveryTimes times = failure.times().orElseThrow();
        json.writeObjectPropertyStart("recovery");
        json.writeNumberProperty("typical", times.settled() / 1000.0);
        json.writeNumberProperty("bound", times.settledAtLatest() / 1000.0);
        json.writeEndObject();
    }

    private void byName(JsonGenerator json, String name, Map<String, List<List<Event>>> byName) {
        json.writeObjectPropertyStart(name);
        for (Map.Entry<String, List<List<Event>>> entry : byName.entrySet()) {
            sets(json, entry.getKey(), entry.getValue());
        }
        json.writeEndObject();
    }

    private void sets(JsonGenerator json, String name, List<List<Event>> sets) {
        json.writeArrayPropertyStart(name);
        for (List<Event> set : sets) {
            json.writeStartArray();
            for (Event event : set) {
                json.writeString(words.of(event));
            }
            json.writeEndArray();
        }
        json.writeEndArray();
    }
}
