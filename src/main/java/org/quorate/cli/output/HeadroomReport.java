package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Locale;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.headroom.HeadroomText;
import org.quorate.text.Identifiers;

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

    void json(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeNumberField("guestMemory", headroom.size().memory());
        json.writeNumberField("guestCpus", headroom.size().cpus());
        json.writeStringField("limit", headroom.rows().isEmpty() ? null : headroom.limit());
        json.writeBooleanField("enforced", headroom.heeded() && headroom.byUtilization());
        OutcomeJson.texts(json, "unsizedGuests", headroom.unsizedGuests());
        OutcomeJson.texts(json, "unsizedNodes", headroom.unsizedNodes());
        json.writeArrayFieldStart("situations");
        for (Headroom.Row row : headroom.rows()) {
            json.writeStartObject();
            json.writeStringField("loss", row.loss().kind().id());
            json.writeNumberField("count", row.loss().count());
            json.writeBooleanField("goal", row.goal());
            OutcomeJson.texts(json, "worst", row.worst().failed());
            json.writeNumberField("room", row.room());
            json.writeStringField("accuracy", Identifiers.of(row.accuracy()));
            json.writeNumberField("needed", row.needed());
            json.writeNumberField("offered", row.offered());
            OutcomeJson.texts(json, "stopped", row.stopped());
            json.writeStringField("obstacle", row.obstacle().map(Identifiers::of).orElse(null));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
