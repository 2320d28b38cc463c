package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.simulate.sizing.FailoverLoad;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.sizing.SizingText;
import org.quorate.simulate.whatif.WhatIf;

/// Lists the sizing figures and, for a cluster with remote or guest nodes, the load of each member.
final class SizingSection {

    private SizingSection() {
    }

    static List<Html> of(Review review) {
        Facts facts = review.facts();
        Sizing sizing = Sizing.of(facts);
        SizingText text = new SizingText(sizing, FailoverLoad.of(facts, WhatIf.of(facts)));
        List<Html> parts = new ArrayList<>(List.of(Html.of("h2", "Sizing"), Html.of("p", String.join(" ", text.sentences()))));
        sizing.load().map(Sizing.Load::connections).filter(connections -> !connections.all().isEmpty()).ifPresent(connections -> {
            Table table = new Table().column(SizingText.COLUMNS.getFirst(), 24);
            SizingText.COLUMNS.stream().skip(1).forEach(title -> table.numbers(title, 19));
            connections.members().forEach(member -> table
                    .row(Stream.concat(Stream.of(Table.rowHead(member)), text.row(member, true).stream().skip(1).map(Table::number))
                            .toArray()));
            parts.add(table.html("sizing"));
        });
        return parts;
    }
}
