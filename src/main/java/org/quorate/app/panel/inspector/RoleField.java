package org.quorate.app.panel.inspector;

import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.MachineRole;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.FormRows;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.RoleChange;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;

/// Shows and changes the role of a host or VM. It is a menu, because an arrow key in a list would convert the machine at each step.
final class RoleField implements Editor<Machine> {

    private final DesignSession session;
    private final Selection selection;
    private final MenuButton button = new MenuButton();
    private final Label result = Labels.wrapped("", "muted");
    private final VBox row;
    private Design resultAppliesTo = Design.EMPTY;
    private Optional<ElementId> shown = Optional.empty();

    RoleField(DesignSession session, Selection selection) {
        this.session = session;
        this.selection = selection;
        button.setId("field-role");
        button.setMaxWidth(Double.MAX_VALUE);
        result.setId("role-result");
        result.managedProperty().bind(result.textProperty().isNotEmpty());
        FormRows rows = new FormRows();
        rows.add("Role", "What this host or VM is in the cluster", this);
        row = new VBox(4, rows, result);
    }

    /// The field with its label, and the result of the last choice.
    Region row() {
        return row;
    }

    @Override
    public Region node() {
        return button;
    }

    @Override
    public void show(Machine machine) {
        if (!session.isAt(resultAppliesTo) || !shown.equals(Optional.of(machine.id()))) {
            result.setText("");
        }
        shown = Optional.of(machine.id());
        MachineRole present = session.facts().nodes().role(machine.id());
        button.setText(title(machine, present));
        button.getItems().clear();
        for (MachineRole role : RoleChange.roles(machine)) {
            MenuItem item = new MenuItem(title(machine, role));
            item.setDisable(role == present);
            item.setOnAction(_ -> change(machine, role));
            button.getItems().add(item);
        }
    }

    @Override
    public void showNothing(String hint) {
        button.setText(hint);
        button.getItems().clear();
    }

    private void change(Machine machine, MachineRole role) {
        Verdict verdict = RoleChange.of(session.design(), session.facts(), machine, role);
        if (verdict instanceof Verdict.Offers offers) {
            session.commit(offers.best().edit());
            selection.set(machine.id());
        }
        resultAppliesTo = session.design();
        result.setText(verdict.sentence() + ".");
        button.requestFocus();
    }

    /// The role's name in the palette.
    private static String title(Machine machine, MachineRole role) {
        PaletteItem item = switch (role) {
            case MEMBER -> PaletteItem.CLUSTER_NODE;
            case REMOTE -> PaletteItem.REMOTE_NODE;
            case GUEST -> PaletteItem.GUEST_NODE;
            case OPAQUE -> PaletteItem.MANAGED_VM;
            case OUTSIDE -> machine instanceof Host ? PaletteItem.HOST : PaletteItem.VIRTUAL_MACHINE;
        };
        return item.title();
    }
}
