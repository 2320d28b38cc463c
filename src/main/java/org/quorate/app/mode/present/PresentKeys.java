package org.quorate.app.mode.present;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.mode.Playback;
import org.quorate.app.widget.control.FreeKeys;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;

/// The keys of a presentation, among them those of a presenter's remote control. Typing a name selects that object.
final class PresentKeys {

    private final Presentation presentation;
    private final DesignSession session;
    private final Selection selection;
    private String typed = "";

    PresentKeys(Presentation presentation, DesignSession session, Selection selection) {
        this.presentation = presentation;
        this.session = session;
        this.selection = selection;
    }

    void pressed(KeyEvent event) {
        if (FreeKeys.has(event) && use(event)) {
            typed = "";
            event.consume();
        }
    }

    private boolean use(KeyEvent event) {
        if (event.getTarget() instanceof Button button && (event.getCode() == KeyCode.SPACE || event.getCode() == KeyCode.ENTER)) {
            button.fire();
            return true;
        }
        switch (event.getCode()) {
            case RIGHT, PAGE_DOWN, SPACE -> step(1);
            case LEFT, PAGE_UP -> step(-1);
            case DOWN -> walk(1);
            case UP -> walk(-1);
            case HOME -> presentation.steer(Playback::start);
            case END -> presentation.steer(Playback::end);
            case F5 -> presentation.steer(Playback::playOrPause);
            case ESCAPE -> presentation.leave();
            case ENTER -> {
                return presentation.failSelection();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Without steps, the remote control goes from object to object.
    private void step(int by) {
        if (presentation.playback().filter(Playback::hasSteps).isPresent()) {
            presentation.steer(playback -> playback.step(by));
        } else {
            walk(by);
        }
    }

    /// After the last object nothing is selected, and the whole diagram is shown again.
    private void walk(int by) {
        List<ElementId> stops = presentation.stops();
        int present = selection.primary().map(stops::indexOf).orElse(-1);
        int next = Math.floorMod(present + 1 + by, stops.size() + 1) - 1;
        selection.set(next < 0 ? List.of() : List.of(stops.get(next)));
    }

    /// A letter that continues no name begins a new one.
    void typed(KeyEvent event) {
        String letter = event.getCharacter().toLowerCase(Locale.ROOT);
        boolean isLetter = !letter.isBlank() && !Character.isISOControl(letter.charAt(0));
        if (isLetter && !event.isShortcutDown() && !event.isAltDown() && presentation.canFail()) {
            typed = find(typed + letter).isPresent() ? typed + letter : letter;
            find(typed).ifPresent(found -> selection.set(found.id()));
        }
    }

    /// Prefers the whole name, then a machine.
    private Optional<Element> find(String start) {
        return session.design().topology().elements().stream().filter(element -> element.name().toLowerCase(Locale.ROOT).startsWith(start))
                .min(Comparator.comparing((Element element) -> element.name().length() > start.length())
                        .thenComparing(element -> !(element instanceof Machine)));
    }
}
