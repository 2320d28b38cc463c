package org.quorate.cli.output;

import java.util.Optional;
import org.quorate.model.Resource;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.explain.RootCause;
import org.quorate.simulate.explain.ScoreRow;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.text.Identifiers;
import tools.jackson.core.JsonGenerator;

/// Writes the field `why` of `simulate --why`.
final class ExplanationJson {

    private ExplanationJson() {
    }

    static void write(JsonGenerator json, Explanation explanation) {
        json.writeObjectPropertyStart("why");
        json.writeStringProperty("resource", explanation.resource());
        answer(json, explanation.placement());
        optional(json, "promotion", explanation.promotion().map(answer -> _ -> answer(json, answer)));
        optional(json, "rootCause", explanation.rootCause().map(cause -> _ -> rootCause(json, cause)));
        json.writeEndObject();
    }

    private static void optional(JsonGenerator json, String name, Optional<Json.Content> fields) {
        if (fields.isEmpty()) {
            json.writeNullProperty(name);
            return;
        }
        json.writeObjectPropertyStart(name);
        fields.get().write(json);
        json.writeEndObject();
    }

    private static void answer(JsonGenerator json, Answer answer) {
        OutcomeJson.texts(json, "nodes", answer.nodes());
        json.writeStringProperty("reason", Identifiers.of(answer.ground()));
        json.writeStringProperty("text", answer.text());
        json.writeArrayPropertyStart("scores");
        for (ScoreRow row : answer.table().rows()) {
            score(json, row.first());
        }
        json.writeEndArray();
    }

    private static void score(JsonGenerator json, NodeScore score) {
        json.writeStartObject();
        json.writeStringProperty("node", score.node());
        json.writeStringProperty("instance", score.instance());
        json.writeStringProperty("state", Identifiers.of(score.availability()));
        if (score.total().isPresent()) {
            json.writeNumberProperty("total", score.total().getAsInt());
        } else {
            json.writeNullProperty("total");
        }
        json.writeBooleanProperty("lacksCapacity", !score.fits());
        json.writeArrayPropertyStart("terms");
        for (ScoreTerm term : score.terms()) {
            json.writeStartObject();
            json.writeStringProperty("source", Identifiers.of(term.origin().source()));
            json.writeStringProperty("origin", Identifiers.of(term.origin()));
            json.writeNumberProperty("score", term.score());
            OutcomeJson.text(json, "constraint", term.constraint());
            OutcomeJson.text(json, "resource", term.resource());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void rootCause(JsonGenerator json, RootCause cause) {
        json.writeStringProperty("resource", cause.resource().name());
        json.writeStringProperty("reason", cause.reason().word());
        OutcomeJson.texts(json, "constraints", cause.obstacle().constraints());
        OutcomeJson.texts(json, "dependents", cause.dependents().stream().map(Resource::name).toList());
    }
}
