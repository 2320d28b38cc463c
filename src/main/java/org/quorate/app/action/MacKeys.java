package org.quorate.app.action;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;

/// Replaces the default shortcuts that macOS reserves, that type a character there, or whose key a Mac lacks.
final class MacKeys {

    private MacKeys() {
    }

    static List<KeyCombination> of(Command command, List<KeyCombination> usual) {
        return switch (command) {
            case REDO -> usual.reversed();
            // The system menu gets the first key, and must not take Backspace from a field.
            case DELETE -> keys("Shortcut+Backspace", "Backspace", "Delete");
            case SELECT_NONE -> keys("Ctrl+Shortcut+A");
            case MINIMAP -> keys("Ctrl+Shortcut+M");
            case FULL_SCREEN -> keys("Ctrl+Shortcut+F");
            case PRESENT -> keys("Ctrl+Shortcut+P");
            case EXPORT -> keys("Shortcut+Shift+E", "Ctrl+Shift+5");
            case LOCK -> keys("Ctrl+Shortcut+L");
            case QUICK_ADD -> keys("Shortcut+K");
            case OVERLAY_NONE, OVERLAY_POWER, OVERLAY_NETWORK, OVERLAY_FENCING, OVERLAY_QUORUM, OVERLAY_PLACEMENT, OVERLAY_SERVICES,
                    OVERLAY_FINDINGS -> withModifiers("Ctrl+Shortcut+", usual);
            case PANEL_PALETTE, PANEL_OUTLINE, PANEL_INSPECTOR, PANEL_PROBLEMS, PANEL_FENCING, PANEL_QUORUM,
                    PANEL_HISTORY -> withModifiers("Ctrl+Shift+", usual);
            case CENTRE_ACROSS, CENTRE_DOWN, DISTRIBUTE_ACROSS, DISTRIBUTE_DOWN -> withModifiers("Shift+Alt+Shortcut+", usual);
            default -> usual;
        };
    }

    private static List<KeyCombination> withModifiers(String modifiers, List<KeyCombination> usual) {
        return keys(modifiers + ((KeyCodeCombination) usual.getFirst()).getCode().getName());
    }

    private static List<KeyCombination> keys(String... names) {
        return Stream.of(names).map(KeyCombination::valueOf).toList();
    }
}
