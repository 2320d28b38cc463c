package org.quorate.app.preview;

import atlantafx.base.controls.Spacer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane.ScrollBarPolicy;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.fxmisc.flowless.VirtualizedScrollPane;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.control.Buttons;
import org.quorate.app.control.ChoiceWords;
import org.quorate.app.control.Copied;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Painted;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Tasks;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Needs;
import org.quorate.export.UnknownParts;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.deployment.Deployment;
import org.quorate.export.deployment.DeploymentExporter;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.rules.CheckResult;
import org.quorate.text.Count;

/// The live text of an export: follows the design in the background, and the selection line by line.
public final class PreviewPanel implements Panel {

    private static final java.time.Duration REST = java.time.Duration.ofMillis(300);

    /// sentences that are said in place; the others are in the tooltip
    private static final int SAID = 3;

    /// in place of a target: the versions that the design names
    private static final String DESIGNED = "Version set in the design";

    /// What is to be saved.
    ///
    /// @param name   a file name
    /// @param script whether it is to be run
    /// @param errors what is wrong with the design that it was made from
    public record Save(String name, String text, boolean script, List<String> errors) {
    }

    /// Asks where an export goes, and writes it.
    public interface Saving {

        void save(Save text);

        /// @param errors of the design
        void saveFolder(String name, Deployment deployment, List<String> errors);
    }

    private final DesignSession session;
    private final Selection selection;
    private final Derived<Meaning, CheckResult> check;
    private final GoalTask goals;
    private final List<Format> formats;
    private final Derived<Design, Exported> result;
    private final ComboBox<Format> format = new ComboBox<>();
    private final ComboBox<String> target = new ComboBox<>();
    private final ComboBox<Style> style = new ComboBox<>();
    private final ToggleButton linked = new ToggleButton(null, new FontIcon("mdi2l-link-variant"));
    private final ToggleButton part = new ToggleButton(null, new FontIcon("mdi2s-selection"));
    private final Label wrong = stateLabel("export-errors");
    private final Label complete = stateLabel("export-complete");
    private final Label caution = stateLabel("export-caution");
    private final Label state = new Label();
    /// made when the panel is first shown
    private Optional<ScriptView> script = Optional.empty();
    private final StepsView steps = new StepsView();
    private final Button saveButton = saveButton();
    private final VBox content;
    private final Dialogs dialogs;
    private final Saving save;
    private volatile Format wantedFormat;
    private volatile Optional<String> wantedTarget = Optional.empty();
    private volatile Optional<Style> wantedStyle = Optional.empty();
    private volatile Optional<Design> saved = Optional.empty();
    private volatile List<String> errors = List.of();
    private volatile List<String> verdict = List.of();
    /// the only objects that are wanted; empty: all
    private volatile List<ElementId> wantedPart = List.of();
    private boolean saving;
    private boolean wholeOnly;

    /// @param formats at least one, the default first
    /// @param check   its errors are told
    /// @param save    asks for a file and writes the text to it
    public PreviewPanel(DesignSession session, Selection selection, Derived<Meaning, CheckResult> check, GoalTask goals,
                        List<Format> formats, Tasks tasks,
            Dialogs dialogs, Saving save) {
        this.session = session;
        this.selection = selection;
        this.check = check;
        this.goals = goals;
        this.formats = formats;
        this.dialogs = dialogs;
        this.save = save;
        wantedFormat = formats.getFirst();
        content = new VBox();
        result = new Derived<>(session, design -> wantedFormat.isDesignFile() ? design : session.meaning().design(), this::export,
                tasks.background(), tasks.foreground(), REST,
                content.sceneProperty().map(Objects::nonNull).orElse(false));
        content.getChildren().addAll(head(), wrong, complete, caution);
        caution.getStyleClass().add("told");
        caution.setGraphic(new FontIcon("mdi2i-information"));
        caution.visibleProperty().bind(caution.textProperty().isNotEmpty());
        caution.managedProperty().bind(caution.visibleProperty());
        complete.setText("Generating the export…");
        content.getStyleClass().add("preview");
        format.setValue(wantedFormat);
        showTargets();
        result.listen(this::show);
        check.listen(() -> check.value().map(result -> UnknownParts.before(result.errors(), session.design())).filter(found -> !found.equals(errors)).ifPresent(this::tell));
        check.listen(this::saveOnceShown);
        goals.listen(this::followGoals);
        content.sceneProperty().subscribe(() -> saving = false);
        tell(List.of());
        selection.listen(this::mark);
        selection.listen(this::choosePart);
        session.listenSaved(this::compareWithSaved);
    }

