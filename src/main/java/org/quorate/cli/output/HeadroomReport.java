package org.quorate.cli.output;

import java.util.Locale;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.headroom.HeadroomText;
import org.quorate.text.Identifiers;
import tools.jackson.core.JsonGenerator;

/// Prints how many more guests fit.
record HeadroomReport(Headroom headroom) {

    void text(TextOutput out) {
        HeadroomText text = new HeadroomText(headroom);
        out.paragraph();
        out.line(Style.BOLD, String.join("", text.headline()) + ".");
        out.line(text.basis());
        text.warning().ifPresent(out::line);
        if (out.isVerbose()) {
            printTable(text, out);
        }
    }

    private void printTable(HeadroomText text, TextOutput out) {
        out.paragraph();
        TextTable table = new TextTable(text.header().stream().map(title -> title.toUpperCase(Locale.ROOT)).toArray(String[]::new));
        headroom.rows().forEach(row -> table.row(text.cells(row).toArray(String[]::new)));
        table.print(out);
    }

    void json(JsonGenerator json) {
        json.writeStartObject();
        json.writeNumberProperty("guestMemory", headroom.size().memory());
        json.writeNumberProperty("guestCpus", headroom.size().cpus());
        json.writeStringProperty("limit", headroom.rows().isEmpty() ? null : headroom.limit());
        json.writeBooleanProperty("enforced", headroom.heeded() && headroom.byUtilization());
        OutcomeJson.texts(json, "unsizedGuests", headroom.unsizedGuests());
        OutcomeJson.texts(json, "unsizedNodes", headroom.unsizedNodes());
        json.writeArrayPropertyStart("situations");
        for (Headroom.Row row : headroom.rows()) {
            json.writeStartObject();
            json.writeStringProperty("loss", row.loss().kind().id());
            json.writeNumberProperty("count", row.loss().count());
            json.writeBooleanProperty("goal", row.goal());
            OutcomeJson.texts(json, "worst", row.worst().failed());
            json.writeNumberProperty("room", row.room());
            json.writeStringProperty("accuracy", Identifiers.of(row.accuracy()));
            json.writeNumberProperty("needed", row.needed());
            json.writeNumberProperty("offered", row.offered());
            OutcomeJson.texts(json, "stopped", row.stopped());
            json.writeStringProperty("obstacle", row.obstacle().map(Identifiers::of).orElse(null));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
