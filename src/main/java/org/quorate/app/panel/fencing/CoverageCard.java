package org.quorate.app.panel.fencing;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Mark;
import org.quorate.compose.fencing.Coverage;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.model.Design;

/// Opens a card beside a result of the fencing matrix. It names the level that fences the node in each [Coverage.Failure].
public final class CoverageCard {

    private static final double WIDTH = 400;

    private final DesignSession session;
    private final Newest simulating;

    public CoverageCard(DesignSession session, Tasks tasks) {
        this.session = session;
        simulating = new Newest(tasks);
    }

    void show(Region result, Node node) {
        Design design = session.design();
        Facts facts = session.facts();
        simulating.run(() -> Coverage.of(FencingSetup.of(design, facts).result(), facts.withoutStatus(), List.of(node)), coverage -> {
            // An edit replaces the cells of the matrix.
            if (result.getScene() != null) {
                Cards.show(result, content(node, coverage));
            }
        });
    }

    private static VBox content(Node node, Coverage coverage) {
        VBox content = new VBox(Labels.of("Fencing of " + node.name(), "strong"));
        content.setId("coverage-card");
        content.getStyleClass().add("explanation");
        content.setPrefWidth(WIDTH);
        for (Coverage.Failure failure : Coverage.Failure.values()) {
            Coverage.Cell cell = coverage.cell(node, failure).orElseThrow();
            if (cell.status() == Coverage.Status.NOT_APPLICABLE) {
                continue;
            }
            Label line = Labels.wrapped("If %s: %s".formatted(failure.clause(node), answer(cell)));
            line.setGraphic(Mark.of(cell.kind()).icon());
            content.getChildren().add(line);
            if (Mark.of(cell.kind()) != Mark.DONE && !cell.reasons().isEmpty()) {
                content.getChildren().add(Labels.wrapped(cell.reasons().getLast(), "explanation-reason"));
            }
        }
        return content;
    }

    private static String answer(Coverage.Cell cell) {
        return switch (cell.status()) {
            case FENCED, LEVEL_SKIPPED -> cell.level().map(index -> "level " + index).orElse("fenced");
            case NOT_FENCED -> "not fenced";
            case UNKNOWN, NOT_APPLICABLE -> "unknown";
        };
    }
}