    /// The script of changes begins at what is in the file.
    private void compareWithSaved() {
        saved = session.saved();
        if (isOfChanges()) {
            result.refresh();
        }
    }

    private void followGoals() {
        if (!goals.header().equals(verdict)) {
            verdict = goals.header();
            result.refresh();
        }
        saveOnceShown();
    }

    private boolean isOfChanges() {
        return wantedStyle.equals(Optional.of(Style.CHANGES));
    }

    @Override
    public String id() {
        return "export";
    }

    @Override
    public String title() {
        return "Export";
    }

    @Override
    public String icon() {
        return "mdi2e-export";
    }

    /// Whether the design's own text is on the screen, where findings have their lines.
    public boolean showsDesignFile() {
        return content.getScene() != null && wantedFormat.isDesignFile();
    }

    /// Whether somebody waits for the text.
    public boolean isBusy() {
        return content.getScene() != null && (saving || result.isStale());
    }

    @Override
    public Region content() {
        if (script.isEmpty()) {
            ScriptView view = new ScriptView(ids -> selection.set(ids.stream().filter(session.design().topology().elements()::contains).toList()));
            VirtualizedScrollPane<ScriptView> scroll = new VirtualizedScrollPane<>(view, ScrollBarPolicy.ALWAYS, ScrollBarPolicy.AS_NEEDED);
            steps.visibleProperty().bind(format.valueProperty().map(Format::isDeployment));
            scroll.visibleProperty().bind(steps.visibleProperty().not());
            for (Region body : List.of(scroll, steps)) {
                body.managedProperty().bind(body.visibleProperty());
                VBox.setVgrow(body, Priority.ALWAYS);
                content.getChildren().add(body);
            }
            script = Optional.of(view);
        }
        return content;
    }

    @Override
    public double preferredWidth(double most) {
        return Math.min(600, most);
    }

    @Override
    public void takeFocus() {
        if (wantedFormat.isDeployment()) {
            steps.requestFocus();
        } else {
            script.ifPresent(ScriptView::requestFocus);
        }
    }

    /// Asks for a file and writes the text of the present design, as soon as that text and its warnings are on the screen.
    private void save() {
        wholeOnly = false;
        beginSaving();
    }

    /// The same, unless the text leaves something out: the file dialog would cover what it says of that.
    public void saveIfWhole() {
        wholeOnly = true;
        beginSaving();
    }

    private void beginSaving() {
        saving = content.getScene() != null && (result.isStale() || result.failure().isEmpty());
        saveOnceShown();
    }

    /// Nothing is painted while the desktop's file dialog is open.
    private void saveOnceShown() {
        if (isReadyToSave()) {
            Painted.then(content.getScene(), () -> {
                if (isReadyToSave()) {
                    saving = false;
                    result.value().ifPresent(this::write);
                }
            });
        }
    }

    private void write(Exported text) {
        if (wholeOnly && (!text.whole().leftOut().isEmpty() || !wantedPart.isEmpty())) {
            saveButton.requestFocus();
        } else if (text.deployment().isPresent()) {
            save.saveFolder(fileName(session.design()) + "-deployment", text.deployment().get(), errors);
        } else if (Unsafe.isAllowed(text.hazards(), dialogs)) {
            String name = isOfChanges() ? "change" : wantedPart.isEmpty() ? fileName(session.design()) : "selection";
            save.save(new Save(name + wantedFormat.fileEnding(), text.whole().text(), wantedFormat.isScript(), errors));
        }
    }

    /// The cluster's name, as far as a shell takes it without quotes.
    private static String fileName(Design design) {
        String name = design.topology().cluster().name().replaceAll("[^\\p{L}\\p{N}._-]+", "-").replaceAll("^[.-]+|[.-]+$", "");
        return name.isEmpty() ? "cluster" : name;
    }

    private boolean isReadyToSave() {
        return saving && content.getScene() != null && !result.isStale() && !check.isStale() && !goals.isPending();
    }

