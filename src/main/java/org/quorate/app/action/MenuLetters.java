package org.quorate.app.action;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Lets an underlined letter choose its entry in an open menu without Alt, which JavaFX requires on Linux.
final class MenuLetters {

    private MenuLetters() {
    }

    /// Applies to whichever popup shows the item.
    static void enableAround(MenuItem item) {
        item.parentPopupProperty().subscribe(popup -> {
            if (popup != null && popup.getProperties().putIfAbsent(MenuLetters.class, true) == null) {
                popup.addEventFilter(KeyEvent.ANY, event -> handle(popup, event));
            }
        });
    }

    /// Acts on the typed character, because it would otherwise reach the window after the menu has closed.
    private static void handle(ContextMenu popup, KeyEvent event) {
        if (event.isAltDown() || event.isControlDown() || event.isMetaDown()) {
            return;
        }
        if (event.getEventType() == KeyEvent.KEY_PRESSED && (event.getCode().isLetterKey() || event.getCode().isDigitKey())) {
            event.consume();
        } else if (event.getEventType() == KeyEvent.KEY_TYPED && event.getCharacter().matches("\\p{Alnum}")) {
            event.consume();
            innermost(popup.getItems()).stream().filter(item -> !item.isDisable() && hasLetter(item, event.getCharacter())).findFirst()
                    .ifPresent(MenuLetters::choose);
        }
    }

    /// An outer menu receives the keys of its open submenu.
    private static List<MenuItem> innermost(List<MenuItem> items) {
        for (MenuItem item : items) {
            if (item instanceof Menu submenu && submenu.isShowing()) {
                return innermost(submenu.getItems());
            }
        }
        return items;
    }

    private static boolean hasLetter(MenuItem item, String letter) {
        String text = item.isMnemonicParsing() && item.getText() != null ? item.getText().replace("__", "") : "";
        int mark = text.indexOf('_');
        return mark >= 0 && text.regionMatches(true, mark + 1, letter, 0, 1);
    }

    /// Presses Enter on the row, because only the skin can place a submenu.
    private static void choose(MenuItem item) {
        Node row = item.getStyleableNode();
        if (row != null) {
            row.requestFocus();
            row.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
        }
    }
}
