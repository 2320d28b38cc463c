package org.quorate.app.panel.problems;

import java.util.List;
import java.util.Set;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import org.quorate.finding.Finding;

/// A finding to be read whole: why, its remedies, and accepting it.
final class OpenedFinding extends StackPane {

    /// keys by which the list would walk on while one types
    private static final Set<KeyCode> WALKING = Set.of(KeyCode.UP, KeyCode.DOWN, KeyCode.LEFT, KeyCode.RIGHT, KeyCode.HOME, KeyCode.END,
            KeyCode.PAGE_UP, KeyCode.PAGE_DOWN, KeyCode.SPACE, KeyCode.ENTER);

    private final Finding finding;
    private final RemedyPart remedy;
    private final AcceptPart accept;

    /// @param leave gives the keyboard back to the list
    OpenedFinding(Finding finding, ReasonPart reason, RemedyPart remedy, AcceptPart accept, Runnable leave) {
        this.finding = finding;
        this.remedy = remedy;
        this.accept = accept;
        getStyleClass().add("opened-finding");
        getChildren().add(new Parts(List.of(reason, remedy, accept), 0.34, 0.36, 0.3));
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                leave.run();
                event.consume();
            } else if (WALKING.contains(event.getCode()) && !event.isAltDown() && !event.isShortcutDown()) {
                event.consume();
            }
        });
    }

    Finding finding() {
        return finding;
    }

    boolean isOf(Finding other) {
        return finding.id().equals(other.id());
    }

    RemedyPart remedy() {
        return remedy;
    }

    /// What was typed there stays when the finding is shown anew.
    AcceptPart accept() {
        return accept;
    }
}