    private static Label stateLabel(String id) {
        Label label = new Label();
        label.setId(id);
        label.getStyleClass().add("export-state");
        label.setMaxWidth(Double.MAX_VALUE);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /// Says the errors above the text; a script says them in its head too.
    private void tell(List<String> found) {
        wrong.setVisible(!found.isEmpty());
        wrong.setManaged(!found.isEmpty());
        wrong.setText(Count.of(found.size(), "error") + " in the design: " + some(found));
        wrong.setGraphic(new FontIcon("mdi2a-alert-octagon"));
        wrong.getStyleClass().setAll("label", "export-state", "wrong");
        wrong.setTooltip(new Tooltip(String.join("\n", found)));
        if (!found.equals(errors)) {
            errors = found;
            result.refresh();
        }
    }

    private static String some(List<String> sentences) {
        return String.join(" ", sentences.subList(0, Math.min(SAID, sentences.size()))) + (sentences.size() > SAID ? " …" : "");
    }

    /// @param whole what is saved and copied
    /// @param shown the same with passwords hidden
    /// @param hazards on the way of a script of changes
    /// @param caution what the exporter says of applying the text
    private record Exported(ExportResult whole, ExportResult shown, List<Hazard> hazards, Optional<String> caution,
            Optional<Deployment> deployment) {
    }

    private Exported export(Design design) {
        ExportOptions findings = ExportOptions.DEFAULT.withFindings(errors).withGoals(verdict);
        ExportOptions chosen = wantedTarget.map(findings::withTarget).orElse(findings);
        ExportOptions options = wantedPart.isEmpty() ? chosen : chosen.withSelect(Needs.of(design.topology(), wantedPart));
        Design hidden = OpenSecrets.hidden(design);
        if (wantedFormat.exporter() instanceof DeploymentExporter exporter) {
            Deployment deployment = exporter.deployment(design, options);
            return new Exported(deployment.overview(), hidden == design ? deployment.overview() : exporter.export(hidden, options),
                    List.of(), exporter.caution(options), Optional.of(deployment));
        }
        Design before = saved.orElse(design);
        ExportResult whole = written(before, design, options);
        return new Exported(whole, hidden == design ? whole : written(OpenSecrets.hidden(before), hidden, options),
                isOfChanges() ? Hazards.of(before, design, Differences.between(before, design)) : List.of(),
                isOfChanges() || whole.text().isEmpty() ? Optional.empty() : wantedFormat.exporter().caution(design, options),
                Optional.empty());
    }

    /// @param before where a script of changes begins
    private ExportResult written(Design before, Design design, ExportOptions options) {
        if (isOfChanges()) {
            List<ObjectChange> changes = Differences.between(before, design);
            return changes.isEmpty() ? new ExportResult("", List.of(), List.of()) : ChangeScript.of(before, design, changes, options);
        }
        return wantedFormat.exporter().export(design, wantedStyle.map(chosen -> chosen.applyTo(options)).orElse(options));
    }

    private void show() {
        state.setText(result.isStale() ? "computing" : "");
        script.ifPresent(view -> view.setStale(result.isStale()));
        Optional<RuntimeException> failure = result.failure();
        if (failure.isPresent()) {
            complete.setText("The export failed: " + failure.get().getMessage());
            complete.getStyleClass().setAll("export-state", "incomplete");
            caution.setText("");
            steps.show(List.of());
            saving = false;
        } else if (!result.isStale()) {
            result.value().ifPresent(exported -> show(exported.shown(), exported.hazards().stream().map(Hazard::told).toList()));
            steps.show(result.value().flatMap(Exported::deployment).map(Deployment::steps).orElse(List.of()));
            caution.setText(result.value().flatMap(Exported::caution).orElse(""));
            saveOnceShown();
        }
    }

    private void show(ExportResult present, List<String> unsafe) {
        script.ifPresent(view -> view.show(present, wantedFormat.highlight()));
        List<String> leftOut = present.leftOut().stream().map(LeftOut::message).toList();
        List<String> warnings = present.warnings();
        boolean fine = leftOut.isEmpty() && warnings.isEmpty() && unsafe.isEmpty() && (saved.isPresent() || !isOfChanges());
        complete.getStyleClass().setAll("export-state", fine ? "complete" : "incomplete");
        complete.setGraphic(new FontIcon(fine ? "mdi2c-check-circle" : "mdi2a-alert"));
        complete.setText((unsafe.isEmpty() ? "" : "Risks during the change: " + some(unsafe) + "\n") + (isOfChanges() ? changes(present, leftOut) : held(leftOut)));
        if (!warnings.isEmpty()) {
            complete.setText(Count.of(warnings.size(), "warning") + ": " + some(warnings) + "\n" + complete.getText());
        }
        List<String> details = Stream.concat(warnings.stream(), leftOut.stream()).toList();
        complete.setTooltip(details.isEmpty() ? null : new Tooltip(String.join("\n", details)));
        mark();
    }

    private String held(List<String> leftOut) {
        String lacking = (leftOut.size() > 1 ? leftOut.size() + " items are converted or not exported: " : "") + some(leftOut);
        return !wantedPart.isEmpty() ? ("This export contains only the selected objects and their dependencies. " + lacking).strip()
                : leftOut.isEmpty() ? "The export contains everything that this format supports." : lacking;
    }

    private String changes(ExportResult present, List<String> byHand) {
        if (saved.isEmpty()) {
            return "There is no saved version to compare with. Use Tools > Compare to create a change script from any version.";
        }
        return present.text().isEmpty() ? "No changes since the last save."
                : byHand.isEmpty() ? "The script applies all changes since the last save." : "Manual steps, not in the script: " + some(byHand);
    }

    private void mark() {
        script.ifPresent(view -> view.mark(linked.isSelected() ? selection.whole() : java.util.Set.of()));
    }

    private VBox head() {
        format.setId("export-format");
        format.getItems().setAll(formats);
        format.setConverter(new ChoiceWords<>(Format::title));
        format.setOnAction(event -> choose(format.getValue()));
        target.setId("export-target");
        target.setTooltip(new Tooltip("The version of pcs or Pacemaker to export for"));
        target.setOnAction(event -> {
            wantedTarget = Optional.ofNullable(target.getValue()).filter(wantedFormat.targets()::contains);
            result.refresh();
        });
        style.setId("export-style");
        style.setOnAction(event -> {
            wantedStyle = Optional.ofNullable(style.getValue());
            part.setDisable(!hasParts());
            choosePart();
            result.refresh();
        });
        linked.setSelected(true);
        linked.getStyleClass().add("icon-button");
        linked.setTooltip(new Tooltip("Highlight the lines of the selected objects"));
        linked.setAccessibleText("Highlight the lines of the selected objects");
        linked.setOnAction(event -> mark());
        part.setId("export-part");
        part.getStyleClass().add("icon-button");
        part.setTooltip(new Tooltip("Export only the selected objects and their dependencies"));
        part.setAccessibleText("Export only the selected objects and their dependencies");
        part.setOnAction(event -> choosePart());
        state.getStyleClass().add("muted");
        Button copy = Buttons.of("Copy", "mdi2c-content-copy", this::copy);
        copy.setMinWidth(Region.USE_PREF_SIZE);
        List.of(format, target, style).forEach(choice -> choice.setMinWidth(Region.USE_PREF_SIZE));
        FlowPane what = new FlowPane(8, 6, format, target, style);
        HBox how = new HBox(linked, part, state, new Spacer(), copy, saveButton);
        List.of(what, how).forEach(line -> line.getStyleClass().add("preview-line"));
        VBox head = new VBox(what, how);
        head.getStyleClass().add("preview-head");
        return head;
    }

    private void choose(Format chosen) {
        if (chosen != wantedFormat) {
            wantedFormat = chosen;
            saveButton.setText(chosen.isDeployment() ? "Save folder…" : "Save…");
            linked.setDisable(chosen.isDeployment());
            showTargets();
            part.setDisable(!hasParts());
            choosePart();
            result.refresh();
        }
    }

    private boolean hasParts() {
        return wantedFormat.hasParts() && !isOfChanges();
    }

    private void choosePart() {
        List<ElementId> wanted = part.isSelected() && hasParts() ? List.copyOf(selection.whole()) : List.of();
        if (!wanted.equals(wantedPart)) {
            wantedPart = wanted;
            result.refresh();
        }
    }

    private void showTargets() {
        var handler = target.getOnAction();
        target.setOnAction(null);
        target.getItems().setAll(wantedFormat.targets());
        target.getItems().addFirst(DESIGNED);
        target.setValue(DESIGNED);
        target.setVisible(!wantedFormat.targets().isEmpty());
        target.setManaged(!wantedFormat.targets().isEmpty());
        wantedTarget = Optional.empty();
        target.setOnAction(handler);
        showStyles();
    }

    private void showStyles() {
        var handler = style.getOnAction();
        style.setOnAction(null);
        style.getItems().setAll(wantedFormat.styles());
        style.setValue(wantedFormat.styles().stream().findFirst().orElse(null));
        style.setVisible(!wantedFormat.styles().isEmpty());
        style.setManaged(!wantedFormat.styles().isEmpty());
        wantedStyle = Optional.ofNullable(style.getValue());
        style.setOnAction(handler);
    }

    private void copy() {
        result.value().filter(present -> Unsafe.isAllowed(present.hazards(), dialogs)).ifPresent(present -> Copied.text(present.whole().text()));
    }

    private Button saveButton() {
        Button button = Buttons.of("Save…", "mdi2c-content-save-outline", this::save);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setId("export-save");
        button.getStyleClass().add("accent");
        return button;
    }
}
