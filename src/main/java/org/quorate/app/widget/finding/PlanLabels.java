package org.quorate.app.widget.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanOutline;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Severity;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// Shows the advisor's plan as text, in the same way in every view.
public final class PlanLabels {

    private PlanLabels() {
    }

    /// The view around it describes the weakness, unless there are several.
    public static List<Node> of(Plan plan) {
        return Stream.concat(answer(plan).stream(), details(plan).stream()).toList();
    }

    /// Returns what to buy, the interruption and the risks. A single step adds its changes, unless it is a safe purchase.
    public static List<Node> answer(Plan plan) {
        return of(answerLines(plan));
    }

    private static List<Line> answerLines(Plan plan) {
        PlanOutline outline = PlanOutline.of(plan, false);
        List<Line> lines = new ArrayList<>(outline.opening());
        if (outline.sections().size() > 1) {
            lines.add(new Line(Role.DETAIL, "The plan has %d steps.".formatted(outline.sections().size())));
        } else if (plan.isUnsafe() || Role.PURCHASE.among(lines).isEmpty()) {
            outline.sections().stream().flatMap(section -> section.lines().stream()).filter(line -> line.role() == Role.CHANGE || line
                    .role() == Role.WARNING)
                    .forEach(lines::add);
        }
        return lines;
    }

    /// Returns what [#answer] leaves out, and a link that replaces it with every cable and command.
    public static List<Node> details(Plan plan) {
        VBox text = new VBox(6);
        text.getChildren().addAll(steps(plan, false));
        if (plan.steps().stream().anyMatch(step -> !step.lines().equals(step.overview()))) {
            Hyperlink link = new Hyperlink("Show every cable and command");
            link.setId("plan-in-full");
            link.setOnAction(_ -> text.getChildren().setAll(steps(plan, true)));
            text.getChildren().add(link);
        }
        return List.of(text);
    }

    private static List<Node> steps(Plan plan, boolean isFull) {
        PlanOutline outline = PlanOutline.of(plan, isFull);
        List<Line> inAnswer = answerLines(plan);
        boolean isNumbered = outline.sections().size() > 1;
        List<Node> labels = new ArrayList<>();
        for (PlanOutline.Section section : outline.sections()) {
            if (isNumbered) {
                labels.add(Labels.wrapped(section.number() + ". " + section.step().description()));
            }
            labels.addAll(of(section.lines().stream().filter(line -> !inAnswer.contains(line)).toList()));
        }
        labels.addAll(of(outline.closing()));
        return labels;
    }

    /// Shows the manual work as a list, and the assumed values as a table.
    public static List<Node> of(List<Line> lines) {
        List<Node> nodes = new ArrayList<>();
        lines.stream().filter(line -> line.role().isSentence()).forEach(line -> nodes.add(label(line)));
        for (List<Line> work : Groups.of(Role.WORK.among(lines), Line::label)) {
            nodes.add(Labels.wrapped(work.getFirst().label(), "strong"));
            nodes.add(table(work, _ -> "•"));
        }
        List<Line> assumed = Role.ASSUMED.among(lines);
        if (!assumed.isEmpty()) {
            nodes.add(Labels.wrapped("Assumed values", "strong"));
            nodes.add(table(assumed, Line::label));
        }
        return nodes;
    }

    /// Returns a title for folded lines, such as `Result, risks and manual work`.
    public static String contents(List<Line> lines) {
        List<String> topics = lines.stream().map(line -> switch (line.role()) {
            case QUESTION -> "conditions";
            case RISK -> "risks";
            case EQUIPMENT -> "required equipment";
            case WORK -> "manual work";
            case ASSUMED -> "assumed values";
            default -> "result";
        }).distinct().toList();
        return Sentence.capitalised(Names.listed(topics));
    }

    private static GridPane table(List<Line> rows, Function<Line, String> heading) {
        GridPane table = new GridPane(8, 4);
        for (Line row : rows) {
            Label name = Labels.of(heading.apply(row), "muted");
            name.setMinWidth(Region.USE_PREF_SIZE);
            GridPane.setValignment(name, VPos.TOP);
            table.addRow(table.getRowCount(), name, Labels.wrapped(row.value()));
        }
        return table;
    }

    private static Label label(Line line) {
        Label label = switch (line.role()) {
            case CHANGE, PURCHASE -> Labels.wrapped(line.text(), "strong");
            case RESULT, DETAIL -> Labels.wrapped(line.text(), "muted");
            default -> Labels.wrapped(line.text());
        };
        if (line.role() == Role.WARNING) {
            label.setGraphic(Severities.icon(Severity.ERROR, 15));
        }
        return label;
    }
}
