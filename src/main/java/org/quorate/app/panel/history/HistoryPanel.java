package org.quorate.app.panel.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.Notices;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.control.WhenVisible;

/// Names the steps that led to the design, the latest first, above them those that were taken back. A double click or Enter goes to
/// what the design was after a step.
public final class HistoryPanel implements Panel {

    private final DesignSession session;
    private final Notices notices;
    private static final String JUMPED = "jumped";
    private static final PseudoClass UNDONE = PseudoClass.getPseudoClass("undone");
    private static final PseudoClass PRESENT = PseudoClass.getPseudoClass("present");
    private static final String BEGINNING = "Initial state";

    private final ListView<String> steps = new ListView<>();

    public HistoryPanel(DesignSession session, Notices notices) {
        this.session = session;
        this.notices = notices;
        steps.setId("history");
        steps.setCellFactory(_ -> cell());
        steps.setPlaceholder(new Label("Your edits appear here."));
        steps.setOnMouseClicked(event -> {
            if (event.getClickCount() == 2) {
                go();
            }
        });
        steps.setOnKeyPressed(event -> {
            if (event.getCode() == javafx.scene.input.KeyCode.ENTER) {
                go();
            }
        });
        Runnable show = WhenVisible.by(steps, this::show);
        session.listen((before, after) -> {
            notices.close(JUMPED);
            show.run();
        });
        show.run();
    }

    @Override
    public String id() {
        return "history";
    }

    @Override
    public String title() {
        return "Undo history";
    }

    @Override
    public String icon() {
        return "mdi2h-history";
    }

    @Override
    public Region content() {
        return steps;
    }

    private void show() {
        List<String> shown = new ArrayList<>(session.undoneSteps().reversed());
        shown.addAll(session.steps().reversed());
        if (!shown.isEmpty()) {
            shown.add(BEGINNING);
        }
        steps.getItems().setAll(shown);
    }

    private void go() {
        if (steps.getSelectionModel().isEmpty()) {
            return;
        }
        int back = steps.getSelectionModel().getSelectedIndex() - session.undoneSteps().size();
        travel(back);
        if (back > 1) {
            notices.offer(JUMPED, back + " edits were undone. You can redo them until you make a new edit.", Map.of("Redo", () -> travel(-back)));
        } else if (back < -1) {
            notices.offer(JUMPED, -back + " edits were redone.", Map.of("Undo", () -> travel(-back)));
        }
    }

    private void travel(int back) {
        for (int i = 0; i < back; i++) {
            session.undo();
        }
        for (int i = back; i < 0; i++) {
            session.redo();
        }
    }

    private ListCell<String> cell() {
        return new ListCell<>() {
            @Override
            protected void updateItem(@Nullable String step, boolean empty) {
                super.updateItem(step, empty);
                setText(empty ? null : step);
                int present = session.undoneSteps().size();
                pseudoClassStateChanged(UNDONE, !empty && getIndex() < present);
                pseudoClassStateChanged(PRESENT, !empty && getIndex() == present);
            }
        };
    }
}
