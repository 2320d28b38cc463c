package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Part;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Writes `goals[]`: one entry for each service and required kind of failure, and for each saved scenario.
final class GoalsJson {

    private GoalsJson() {
    }

    static void write(JsonGenerator json, List<Checked> designs) throws IOException {
        json.writeArrayFieldStart("goals");
        for (Checked design : designs) {
            for (GoalCell cell : design.goals().required()) {
                JsonReport.start(json, design, designs.size() > 1);
                cell(json, cell);
                json.writeEndObject();
            }
            for (ScenarioVerdict scenario : design.goals().scenarios()) {
                JsonReport.start(json, design, designs.size() > 1);
                scenario(json, scenario);
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    /// Writes `restarts[]`, unless the matrix has no columns.
    static void writeRestarts(JsonGenerator json, GoalMatrix matrix) throws IOException {
        if (matrix.columns().isEmpty()) {
            return;
        }
        json.writeArrayFieldStart("restarts");
        for (GoalCell cell : matrix.cells().stream().filter(each -> FailureKind.RESTARTS.contains(each.kind())).toList()) {
            json.writeStartObject();
            cell(json, cell);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void cell(JsonGenerator json, GoalCell cell) throws IOException {
        json.writeStringField("service", cell.service().name());
        json.writeStringField("kind", cell.kind().word());
        json.writeStringField("verdict", cell.verdict().map(GoalVerdict::word).orElse(null));
        json.writeStringField("failure", cell.worst().map(trial -> trial.failure().name()).orElse(null));
        JsonReport.number(json, "downtime", downtime(cell));
        OutcomeJson.texts(json, "replay", cell.worst().map(GoalTrial::replay).orElse(List.of()));
        JsonReport.number(json, "tightMargin", cell.tightMargin().map(margin -> (int) margin.seconds()));
        json.writeBooleanField("mayLoseData", cell.mayLoseData());
        if (FailureKind.RESTARTS.contains(cell.kind())) {
            OutcomeJson.texts(json, "manualSteps", cell.manualSteps());
        }
        json.writeStringField("missing", cell.gap().map(GoalGap::text).orElse(null));
        json.writeStringField("finding", cell.finding().map(each -> each.id().rule()).orElse(null));
        json.writeArrayFieldStart("conditions");
        for (Assumption condition : cell.conditions()) {
            json.writeStartObject();
            json.writeStringField("object", condition.name() + condition.part().map(Part::suffix).orElse(""));
            json.writeStringField("fact", condition.fact().word());
            json.writeStringField("condition", condition.condition());
            json.writeBooleanField("accepted", !condition.isOpen());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /// Returns nothing if the service stays down, or a part of the time is unknown.
    private static Optional<Integer> downtime(GoalCell cell) {
        Optional<ServiceEffect> effect = cell.worst().map(GoalTrial::effect);
        Optional<Downtime> time = effect.flatMap(ServiceEffect::downtime);
        if (effect.filter(ServiceEffect::isDown).isPresent() || time.map(Downtime::isPartial).orElse(cell.gap().isPresent())) {
            return Optional.empty();
        }
        return Optional.of((int) Math.min(time.map(Downtime::seconds).orElse(0L), Integer.MAX_VALUE));
    }

    private static void scenario(JsonGenerator json, ScenarioVerdict result) throws IOException {
        json.writeNullField("service");
        json.writeStringField("kind", "scenario");
        json.writeStringField("verdict", result.verdict().word());
        json.writeStringField("failure", result.scenario().name());
        json.writeNullField("downtime");
        OutcomeJson.texts(json, "replay", List.of("--scenario", result.scenario().name()));
    }
}
