package org.quorate.app.panel.preview;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.NumberBinding;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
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
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.panel.preview.ExportRequest.Exported;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.shell.Painted;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.export.ExportOptions;
import org.quorate.export.UnknownParts;
import org.quorate.export.deployment.Deployment;
import org.quorate.model.Design;
import org.quorate.rules.CheckResult;

/// The live text of an export: follows the design in the background, and the selection line by line.
public final class PreviewPanel implements Panel {

    private static final java.time.Duration REST = java.time.Duration.ofMillis(300);
    /// The notices scroll rather than leave the text less than this height, which is that of 20 lines.
    private static final double TEXT_HEIGHT = 372;
    private static final double LEAST_NOTICES_HEIGHT = 64;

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
    private final Derived<Meaning, Exported> result;
    private final FormatChoice format;
    private final ExportChoices choices;
    private final ExportNotices notices;
    private final ToggleButton linked = new ToggleButton(null, new FontIcon("mdi2l-link-variant"));
    /// made when the panel is first shown
    private Optional<ScriptView> script = Optional.empty();
    private final StepsView steps = new StepsView();
    private final Button saveButton = saveButton();
    private final VBox content;
    private final Dialogs dialogs;
    private final Saving save;
    private volatile ExportRequest request;
    private final PendingMark pending;
    private boolean copying;
    private volatile List<String> errors = List.of();
    private volatile List<String> verdict = List.of();
    private boolean saving;

    /// @param formats at least one, the default first
    /// @param check   its errors are told
    /// @param save    asks for a file and writes the text to it
    public PreviewPanel(DesignSession session, Selection selection, Derived<Meaning, CheckResult> check, GoalTask goals,
            DesignStore store, List<Format> formats, Tasks tasks, Dialogs dialogs, Saving save) {
        this.session = session;
        this.selection = selection;
        this.check = check;
        this.goals = goals;
        this.dialogs = dialogs;
        this.save = save;
        format = new FormatChoice(formats);
        choices = new ExportChoices(session, selection, format.chosen(), store);
        request = choices.request().getValue();
        notices = new ExportNotices(choices.request().map(ExportRequest::explanation));
        content = new VBox();
        result = new Derived<>(session, design -> request.format().isDesignFile() ? new Meaning(design, session.facts()) : session.meaning(), this::export,
                tasks.background(), tasks.foreground(), REST,
                content.sceneProperty().map(Objects::nonNull).orElse(false));
        content.getStyleClass().add("preview");
        choices.request().subscribe((_, chosen) -> choose(chosen));
        // The text names the errors of the design, but it can be read before they are known.
        pending = new PendingMark(Freshness.worse(result.freshness(), check.freshness().map(Freshness::atWorstPending)));
        pending.apply(notices, steps);
        session.listenReplaced(this::forgetErrors);
        result.listen(this::show);
        check.listen(this::followErrors);
        check.listen(this::saveOnceShown);
        goals.listen(this::followGoals);
        content.sceneProperty().subscribe(() -> saving = false);
        selection.listen(this::mark);
    }

    /// Opens on the format that was chosen last, also after a restart.
    public void rememberIn(SettingsFile settings) {
        choices.rememberIn(settings, format);
    }

    /// Shows the export of the selected objects in the format with this id.
    public void exportSelection(String formatId) {
        format.choose(formatId);
        choices.exportSelection();
    }

    /// Returns to the whole design after [#exportSelection].
    public void endSelectionExport() {
        choices.endSelectionExport();
    }

    /// An export without a verdict omits missed goals, so that it is the same before and after their search.
    private void followErrors() {
        check.value().map(found -> request.printsVerdict() ? found : found.withoutMissedGoals())
                .map(found -> UnknownParts.before(found.errors(), session.design())).filter(found -> !found.equals(errors))
                .ifPresent(this::tell);
    }

    private void forgetErrors() {
        errors = List.of();
        notices.showErrors(errors);
        saving = false;
        copying = false;
    }

