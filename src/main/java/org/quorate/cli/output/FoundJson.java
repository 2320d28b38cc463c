package org.quorate.cli.output;

import java.util.Map;
import java.util.Optional;
import org.quorate.simulate.found.BlockedResource;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.NodeCondition;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import tools.jackson.core.JsonGenerator;

/// Writes the field `found`: the status of a CIB before any pending action.
final class FoundJson {

    private FoundJson() {
    }

    static void write(JsonGenerator json, FoundState found) {
        json.writeObjectPropertyStart("found");
        json.writeStringProperty("headline", found.headline());
        json.writeBooleanProperty("quorate", found.hasQuorum());
        json.writeObjectPropertyStart("nodes");
        for (Map.Entry<String, NodeCondition> node : found.nodes().entrySet()) {
            json.writeStringProperty(node.getKey(), node.getValue().word());
        }
        json.writeEndObject();
        fencing(json, found);
        failures(json, found);
        OutcomeJson.texts(json, "blocked", found.blocked().stream().map(BlockedResource::resource).distinct().toList());
        json.writeObjectPropertyStart("placement");
        for (Map.Entry<String, Optional<String>> place : found.placement().nodes().entrySet()) {
            OutcomeJson.text(json, place.getKey(), place.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void fencing(JsonGenerator json, FoundState found) {
        json.writeArrayPropertyStart("fencing");
        for (PendingFencing fencing : found.fencing()) {
            json.writeStartObject();
            json.writeStringProperty("node", fencing.node());
            json.writeStringProperty("why", fencing.target().why());
            json.writeBooleanProperty("possible", fencing.canSucceed());
            OutcomeJson.text(json, "obstacle", fencing.obstacle());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void failures(JsonGenerator json, FoundState found) {
        json.writeArrayPropertyStart("failures");
        for (FailedOperation failure : found.failures()) {
            json.writeStartObject();
            json.writeStringProperty("resource", failure.resource());
            json.writeStringProperty("operation", failure.operation());
            json.writeStringProperty("node", failure.node());
            json.writeBooleanProperty("current", failure.isCurrent());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
