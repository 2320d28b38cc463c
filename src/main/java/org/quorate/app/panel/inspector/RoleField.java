package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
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
import org.quorate.model.Machine;
import org.quorate.text.Names;

/// Shows and changes the role of hosts and VMs. It is a menu, because an arrow key in a list would convert the machine at each step.
final class RoleField implements Editor<List<Machine>> {

    private final DesignSession session;
    private final Selection selection;
    private final ImpactDialog questions;
    private final MenuButton button = new MenuButton();
    private final Label result = Labels.wrapped("", "muted");
    private final VBox row;
    private Design resultAppliesTo = Design.EMPTY;
    private List<ElementId> shown = List.of();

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
    public void show(List<Machine> machines) {
        List<ElementId> ids = machines.stream().map(Machine::id).toList();
        if (!session.isAt(resultAppliesTo) || !shown.equals(ids)) {
            result.setText("");
        }
        shown = ids;
        List<MachineRole> present = ids.stream().map(session.facts().nodes()::role).distinct().toList();
        button.setText(present.size() == 1 ? title(present.getFirst()) : "Different roles");
        button.getItems().clear();
        for (MachineRole role : MachineRole.values()) {
            MenuItem item = new MenuItem(title(role));
            item.setDisable(present.equals(List.of(role)));
            item.setOnAction(_ -> change(machines, role));
            button.getItems().add(item);
        }
    }

    @Override
    public void showNothing(String hint) {
        button.setText(hint);
        button.getItems().clear();
    }

    private void change(List<Machine> machines, MachineRole role) {
        Verdict verdict = RoleChange.of(session.design(), session.facts(), machines, role);
        String outcome = verdict instanceof Verdict.Offers offers ? commit(offers.best()) : verdict.sentence() + ".";
        resultAppliesTo = session.design();
        result.setText(outcome);
        button.requestFocus();
    }

    /// Returns what has happened.
    private String commit(Offer offer) {
        Optional<Impact> impact = questions.ask(offer.edit(), offer.shows());
        if (impact.isEmpty() || !session.commit(impact.get().edit())) {
            return "No role was changed.";
        }
        selection.set(offer.shows());
        List<String> sentences = new ArrayList<>(offer.clauses());
        sentences.addAll(impact.get().effects(session.design(), session.facts()));
        List<String> unfenced = offer.shows().stream().flatMap(id -> session.facts().nodes().on(id).stream())
                .filter(session.facts().fencing()::leavesOut).map(Node::name).toList();
        if (!unfenced.isEmpty()) {
            sentences.add("Set up fencing for " + Names.listed(unfenced, 3));
        }
        return ImpactDialog.text(sentences);
    }

    /// The role's name in the palette.
    private static String title(MachineRole role) {
        return switch (role) {
            case MEMBER -> PaletteItem.CLUSTER_NODE.title();
            case REMOTE -> PaletteItem.REMOTE_NODE.title();
            case GUEST -> PaletteItem.GUEST_NODE.title();
            case OPAQUE -> PaletteItem.MANAGED_VM.title();
            case OUTSIDE -> "None";
        };
    }
}
