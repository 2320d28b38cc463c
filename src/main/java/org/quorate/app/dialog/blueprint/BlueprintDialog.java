package org.quorate.app.dialog.blueprint;

import atlantafx.base.controls.Spacer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.task.Newest;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.BlueprintException;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;

/// The Blueprints dialog: workload cards, parameters and a live preview. The design changes only with the main button.
final class BlueprintDialog extends VBox {

    private final BlueprintChoice choice;
    private final BlueprintCommands window;
    private final Newest previewing;
    private final WorkloadCards cards;
    private final PlatformButtons platforms;
    private final ParameterForm form = new ParameterForm(this::enter);
    private final PreviewPane preview;
    private final Label title = Labels.of("", "blueprint-title");
    private final Label summary = Labels.of("");
    private final Button apply = Buttons.of("", () -> attempt(this::apply));
    private Subscription shown = Subscription.EMPTY;

    BlueprintDialog(BlueprintChoice choice, BlueprintCommands window) {
        this.choice = choice;
        this.window = window;
        previewing = new Newest(window.tasks());
        cards = new WorkloadCards(choice, this::rebuild);
        platforms = new PlatformButtons(choice, this::rebuild);
        preview = new PreviewPane(window.theme().getValue(), new PendingMark(previewing.freshness()));
        setId("blueprint-dialog");
        getStyleClass().add("sheet");
        getStylesheets().add(Objects.requireNonNull(BlueprintDialog.class.getResource("blueprint.css")).toExternalForm());
        setMinSize(0, 0);
        getChildren().addAll(header(), body(), footer());
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    /// @param sheet removes the dialog from the window
    void start(Subscription sheet) {
        shown = sheet;
        focusSearch();
    }

    void focusSearch() {
        cards.focusSearch();
    }

    void close() {
        previewing.forget();
        shown.unsubscribe();
    }

    private Region header() {
        Segments modes = new Segments();
        ToggleButton create = modes.add("blueprint-new", "New cluster", () -> setAdding(false));
        ToggleButton add = modes.add("blueprint-add", "Add a workload", () -> setAdding(true));
        add.setDisable(!choice.canAdd());
        (choice.isAdding() ? add : create).setSelected(true);
        HBox end = new HBox(Buttons.icon("blueprint-close", "mdi2c-close", "Close", this::close));
        end.getStyleClass().add("sheet-header-end");
        Label title = Labels.of("", "sheet-title");
        title.textProperty().bind(add.selectedProperty().map(adding -> (adding ? Command.INSERT_WORKLOAD : Command.NEW_CLUSTER).title()));
        VBox words = new VBox(3, title,
                Labels.of("Choose a workload and a platform. You can change everything later.", "muted"));
        words.setMinWidth(USE_PREF_SIZE);
        HBox header = new HBox(words, new Spacer(), modes, end);
        header.getStyleClass().add("sheet-header");
        return header;
    }

    private Region body() {
        Hyperlink sources = new Hyperlink("Sources", Icons.of("mdi2b-book-open-variant", "link-icon"));
        sources.setId("blueprint-sources");
        sources.setOnAction(_ -> attempt(request -> window.dialogs().tell("Sources of " + choice.workload().title(),
                String.join("\n\n", request.combination().sources()))));
        HBox head = new HBox(title, new Spacer(), sources);
        head.setAlignment(Pos.CENTER_LEFT);
        VBox values = new VBox(6, head, platforms, form);
        values.getStyleClass().add("blueprint-values");
        ScrollPane middle = new ScrollPane(values);
        middle.setFitToWidth(true);
        middle.getStyleClass().add("blueprint-middle");
        HBox body = new HBox(cards, middle, preview);
        HBox.setHgrow(cards, Priority.ALWAYS);
        body.setMinHeight(0);
        body.setPrefHeight(0);
        setVgrow(body, Priority.ALWAYS);
        return body;
    }

    private Region footer() {
        Hyperlink empty = new Hyperlink("Start with an empty design");
        empty.setId("blueprint-empty");
        empty.setOnAction(_ -> begin(Design.EMPTY));
        Button cancel = Buttons.of("Cancel", this::close);
        cancel.setId("blueprint-cancel");
        apply.setId("blueprint-apply");
        apply.getStyleClass().add("accent");
        Hints.on(apply, KeyNames.of("Shortcut+Enter"));
        summary.setId("blueprint-summary");
        summary.setPrefWidth(0);
        summary.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(summary, Priority.ALWAYS);
        HBox footer = new HBox(summary, empty, cancel, apply);
        footer.getStyleClass().add("sheet-footer");
        return footer;
    }

    private void pressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            close();
            event.consume();
        } else if (event.getCode() == KeyCode.ENTER && event.isShortcutDown()) {
            apply.fire();
            event.consume();
        }
    }

    private void setAdding(boolean adding) {
        choice.setAdding(adding);
        apply.setText(adding ? "Add workload" : "Create cluster");
        rebuild();
    }

    private void rebuild() {
        title.setText(choice.workload().title());
        platforms.update();
        form.show(List.of());
        attempt(request -> {
            form.show(request.combination().parameters(choice.isAdding()));
            update(request);
        });
    }

    private void enter(String parameter, String value) {
        choice.enter(parameter, value);
        attempt(this::update);
    }

    private void update(BlueprintRequest request) {
        form.fill(request);
        form.markInvalid("");
        apply.setDisable(false);
        summary.setText("");
        Checker checker = window.checker().apply(request.before());
        previewing.<Runnable>run(() -> {
            try {
                BlueprintPreview result = BlueprintPreview.of(request, checker);
                return () -> {
                    preview.show(result);
                    summary.setText(result.summary());
                };
            } catch (BlueprintException wrong) {
                return () -> refuse(wrong);
            }
        }, Runnable::run);
    }

    private void attempt(Consumer<BlueprintRequest> action) {
        try {
            action.accept(choice.request());
        } catch (BlueprintException wrong) {
            refuse(wrong);
        }
    }

    private void refuse(BlueprintException wrong) {
        previewing.forget();
        preview.refuse(wrong.reason());
        form.markInvalid(wrong.parameter());
        summary.setText("Correct the error to continue.");
        apply.setDisable(true);
    }

    private void apply(BlueprintRequest request) {
        Addition result = request.result();
        String label = "Add " + choice.workload().title();
        if (!choice.isAdding()) {
            begin(result.design());
        } else if (confirmed(label, result.changes()) && window.session().design().equals(request.before())) {
            close();
            window.session().commit(Edit.of(label, _ -> result.design()));
        }
    }

    private boolean confirmed(String label, List<String> changes) {
        Label text = Labels.wrapped(String.join("\n", changes));
        ScrollPane list = new ScrollPane(text);
        list.setFitToWidth(true);
        list.setPrefSize(640, 180);
        return changes.isEmpty() || window.dialogs().confirm(label + " with these changes?", list, "Add");
    }

    private void begin(Design design) {
        close();
        window.begin().accept(design);
    }
}
