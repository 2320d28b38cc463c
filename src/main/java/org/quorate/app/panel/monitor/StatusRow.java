package org.quorate.app.panel.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.simulate.schedule.CrmMon;

/// A line of the output, or a fold that stands for many alike ones.
///
/// @param lines one, or those that are folded
/// @param open  whether the lines of a fold follow it
record StatusRow(List<CrmMon.Line> lines, boolean open) {

    /// so many alike lines in a row are printed one by one
    private static final int MOST = 5;

    StatusRow {
        lines = List.copyOf(lines);
    }

    /// @param unfolded the first lines of the folds that are open
    static List<StatusRow> of(List<CrmMon.Line> lines, Set<CrmMon.Line> unfolded) {
        List<StatusRow> rows = new ArrayList<>();
        int at = 0;
        while (at < lines.size()) {
            CrmMon.Line first = lines.get(at);
            List<CrmMon.Line> run = lines.subList(at, lines.size()).stream()
                    .takeWhile(line -> line.depth() == first.depth() && line.alike().equals(first.alike())).toList();
            boolean folds = !first.alike().isEmpty() && run.size() > MOST;
            boolean open = unfolded.contains(first);
            if (folds) {
                rows.add(new StatusRow(run, open));
            }
            if (!folds || open) {
                run.forEach(line -> rows.add(new StatusRow(List.of(line), false)));
            }
            at += run.size();
        }
        return List.copyOf(rows);
    }

    boolean isFold() {
        return lines.size() > 1;
    }

    boolean isHeading() {
        return lines.getFirst().depth() == 0;
    }

    String text() {
        CrmMon.Line line = lines.getFirst();
        return isFold() ? lines.size() + " " + line.alike() : line.printed();
    }

    /// The names that it is about, and where these run.
    Stream<String> names() {
        return lines.stream().flatMap(line -> Stream.concat(line.about().stream(), line.on().stream()));
    }
}
