package org.quorate.app.mode.compare;

import atlantafx.base.controls.Spacer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.fxmisc.flowless.VirtualizedScrollPane;
import org.jspecify.annotations.Nullable;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.panel.preview.FirstCommand;
import org.quorate.app.panel.preview.Highlight;
import org.quorate.app.panel.preview.PreviewPanel;
import org.quorate.app.panel.preview.ScriptView;
import org.quorate.app.panel.preview.Unsafe;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.Icons;
import org.quorate.diff.Hazard;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.OperatorSetting;
import org.quorate.finding.LeftOut;
import org.quorate.model.ElementId;
import org.quorate.text.Sentence;

/// The script that leads from the earlier design to the later one, below what hands must do. It can be folded to its title.
final class ScriptPane extends VBox {

    /// letters of a line above the script, which needs the room; work for hands has two
    private static final int LINE = 120;

    private final Dialogs dialogs;
    private final Consumer<PreviewPanel.Save> save;
    private final Consumer<Collection<ElementId>> choose;
    /// made for the first comparison, since it takes long
    private @Nullable ScriptView script;
    private final Label waiting = state("compare-script-pending", "mdi2h-help-circle-outline", "told");
    private final Label hands = state("compare-hands", "mdi2h-hand-back-right-outline", "told");
    private final Label kept = state("compare-kept", "mdi2p-pause-circle-outline", "told");
    private final Label wrong = state("compare-errors", "mdi2a-alert-octagon", "wrong");
    private final Label unsafe = state("compare-unsafe", "mdi2a-alert", "incomplete");
    private final Label stops = state("compare-interruptions", "mdi2r-restart", "incomplete");
    private final Button copy = Buttons.of("Copy", "mdi2c-content-copy", this::copy);
    private final Button write = Buttons.of("Save…", "mdi2c-content-save-outline", this::save);
    private final CheckBox clearing = new CheckBox("Clear settings of operators");
    private final VBox body = new VBox(waiting, stops, unsafe, wrong, kept, hands);
    private final BooleanProperty open = new SimpleBooleanProperty();
    private Optional<ComparedScript> shown = Optional.empty();

    /// @param choose gets what a clicked line speaks of
    /// @param save   asks for a file and writes the script to it
    ScriptPane(Dialogs dialogs, Consumer<Collection<ElementId>> choose, Consumer<PreviewPanel.Save> save) {
        this.dialogs = dialogs;
        this.save = save;
        this.choose = choose;
        write.getStyleClass().add("accent");
        write.setId("compare-save");
        clearing.setId("compare-clear-settings");
        clearing.setTooltip(new Tooltip("End the cluster's maintenance, standby, bans and moves, and enable and manage its resources"));
        clearing.setVisible(false);
        clearing.managedProperty().bind(clearing.visibleProperty());
        Button title = Buttons.of("Change script", () -> open.set(!open.get()));
        title.setId("compare-script-fold");
        title.getStyleClass().addAll("flat", "pane-title");
        HBox head = new HBox(title, new Spacer(), clearing, copy, write);
        head.getStyleClass().add("compare-script-head");
        getChildren().addAll(head, body);
        getStyleClass().add("compare-script-pane");
        VBox.setVgrow(body, Priority.ALWAYS);
        open.subscribe(isOpen -> {
            title.setGraphic(Icons.fold(isOpen, "fold-icon"));
            title.setAccessibleHelp(isOpen ? "Hide the script" : "Show the script");
            // Nobody should take the script without having seen its warnings.
            List.of(body, copy, write).forEach(part -> part.setVisible(isOpen));
            body.setManaged(isOpen);
            shown.filter(_ -> isOpen).ifPresent(this::scrollToChanges);
            setMinHeight(isOpen ? 0 : USE_PREF_SIZE);
            setMaxHeight(isOpen ? Double.MAX_VALUE : USE_PREF_SIZE);
        });
    }

    BooleanProperty openProperty() {
        return open;
    }

    /// The window's form of `--clear-operator-settings`.
    CheckBox clearing() {
        return clearing;
    }

