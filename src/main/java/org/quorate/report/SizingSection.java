package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.simulate.sizing.FailoverLoad;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.sizing.SizingText;
import org.quorate.text.Ranges;

/// Lists the sizing figures and, for a cluster with remote or guest nodes, the load of each member.
final class SizingSection {

    private SizingSection() {
    }

    static List<Html> of(Review review) {
        Facts facts = review.facts();
        Sizing sizing = Sizing.of(facts);
        SizingText text = new SizingText(sizing, FailoverLoad.of(facts, review.whatIf()));
        List<Html> parts = new ArrayList<>(List.of(Html.of("h2", "Sizing"), Html.of("p", String.join(" ", text.sentences()))));
        sizing.load().map(Sizing.Load::connections).filter(connections -> !connections.all().isEmpty()).ifPresent(connections -> {
            Table table = new Table().column(SizingText.COLUMNS.getFirst(), 24);
            SizingText.COLUMNS.stream().skip(1).forEach(title -> table.numbers(title, 19));
            Map<List<String>, List<String>> alike = connections.members().stream().collect(
                    Collectors.groupingBy(member -> text.row(member, true).stream().skip(1).toList(), LinkedHashMap::new,
                            Collectors.toList()));
            alike.forEach((figures, members) -> table
                    .row(cells(members, figures, review.quorum().isAssumed())));
            parts.add(table.answered().table().html("sizing"));
        });
        return parts;
    }

    /// @param figures the votes first; the Quorum section has the assumed ones
    private static Object[] cells(List<String> members, List<String> figures, boolean lacksVotes) {
        List<Object> cells = new ArrayList<>(List.of(Table.rowHead(Ranges.of(members))));
        figures.stream().map(Table::number).forEach(cells::add);
        if (lacksVotes) {
            cells.set(1, new Table.Unanswered(cells.get(1), ""));
        }
        return cells.toArray();
    }
}
