package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.MachineRole;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.impact.ImpactDialog;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.FormRows;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.RoleChange;
import org.quorate.compose.impact.Impact;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;

/// Shows and changes the role of a host or VM. It is a menu, because an arrow key in a list would convert the machine at each step.
final class RoleField implements Editor<Machine> {

    private final DesignSession session;
    private final Selection selection;
    private final ImpactDialog questions;
    private final MenuButton button = new MenuButton();
    private final Label result = Labels.wrapped("", "muted");
    private final VBox row;
    private Design resultAppliesTo = Design.EMPTY;
    private Optional<ElementId> shown = Optional.empty();

    RoleField(DesignSession session, Selection selection, Dialogs dialogs) {
        questions = new ImpactDialog(session, dialogs);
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
        String outcome = verdict instanceof Verdict.Offers offers ? commit(machine, offers.best()) : verdict.sentence() + ".";
        resultAppliesTo = session.design();
        result.setText(outcome);
        button.requestFocus();
    }

    /// Returns what has happened.
    private String commit(Machine machine, Offer offer) {
        Optional<Impact> impact = questions.ask(offer.edit(), List.of(machine.id()));
        if (impact.isEmpty() || !session.commit(impact.get().edit())) {
            return machine.name() + " keeps its role.";
        }
        selection.set(machine.id());
        List<String> sentences = new ArrayList<>(List.of(offer.effect()));
        sentences.addAll(impact.get().effects(session.design(), session.facts()));
        return ImpactDialog.text(sentences);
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