    private ScriptView script() {
        ScriptView present = script;
        if (present == null) {
            present = new ScriptView("compare-script", choose,
                    line -> Optional.of(ChangeLines.sign(line).map(LineView::sign).orElseGet(LineView::blank)));
            script = present;
            VirtualizedScrollPane<ScriptView> scroll = new VirtualizedScrollPane<>(present);
            VBox.setVgrow(scroll, Priority.ALWAYS);
            body.getChildren().add(scroll);
        }
        return present;
    }

    private static Label state(String id, String icon, String style) {
        Label label = new Label("", Icons.of(icon));
        label.setId(id);
        label.getStyleClass().addAll("export-state", style);
        label.setMaxWidth(Double.MAX_VALUE);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.setVisible(false);
        label.setManaged(false);
        return label;
    }

    /// Removes the script until that of another comparison is there.
    void await(List<OperatorSetting> settings) {
        removeScript();
        List<String> pending = List.of("The script follows when the impact is known");
        tell(waiting, "", pending, pending);
        tell(kept, "Settings of operators that are kept: ", settings.stream().map(OperatorSetting::description).toList(),
                settings.stream().map(OperatorSetting::line).toList());
        clearing.setVisible(!settings.isEmpty() || clearing.isSelected());
    }

    void show(ComparedScript change) {
        tell(waiting, "", List.of(), List.of());
        shown = Optional.of(change);
        script().show(change.shown(), Highlight.SHELL, FirstCommand.in(change.shown().text()));
        scrollToChanges(change);
        List<String> steps = change.written().leftOut().stream().map(LeftOut::message).toList();
        tell(hands, "Manual steps. ", steps, steps);
        tell(stops, "", change.interruptions(), change.interruptions());
        tell(wrong, "Errors in the new design: ", change.errors(), change.errors());
        List<String> hazards = change.hazards().stream().map(Hazard::told).toList();
        tell(unsafe, "Risks during the change: ", hazards, hazards);
        copy.setDisable(change.written().text().isEmpty());
        write.setDisable(change.written().text().isEmpty());
    }

    /// Keeps an outdated script from being copied or saved.
    void withhold() {
        copy.setDisable(true);
        write.setDisable(true);
    }

    void clear() {
        removeScript();
        clearing.setVisible(false);
    }

    private void removeScript() {
        withhold();
        shown = Optional.empty();
        List.of(waiting, hands, stops, wrong, unsafe, kept).forEach(label -> tell(label, "", List.of(), List.of()));
        if (script != null) {
            script.removeText();
        }
    }

    private void scrollToChanges(ComparedScript change) {
        script().scroll(FirstCommand.in(change.shown().text()) - 2);
    }

    /// @param all what the tooltip says
    private void tell(Label label, String title, List<String> sentences, List<String> all) {
        label.setVisible(!sentences.isEmpty());
        label.setManaged(!sentences.isEmpty());
        label.setText(title + said(sentences, (label == hands ? 2 * LINE : LINE) - title.length()));
        Tooltip tooltip = new Tooltip(String.join("\n", all));
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(700);
        label.setTooltip(tooltip);
    }

    /// As many whole sentences as there is room for, one at least; the others are counted.
    static String said(List<String> sentences, int letters) {
        List<String> said = new ArrayList<>();
        int left = letters;
        for (String sentence : sentences) {
            left -= sentence.length() + 2;
            if (left >= 0 || said.isEmpty()) {
                said.add(Sentence.withoutStop(sentence));
            }
        }
        return String.join("; ", said) + (said.size() < sentences.size() ? "; and " + (sentences.size() - said.size()) + " more" : "");
    }

    void mark(Optional<ObjectChange> change) {
        if (script != null) {
            script.mark(change.map(ChangeLines::key).map(Set::of).orElse(Set.of()));
        }
    }

    private void copy() {
        whenSafe(change -> Copied.text(change.written().text()));
    }

    private void save() {
        whenSafe(change -> save.accept(new PreviewPanel.Save("change.sh", change.written().text(), true, change.errors())));
    }

    private void whenSafe(Consumer<ComparedScript> use) {
        shown.filter(change -> Unsafe.isAllowed(change.hazards(), dialogs)).ifPresent(use);
    }
}