    private void followGoals() {
        if (!goals.header().equals(verdict)) {
            verdict = goals.header();
            if (request.printsVerdict()) {
                result.refresh();
            }
        }
        saveOnceShown();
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

    @Override
    public boolean isWide() {
        return true;
    }

    /// Whether the design's own text is on the screen, where findings have their lines.
    public boolean showsDesignFile() {
        return content.getScene() != null && request.format().isDesignFile();
    }

    /// Whether somebody waits for the text.
    public boolean isBusy() {
        return content.getScene() != null && (saving || result.isStale());
    }

    @Override
    public Region content() {
        if (script.isEmpty()) {
            VBox head = head();
            content.getChildren().addAll(head, scrolledNotices(head));
            ScriptView view = new ScriptView(ids -> selection.set(ids.stream().filter(session.design().topology().elements()::contains).toList()));
            VirtualizedScrollPane<ScriptView> scroll = new VirtualizedScrollPane<>(view, ScrollBarPolicy.NEVER, ScrollBarPolicy.ALWAYS);
            steps.visibleProperty().bind(choices.request().map(ExportRequest::format).map(Format::isDeployment));
            scroll.visibleProperty().bind(steps.visibleProperty().not());
            for (Region body : List.of(scroll, steps)) {
                body.managedProperty().bind(body.visibleProperty());
                VBox.setVgrow(body, Priority.ALWAYS);
                content.getChildren().add(body);
            }
            pending.apply(scroll);
            script = Optional.of(view);
        }
        return content;
    }

    @Override
    public void takeFocus() {
        if (request.format().isDeployment()) {
            steps.requestFocus();
        } else {
            script.ifPresent(ScriptView::requestFocus);
        }
    }

    /// Asks for a file and writes the text of the present design, as soon as that text and its warnings are on the screen.
    private void save() {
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
        if (text.deployment().isPresent()) {
            save.saveFolder(request.fileName(session.design()), text.deployment().get(), errors);
        } else if (Unsafe.isAllowed(text.hazards(), dialogs)) {
            save.save(new Save(request.fileName(session.design()), text.whole().text(), request.format().isScript(), errors));
        }
    }

    private boolean isReadyToSave() {
        boolean lacksVerdict = request.printsVerdict() && goals.isPending();
        return saving && content.getScene() != null && !result.isStale() && !check.isStale() && !lacksVerdict;
    }

    /// Says the errors above the text; a script says them in its head too.
    private void tell(List<String> found) {
        notices.showErrors(found);
        errors = found;
        result.refresh();
    }

    private Exported export(Meaning meaning) {
        Design design = meaning.design().withTopology(meaning.design().topology().withOwnAgents(meaning.ownAgents()));
        return request.export(design, ExportOptions.DEFAULT.withFindings(errors).withGoals(verdict));
    }

    private void show() {
        Optional<RuntimeException> failure = result.failure();
        if (failure.isPresent()) {
            notices.showFailure(failure.get());
            steps.show(List.of());
            script.ifPresent(ScriptView::removeText);
            saving = false;
            copying = false;
        } else if (!result.isStale()) {
            result.value().ifPresent(this::show);
            saveOnceShown();
            if (copying) {
                // A question about risks cannot be asked inside a listener.
                Platform.runLater(this::copy);
            }
        }
    }

    private void show(Exported exported) {
        int firstLine = request.format().isPcs() ? FirstCommand.in(exported.shown().text()) : 0;
        script.ifPresent(view -> view.show(exported.shown(), request.format().highlight(), firstLine));
        steps.show(exported.deployment().map(Deployment::steps).orElse(List.of()));
        notices.show(request, exported);
        mark();
    }

    private void mark() {
        script.ifPresent(view -> view.mark(linked.isSelected() ? selection.whole() : java.util.Set.of()));
    }

    private VBox head() {
        linked.setSelected(true);
        linked.getStyleClass().add("icon-button");
        linked.setTooltip(new Tooltip("Highlight the lines of the selected objects"));
        linked.setAccessibleText("Highlight the lines of the selected objects");
        linked.setOnAction(event -> mark());
        Button copy = Buttons.of("Copy", "mdi2c-content-copy", this::copy);
        copy.setMinWidth(Region.USE_PREF_SIZE);
        copy.setId("export-copy");
        linked.disableProperty().bind(format.chosen().map(Format::isDeployment));
        List.of(copy, saveButton).forEach(button -> button.disableProperty().bind(choices.request().map(ExportRequest::lacksSelection)));
        VBox head = new VBox(row(format, copy, saveButton), row(choices, linked));
        head.setId("export-controls");
        head.getStyleClass().add("preview-head");
        return head;
    }

    /// The choices wrap in a narrow panel, and the buttons stay at its right edge.
    private static HBox row(FlowPane choices, Node... buttons) {
        choices.setPrefWrapLength(Integer.MAX_VALUE);
        HBox row = new HBox(choices);
        row.getChildren().addAll(buttons);
        row.getStyleClass().add("export-row");
        HBox.setHgrow(choices, Priority.ALWAYS);
        return row;
    }

    private ScrollPane scrolledNotices(Region head) {
        ScrollPane scroll = new ScrollPane(notices);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollBarPolicy.NEVER);
        scroll.setMinHeight(Region.USE_PREF_SIZE);
        NumberBinding room = Bindings.max(LEAST_NOTICES_HEIGHT, content.heightProperty().subtract(head.heightProperty()).subtract(TEXT_HEIGHT));
        scroll.prefViewportHeightProperty().bind(Bindings.min(notices.heightProperty(), room));
        scroll.focusTraversableProperty().bind(notices.heightProperty().greaterThan(room));
        return scroll;
    }

    private void choose(ExportRequest chosen) {
        if (!chosen.format().equals(request.format()) || !chosen.style().equals(request.style()) || !chosen.part().equals(request.part())) {
            script.ifPresent(ScriptView::forgetPlace);
        }
        request = chosen;
        followErrors();
        result.refresh();
    }

    /// Waits for the text of the present design.
    private void copy() {
        copying = result.isStale();
        result.current().filter(present -> Unsafe.isAllowed(present.hazards(), dialogs)).ifPresent(present -> Copied.text(present.whole().text()));
    }

    private Button saveButton() {
        Button button = Buttons.of("Save…", "mdi2c-content-save-outline", this::save);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setId("export-save");
        button.getStyleClass().add("accent");
        return button;
    }
}
