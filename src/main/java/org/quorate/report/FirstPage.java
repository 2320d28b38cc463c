package org.quorate.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.text.Count;

/// Shares printed page 1 between its texts and its tables. The rows that do not fit are continued after the diagrams.
final class FirstPage {

    static final String NONE = "None.";

    /// Heights in mm, as in `report.css`. That of the page leaves a reserve, because lines are only estimated.
    private static final double PAGE = 254;
    private static final double TEXT_LINE = 4.3;
    private static final double NOTE_LINE = 3.9;
    private static final double HEADING_LINE = 6;
    private static final double BLOCK_MARGIN = 4;
    private static final double PARAGRAPH_MARGIN = 1.2;
    private static final double ITEM_MARGIN = 0.5;
    private static final int LETTERS_IN_HEADING = 70;
    private static final double TABLE_HEADINGS = 17;
    private static final int LETTERS_IN_LINE = 106;
    private static final int LETTERS_IN_NOTE = 126;

    /// @param note text or markup below the table
    /// @param together a table with at most so many rows is not divided
    record Section(String title, Table table, String style, Object note, int together) {

        Section(String title, Table table, String style, Object note) {
            this(title, table, style, note, 1);
        }

        /// Whether it only says that it has no rows.
        private boolean isNone() {
            return table.isEmpty() && note.equals(NONE);
        }

        private int leastRows() {
            return table.size() <= together ? table.size() : 1;
        }

        private Html noteHtml() {
            return Html.of("p", note).styled("small");
        }

        /// Without its rows.
        private double height() {
            return (table.isEmpty() ? TABLE_HEADINGS / 2 : TABLE_HEADINGS) + NOTE_LINE * noteHtml().lines(LETTERS_IN_NOTE);
        }

        private List<Html> rows(String suffix, int from, int to) {
            Html heading = Html.of("h2", title + suffix);
            return table.isEmpty() ? List.of(heading) : List.of(Scope.ALL_NODES_UP.mark(heading), table.slice(from, to).html(style));
        }
    }

    private FirstPage() {
    }

    /// @param page      page 1
    /// @param continued the rows that it has no room for
    record Parts(Html page, Html continued) {}

    /// @param top the blocks of text that page 1 always has
    /// @param isShort whether it has nothing else
    static Parts of(List<List<Html>> top, List<Section> sections, boolean isShort) {
        double text = top.stream().filter(block -> !block.isEmpty()).mapToDouble(block -> height(Html.of("div", block))).sum();
        int[] shown = rowsThatFit(isShort ? 0 : PAGE - text, sections);
        List<Object> page = new ArrayList<>(top);
        List<Object> continued = new ArrayList<>();
        for (int i = 0; i < shown.length; i++) {
            Section section = sections.get(i);
            int size = section.table().size();
            if (shown[i] < 0) {
                continued.addAll(section.isNone() ? List.of() : List.of(section.rows("", 0, size), section.noteHtml()));
                continue;
            }
            int more = size - shown[i];
            page.add(section.rows(more == 0 ? "" : " (%s)".formatted(Count.of(more, "more row follows", "more rows follow")), 0, shown[i]));
            page.add(section.noteHtml());
            if (more > 0) {
                continued.add(section.rows(" (continued)", shown[i], size));
            }
        }
        return new Parts(Html.of("section", page).styled("first"), Html.of("div", continued));
    }

    /// A heading has larger letters, and each paragraph has a margin.
    private static double height(Html block) {
        double headings = block.all("h2").stream()
                .mapToDouble(heading -> HEADING_LINE * heading.lines(LETTERS_IN_HEADING) - TEXT_LINE * heading.lines(LETTERS_IN_LINE))
                .sum();
        return BLOCK_MARGIN + headings + TEXT_LINE * block.lines(LETTERS_IN_LINE) + PARAGRAPH_MARGIN * block.all("p").size()
                + ITEM_MARGIN * block.all("li").size();
    }

    /// The tables get one row each in turn.
    ///
    /// @return the number of rows of each; -1 if there is no room for its heading and its first rows
    private static int[] rowsThatFit(double height, List<Section> sections) {
        double room = height;
        int[] shown = new int[sections.size()];
        for (int i = 0; i < shown.length; i++) {
            Section section = sections.get(i);
            double least = section.height() + IntStream.range(0, section.leastRows()).mapToDouble(section.table()::height).sum();
            shown[i] = least > room ? -1 : section.leastRows();
            room -= shown[i] < 0 ? 0 : least;
        }
        for (int row = 1; row <= Arrays.stream(shown).max().orElse(0); row++) {
            for (int i = 0; i < shown.length; i++) {
                Table table = sections.get(i).table();
                if (shown[i] == row && row < table.size() && table.height(row) <= room) {
                    room -= table.height(row);
                    shown[i]++;
                }
            }
        }
        return shown;
    }
}
