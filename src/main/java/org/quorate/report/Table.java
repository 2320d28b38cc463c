package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.text.Names;

/// A table with column heads that repeat on each page.
final class Table {

    /// so many stay on one page
    private static final int FEW_ROWS = 3;
    /// The measures of a table on page 1, in letters and mm.
    private static final int LETTERS_IN_LINE = 124;
    private static final double LINE = 3.5;
    private static final double PADDING = 1.7;

    private final List<Integer> widths = new ArrayList<>();
    private final List<Html> heads = new ArrayList<>();
    private final List<Html.Element> rows = new ArrayList<>();
    private final TreeSet<Integer> groups = new TreeSet<>();
    private final List<List<Object>> contents = new ArrayList<>();

    /// A cell without an answer.
    ///
    /// @param fact names what the design lacks, in the line that replaces a column of such cells; empty: the cell has nothing to add
    record Unanswered(Object cell, String fact) {}

    /// @param facts what the omitted columns lack
    record Answered(Table table, List<String> facts) {

        /// Returns a sentence in place of the omitted columns; empty if there are none.
        ///
        /// @param pattern has `%s` for the facts
        Optional<String> line(String pattern) {
            return facts.isEmpty() ? Optional.empty() : Optional.of(pattern.formatted(Names.listed(facts)));
        }
    }

    /// @param width in per cent
    Table column(Object head, int width) {
        widths.add(width);
        heads.add(Html.of("th", head).with("scope", "col"));
        return this;
    }

    /// A column of numbers.
    Table numbers(String head, int width) {
        widths.add(width);
        heads.add(Html.of("th", head).with("scope", "col").styled("n"));
        return this;
    }

    /// @param cells each a `td` or `th`, or what is to be in one
    Table row(Object... cells) {
        rows.add(Html.of("tr", IntStream.range(0, cells.length).mapToObj(i -> cell(cells[i])).toList()));
        contents.add(List.of(cells));
        return this;
    }

    /// Omits the columns in which no row has an answer. The table must have no groups and no joined cells.
    Answered answered() {
        List<Integer> kept = new ArrayList<>();
        Set<String> facts = new LinkedHashSet<>();
        for (int i = 0; i < heads.size(); i++) {
            int column = i;
            List<Unanswered> open = contents.stream().map(row -> row.get(column)).filter(Unanswered.class::isInstance)
                    .map(Unanswered.class::cast).toList();
            if (open.isEmpty() || open.size() < contents.size()) {
                kept.add(column);
            } else {
                open.stream().map(Unanswered::fact).filter(fact -> !fact.isEmpty()).findFirst().ifPresent(facts::add);
            }
        }
        int total = kept.stream().mapToInt(widths::get).sum();
        Table table = new Table();
        for (int column : kept) {
            table.widths.add(widths.get(column) * 100 / total);
            table.heads.add(heads.get(column));
        }
        contents.forEach(row -> table.row(kept.stream().map(row::get).toArray()));
        return new Answered(table, List.copyOf(facts));
    }

    int columns() {
        return heads.size();
    }

    private static Html cell(Object content) {
        if (content instanceof Unanswered open) {
            return cell(open.cell());
        }
        boolean isCell = content instanceof Html.Element element && (element.name().equals("td") || element.name().equals("th"));
        return isCell ? (Html) content : Html.of("td", content);
    }

    /// A line over the rows below it.
    Table group(String title) {
        groups.add(rows.size());
        rows.add(Html.of("tr", Html.of("th", title).with("colspan", Integer.toString(heads.size())).with("scope", "rowgroup"))
                .styled("group"));
        return this;
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    int size() {
        return rows.size();
    }

    /// Estimates the height of a row on page 1, in mm.
    double height(int row) {
        List<Html> cells = rows.get(row).children();
        return PADDING + LINE
                * IntStream.range(0, cells.size()).map(i -> cells.get(i).lines(widths.get(i) * LETTERS_IN_LINE / 100)).max().orElse(1);
    }

    /// Returns some rows of a table without groups.
    Table slice(int from, int to) {
        Table slice = new Table();
        slice.widths.addAll(widths);
        slice.heads.addAll(heads);
        slice.rows.addAll(rows.subList(from, to));
        return slice;
    }

    Html.Element html(String classes) {
        List<Html.Element> columns = widths.stream().map(width -> Html.of("col").with("style", "width:" + width + "%")).toList();
        return Html.of("table", Html.of("colgroup", columns), Html.of("thead", Html.of("tr", heads)), bodies())
                .styled(rows.size() <= FEW_ROWS ? classes + " keep" : classes);
    }

    /// A line over rows stays on the page of the first of them.
    private List<Html> bodies() {
        List<Html> bodies = new ArrayList<>();
        int from = 0;
        while (from < rows.size()) {
            boolean isHead = groups.contains(from);
            int to = isHead ? Math.min(from + 2, rows.size()) : Objects.requireNonNullElse(groups.higher(from), rows.size());
            Html.Element body = Html.of("tbody", rows.subList(from, to));
            bodies.add(isHead ? body.styled("keep") : body);
            from = to;
        }
        return bodies;
    }

    static Html.Element number(String text) {
        return Html.of("td", text).styled("n");
    }

    static Html.Element rowHead(Object... content) {
        return Html.of("th", content).with("scope", "row");
    }

    static Unanswered unknown(String fact) {
        return new Unanswered(Html.of("td", "unknown").styled("none"), fact);
    }

    /// To be filled in by hand.
    static Html.Element blank() {
        return Html.of("td").styled("fill");
    }

    static Html.Element box() {
        return Html.of("span").styled("box");
    }
}
