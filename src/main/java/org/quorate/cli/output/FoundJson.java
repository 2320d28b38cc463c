package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.quorate.simulate.found.BlockedResource;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.NodeCondition;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.whatif.fencing.PendingFencing;

/// Writes the field `found`: the status of a CIB before any pending action.
final class FoundJson {

    private FoundJson() {
    }

    static void write(JsonGenerator json, FoundState found) throws IOException {
        json.writeObjectFieldStart("found");
        json.writeStringField("headline", found.headline());
        json.writeBooleanField("quorate", found.hasQuorum());
        json.writeObjectFieldStart("nodes");
        for (Map.Entry<String, NodeCondition> node : found.nodes().entrySet()) {
            json.writeStringField(node.getKey(), node.getValue().word());
        }
        json.writeEndObject();
        fencing(json, found);
        failures(json, found);
        OutcomeJson.texts(json, "blocked", found.blocked().stream().map(BlockedResource::resource).distinct().toList());
        json.writeObjectFieldStart("placement");
        for (Map.Entry<String, Optional<String>> place : found.placement().nodes().entrySet()) {
            OutcomeJson.text(json, place.getKey(), place.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void fencing(JsonGenerator json, FoundState found) throws IOException {
        json.writeArrayFieldStart("fencing");
        for (PendingFencing fencing : found.fencing()) {
            json.writeStartObject();
            json.writeStringField("node", fencing.node());
            json.writeStringField("why", fencing.target().why());
            json.writeBooleanField("possible", fencing.canSucceed());
            OutcomeJson.text(json, "obstacle", fencing.obstacle());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void failures(JsonGenerator json, FoundState found) throws IOException {
        json.writeArrayFieldStart("failures");
        for (FailedOperation failure : found.failures()) {
            json.writeStartObject();
            json.writeStringField("resource", failure.resource());
            json.writeStringField("operation", failure.operation());
            json.writeStringField("node", failure.node());
            json.writeBooleanField("current", failure.isCurrent());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
