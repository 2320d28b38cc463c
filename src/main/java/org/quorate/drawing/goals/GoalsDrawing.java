package org.quorate.drawing.goals;

import java.util.ArrayList;
import java.util.List;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.ClusterRows.Entry;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.text.Abbreviations;

/// Draws the Goals view from top to bottom.
public final class GoalsDrawing {

    private static final Font TITLE = Font.text(20, Font.Weight.SEMI_BOLD);
    private static final double COLUMN = 124;
    private static final double ROW = 60;
    private static final double TEXT_LINE = 20;
    private static final double GAP = 6;

    private final GoalTable table;
    private final Abbreviations names;
    private final double nameWidth;
    private final double width;
    private final List<Group> groups = new ArrayList<>();
    private double top;

    private GoalsDrawing(GoalTable table) {
        this.table = table;
        names = table.names();
        double widest = table.lines().stream().map(GoalTable.Line::heading)
                .mapToDouble(name -> Math.max(Sketch.width(name.value(), Sketch.NAME), Sketch.width(name.detail(), Sketch.TEXT)))
                .max().orElse(0);
        nameWidth = Math.clamp(Math.ceil(widest) + 3 * GAP, 180, 440);
        width = nameWidth + COLUMN * table.kinds().size();
    }

    public static DisplayList of(GoalOverview overview) {
        return new GoalsDrawing(overview.table().answered()).draw(overview);
    }

    private DisplayList draw(GoalOverview overview) {
        GoalMatrix matrix = overview.matrix();
        headline(matrix);
        paragraph(overview.causes(), Sketch.TEXT);
        headings();
        for (int line = 0; line < table.lines().size(); line++) {
            line(line);
        }
        paragraph(table.omission(), Sketch.TEXT);
        legend();
        paragraph(GoalTable.NOTE + ".", Sketch.TEXT);
        if (!matrix.scenarios().isEmpty()) {
            paragraph("Scenarios: " + overview.scenarios(), Sketch.NAME);
            matrix.scenarios().stream().filter(each -> each.verdict() != GoalVerdict.MET)
                    .forEach(each -> paragraph(each.scenario().name() + ": " + each.verdict().text(), Sketch.TEXT));
        }
        if (!matrix.assumptions().isEmpty()) {
            paragraph("Assumptions", Sketch.NAME);
            AlikeConditions.sentences(matrix.assumptions()).forEach(each -> paragraph(each, Sketch.TEXT));
        }
        return new DisplayList(View.at(1), new Rect(0, 0, width, top), groups);
    }

    private void headline(GoalMatrix matrix) {
        Sketch sketch = new Sketch();
        matrix.verdict().map(VerdictLook::of).ifPresent(look -> sketch.icon(0, top, 26, look.icon(), look.ink()));
        sketch.text(matrix.verdict().isPresent() ? 34 : 0, top + 20, matrix.headline(), TITLE, Token.INK, width);
        append(sketch, matrix.headline(), 32);
    }

    private void headings() {
        Sketch sketch = new Sketch();
        heading(sketch, 0, nameWidth, new Entry(GoalTable.CORNER, ""));
        for (int column = 0; column < table.kinds().size(); column++) {
            heading(sketch, nameWidth + column * COLUMN + 8, COLUMN - 8, table.headings().get(column));
        }
        append(sketch, "Kinds of failure", ROW - 2 * GAP);
    }

    private void heading(Sketch sketch, double x, double room, Entry text) {
        sketch.name(x, top + 22, text.value(), names, Sketch.NAME, Token.INK, x + room - GAP);
        sketch.text(x, top + 40, text.detail(), Sketch.TEXT, Token.MUTED, x + room - GAP);
    }

    private void line(int index) {
        Sketch sketch = new Sketch();
        if (index == 0 || index == table.quorumLine()) {
            sketch.add(Shape.Line.solid(0, top, width - GAP, top, Token.LINE, 1));
        }
        GoalTable.Line line = table.lines().get(index);
        heading(sketch, 0, nameWidth, line.heading());
        for (int column = 0; column < line.boxes().size(); column++) {
            Rect bounds = new Rect(nameWidth + column * COLUMN, top + GAP / 2, COLUMN - GAP, ROW - GAP);
            groups.add(box(line.boxes().get(column), bounds).group(nextId(), table.spoken(index, column), Group.Layer.ELEMENTS, bounds));
        }
        append(sketch, line.heading().value(), ROW);
    }

    private static Sketch box(GoalTable.Box box, Rect bounds) {
        Sketch sketch = new Sketch();
        double x = bounds.x() + 8;
        double right = bounds.right() - 4;
        double baseline = bounds.y() + (box.remark().isEmpty() ? 23 : 17);
        if (box.verdict().isPresent()) {
            VerdictLook look = VerdictLook.of(box.verdict().get());
            sketch.card(bounds, 6, look.ground(), Token.LINE, 1);
            sketch.icon(x - 1, baseline - 13, 16, look.icon(), look.ink());
            sketch.text(x + 19, baseline, box.text().value(), Sketch.NAME, Token.INK, right);
        } else if (box.isStopped()) {
            sketch.card(bounds, 6, Token.PANEL, Token.LINE, 1);
            sketch.icon(x - 1, baseline - 13, 16, Icon.WARNING, Token.WARNING);
            sketch.text(x + 19, baseline, box.text().value(), Sketch.NAME, Token.INK, right);
        } else {
            sketch.card(bounds, 6, Token.PANEL, Token.LINE, 1);
            sketch.text(x, baseline, box.text().value(), Sketch.TEXT, Token.MUTED, right);
        }
        sketch.text(x, baseline + 16, box.text().detail(), Sketch.TEXT, Token.MUTED, right);
        if (!box.remark().isEmpty()) {
            sketch.text(x, baseline + 31, box.remark(), Sketch.HEADING, Token.WARNING, right);
        }
        return sketch;
    }

    private void legend() {
        Sketch sketch = new Sketch();
        double x = 0;
        for (GoalVerdict verdict : GoalVerdict.values()) {
            VerdictLook look = VerdictLook.of(verdict);
            sketch.icon(x, top + 10, 16, look.icon(), look.ink());
            String text = verdict == GoalVerdict.UNKNOWN ? "unknown, or met if…" : verdict.text();
            x = sketch.text(x + 20, top + 22, text, Sketch.TEXT, Token.INK, width) + 3 * GAP;
        }
        if (table.lines().stream().flatMap(line -> line.boxes().stream()).anyMatch(GoalTable.Box::isStopped)) {
            sketch.icon(x, top + 10, 16, Icon.WARNING, Token.WARNING);
            sketch.text(x + 20, top + 22, GoalTable.STOPPED, Sketch.TEXT, Token.INK, width);
        }
        append(sketch, "Legend", 32);
    }

    private void paragraph(String text, Font font) {
        if (text.isEmpty()) {
            return;
        }
        Sketch sketch = new Sketch();
        List<String> lines = Sketch.wrapped(text, font, width);
        for (int line = 0; line < lines.size(); line++) {
            sketch.text(0, top + 14 + line * TEXT_LINE, lines.get(line), font, Token.INK, width);
        }
        append(sketch, text, lines.size() * TEXT_LINE + GAP);
    }

    private void append(Sketch sketch, String name, double height) {
        groups.add(sketch.group(nextId(), name, Group.Layer.ELEMENTS, new Rect(0, top, width, height)));
        top += height;
    }

    private String nextId() {
        return "goals-" + groups.size();
    }
}
