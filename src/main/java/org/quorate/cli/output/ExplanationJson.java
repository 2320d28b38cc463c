package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Optional;
import org.quorate.model.Resource;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.explain.RootCause;
import org.quorate.simulate.explain.ScoreRow;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.text.Identifiers;

/// Writes the field `why` of `simulate --why`.
final class ExplanationJson {

    private ExplanationJson() {
    }

    static void write(JsonGenerator json, Explanation explanation) throws IOException {
        json.writeObjectFieldStart("why");
        json.writeStringField("resource", explanation.resource());
        answer(json, explanation.placement());
        optional(json, "promotion", explanation.promotion().map(answer -> _ -> answer(json, answer)));
        optional(json, "rootCause", explanation.rootCause().map(cause -> _ -> rootCause(json, cause)));
        json.writeEndObject();
    }

    private static void optional(JsonGenerator json, String name, Optional<Json.Content> fields) throws IOException {
        if (fields.isEmpty()) {
            json.writeNullField(name);
            return;
        }
        json.writeObjectFieldStart(name);
        fields.get().write(json);
        json.writeEndObject();
    }

    private static void answer(JsonGenerator json, Answer answer) throws IOException {
        OutcomeJson.texts(json, "nodes", answer.nodes());
        json.writeStringField("reason", Identifiers.of(answer.ground()));
        json.writeStringField("text", answer.text());
        json.writeArrayFieldStart("scores");
        for (ScoreRow row : answer.table().rows()) {
            score(json, row.first());
        }
        json.writeEndArray();
    }

    private static void score(JsonGenerator json, NodeScore score) throws IOException {
        json.writeStartObject();
        json.writeStringField("node", score.node());
        json.writeStringField("instance", score.instance());
        json.writeStringField("state", Identifiers.of(score.availability()));
        if (score.total().isPresent()) {
            json.writeNumberField("total", score.total().getAsInt());
        } else {
            json.writeNullField("total");
        }
        json.writeBooleanField("lacksCapacity", !score.fits());
        json.writeArrayFieldStart("terms");
        for (ScoreTerm term : score.terms()) {
            json.writeStartObject();
            json.writeStringField("source", Identifiers.of(term.origin().source()));
            json.writeStringField("origin", Identifiers.of(term.origin()));
            json.writeNumberField("score", term.score());
            OutcomeJson.text(json, "constraint", term.constraint());
            OutcomeJson.text(json, "resource", term.resource());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void rootCause(JsonGenerator json, RootCause cause) throws IOException {
        json.writeStringField("resource", cause.resource().name());
        json.writeStringField("reason", cause.reason().word());
        OutcomeJson.texts(json, "constraints", cause.obstacle().constraints());
        OutcomeJson.texts(json, "dependents", cause.dependents().stream().map(Resource::name).toList());
    }
}
