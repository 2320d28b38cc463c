package org.quorate.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.quorate.text.Count;

/// Shares printed page 1 between its tables. The rows that do not fit are continued after the diagram.
final class FirstPage {

    /// Heights in mm, as in `report.css`. That of the page leaves a reserve, because lines are only estimated.
    private static final double PAGE = 241;
    private static final double TEXT_LINE = 4.4;
    private static final double HEADINGS = 16;
    private static final int LETTERS_IN_LINE = 112;

    /// @param note text or markup below the table
    record Section(String title, Table table, String style, Object note) {}

    private FirstPage() {
    }

    /// @param page      page 1
    /// @param continued the rows that it has no room for
    record Parts(Html page, Html continued) {}

    /// @param top the title and the verdict
    static Parts of(List<Html> top, List<Section> sections) {
        int[] shown = rowsThatFit(top, sections);
        List<Html> page = new ArrayList<>(top);
        List<Html> continued = new ArrayList<>();
        for (int i = 0; i < shown.length; i++) {
            Section section = sections.get(i);
            Table table = section.table();
            int more = table.size() - shown[i];
            page.add(Html.of("h2",
                    section.title() + (more == 0 ? "" : " (%s)".formatted(Count.of(more, "more row follows", "more rows follow")))));
            if (!table.isEmpty()) {
                page.add(table.slice(0, shown[i]).html(section.style()));
            }
            page.add(Html.of("p", section.note()).styled("small"));
            if (more > 0) {
                continued.add(Html.of("h2", section.title() + " (continued)"));
                continued.add(table.slice(shown[i], table.size()).html(section.style()));
            }
        }
        return new Parts(Html.of("section", page).styled("first"), Html.of("div", continued));
    }

    /// The tables get one row each in turn. The first row is always shown.
    private static int[] rowsThatFit(List<Html> top, List<Section> sections) {
        Html text = Html.of("div", top, sections.stream().map(section -> Html.of("p", section.note())).toList());
        double room = PAGE - TEXT_LINE * text.lines(LETTERS_IN_LINE)
                - sections.stream().mapToDouble(section -> section.table().isEmpty() ? HEADINGS / 2 : HEADINGS).sum();
        int[] shown = new int[sections.size()];
        for (int row = 0; row <= Arrays.stream(shown).max().orElse(0); row++) {
            for (int i = 0; i < shown.length; i++) {
                Table table = sections.get(i).table();
                if (shown[i] == row && row < table.size() && (row == 0 || table.height(row) <= room)) {
                    room -= table.height(row);
                    shown[i]++;
                }
            }
        }
        return shown;
    }
}
