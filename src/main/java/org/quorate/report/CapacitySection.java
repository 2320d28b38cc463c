package org.quorate.report;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.simulate.headroom.GuestSize;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.headroom.HeadroomText;

/// Report section showing how many more guests fit.
final class CapacitySection {

    private CapacitySection() {
    }

    static List<Html> of(Review review) {
        Facts facts = review.facts().withoutStatus();
        if (!Headroom.appliesTo(facts)) {
            return List.of();
        }
        Headroom headroom = Headroom.of(review.design(), facts, GuestSize.of(facts));
        HeadroomText text = new HeadroomText(headroom);
        List<String> header = text.header();
        Table table = new Table().column(header.get(0), 29).column(header.get(1), 18).column(header.get(2), 21).column(header.get(3), 32);
        for (Headroom.Row row : headroom.rows()) {
            List<String> cells = text.cells(row);
            table.row(Table.rowHead(cells.get(0) + (row.goal() ? " (design goal)" : "")), cells.get(1), cells.get(2), cells.get(3));
        }
        return List.of(Html.of("section", Html.of("h2", "Capacity"),
                Html.of("p", String.join("", text.headline()) + ". " + text.basis() + text.warning().map(" "::concat).orElse("")),
                table.isEmpty() ? List.of() : List.of(table.html("capacity"))).styled("keep"));
    }
}
