package org.quorate.cli.output;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.hardware.Part;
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
import tools.jackson.core.JsonGenerator;

/// Writes `goals[]`: one entry for each service and required kind of failure, and for each saved scenario.
final class GoalsJson {

    private GoalsJson() {
    }

    static void write(JsonGenerator json, List<Checked> designs) {
        json.writeArrayPropertyStart("goals");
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
    static void writeRestarts(JsonGenerator json, GoalMatrix matrix) {
        if (matrix.columns().isEmpty()) {
            return;
        }
        json.writeArrayPropertyStart("restarts");
        for (GoalCell cell : matrix.cells().stream().filter(each -> FailureKind.RESTARTS.contains(each.kind())).toList()) {
            json.writeStartObject();
            cell(json, cell);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void cell(JsonGenerator json, GoalCell cell) {
        json.writeStringProperty("service", cell.service().name());
        json.writeStringProperty("kind", cell.kind().word());
        json.writeStringProperty("verdict", cell.verdict().map(GoalVerdict::word).orElse(null));
        json.writeStringProperty("failure", cell.worst().map(trial -> trial.failure().name()).orElse(null));
        JsonReport.number(json, "downtime", downtime(cell));
        OutcomeJson.texts(json, "replay", cell.worst().map(GoalTrial::replay).orElse(List.of()));
        JsonReport.number(json, "tightMargin", cell.tightMargin().map(margin -> (int) margin.seconds()));
        json.writeBooleanProperty("mayLoseData", cell.mayLoseData());
        if (FailureKind.RESTARTS.contains(cell.kind())) {
            OutcomeJson.texts(json, "manualSteps", cell.manualSteps());
        }
        json.writeStringProperty("missing", cell.gap().map(GoalGap::text).orElse(null));
        json.writeStringProperty("finding", cell.finding().map(each -> each.id().rule()).orElse(null));
        json.writeArrayPropertyStart("conditions");
        for (Assumption condition : cell.conditions()) {
            json.writeStartObject();
            json.writeStringProperty("object", condition.name() + condition.part().map(Part::suffix).orElse(""));
            json.writeStringProperty("fact", condition.fact().word());
            json.writeStringProperty("condition", condition.condition());
            json.writeBooleanProperty("accepted", !condition.isOpen());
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

    private static void scenario(JsonGenerator json, ScenarioVerdict result) {
        json.writeNullProperty("service");
        json.writeStringProperty("kind", "scenario");
        json.writeStringProperty("verdict", result.verdict().word());
        json.writeStringProperty("failure", result.scenario().name());
        json.writeNullProperty("downtime");
        OutcomeJson.texts(json, "replay", List.of("--scenario", result.scenario().name()));
    }
}
