package org.quorate.app.view;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Menus;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Popups;
import org.quorate.model.edit.Edit;

/// The context menu of a diagram. It begins with the edit that the view offers for the selection, if any.
public final class DiagramMenu {

    private final Node view;
    private final DesignSession session;
    private final List<List<Command>> sections;
    private final Supplier<Optional<Edit>> offered;
    private final Actions actions;
    private final MenuItem first = new MenuItem();
    private @Nullable ContextMenu menu;

    public DiagramMenu(Node view, DesignSession session, Actions actions, List<List<Command>> sections, Supplier<Optional<Edit>> offered) {
        this.sections = sections;
        this.offered = offered;
        this.view = view;
        this.session = session;
        this.actions = actions;
    }

    void show(double screenX, double screenY) {
        if (menu == null) {
            menu = new Menus(actions).context(sections);
            menu.setId(view.getId() + "-menu");
            menu.getItems().addFirst(first);
            first.setMnemonicParsing(false);
            Popups.closeAtClickOn(view, menu);
        }
        actions.refresh();
        Optional<Edit> edit = offered.get();
        first.setVisible(edit.isPresent());
        first.setText(edit.map(Edit::label).orElse(""));
        first.setOnAction(_ -> edit.ifPresent(session::commit));
        menu.show(view, screenX, screenY);
    }
}
