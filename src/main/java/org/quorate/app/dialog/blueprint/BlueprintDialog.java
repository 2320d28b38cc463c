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
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.BlueprintException;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;

/// Starts a design, or adds a workload to one. Shows the cards of templates and workloads, their parameters and a live preview.
final class BlueprintDialog extends VBox {

    private final BlueprintChoice choice;
    private final BlueprintCommands window;
    private final Newest previewing;
    private final StarterCards cards;
    private final PlatformButtons platforms;
    private final ParameterForm form = new ParameterForm(this::enter);
    private final PreviewPane preview;
    private final Label title = Labels.of("", "blueprint-title");
    private final Label summary = Labels.of("");
    private final Hyperlink sources = new Hyperlink("Sources", Icons.of("mdi2b-book-open-variant", "link-icon"));
    private final Button apply = Buttons.of("", () -> attempt(this::apply));
    private Subscription shown = Subscription.EMPTY;

    BlueprintDialog(BlueprintChoice choice, BlueprintCommands window) {
        this.choice = choice;
        this.window = window;
        previewing = new Newest(window.tasks());
        cards = new StarterCards(choice, this::rebuild);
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
        title.textProperty().bind(add.selectedProperty().map(adding -> adding ? Command.INSERT_WORKLOAD.title() : "New design"));
        VBox words = new VBox(3, title,
                Labels.of("Choose where to start. You can change everything later.", "muted"));
        words.setMinWidth(USE_PREF_SIZE);
        HBox header = new HBox(words, new Spacer(), modes, end);
        header.getStyleClass().add("sheet-header");
        return header;
    }

    private Region body() {
        sources.setId("blueprint-sources");
        sources.setOnAction(_ -> attempt(this::tellSources));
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
        Button cancel = Buttons.of("Cancel", this::close);
        cancel.setId("blueprint-cancel");
        apply.setId("blueprint-apply");
        apply.getStyleClass().add("accent");
        Hints.on(apply, KeyNames.of("Shortcut+Enter"));
        summary.setId("blueprint-summary");
        summary.setPrefWidth(0);
        summary.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(summary, Priority.ALWAYS);
        HBox footer = new HBox(summary, link(Command.NEW_EMPTY), link(Command.PLAN), cancel, apply);
        footer.getStyleClass().add("sheet-footer");
        return footer;
    }

    /// Offers a way to start that has no card.
    private Hyperlink link(Command command) {
        Hyperlink link = new Hyperlink(command.text());
        link.setId("blueprint-" + command.id());
        link.setOnAction(_ -> {
            close();
            window.actions().run(command);
        });
        return link;
    }

    private void tellSources(DesignRequest request) {
        if (request instanceof BlueprintRequest workload) {
            window.dialogs().tell("Sources of " + choice.starter().title(), String.join("\n\n", workload.combination().sources()));
        }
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
        cards.filter();
        rebuild();
    }

    private void rebuild() {
        title.setText(choice.starter().title());
        platforms.setVisible(choice.starter() instanceof Starter.OfWorkload);
        sources.setVisible(platforms.isVisible());
        if (choice.starter() instanceof Starter.OfWorkload(Blueprint workload)) {
            platforms.update(workload);
        }
        form.show(List.of());
        attempt(request -> {
            form.show(request.parameters());
            update(request);
        });
    }

    private void enter(String parameter, String value) {
        choice.enter(parameter, value);
        attempt(this::update);
    }

    private void update(DesignRequest request) {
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
            } catch (IllegalArgumentException wrong) {
                return () -> refuse(wrong);
            }
        }, Runnable::run);
    }

    private void attempt(Consumer<DesignRequest> action) {
        try {
            action.accept(choice.request());
        } catch (IllegalArgumentException wrong) {
            refuse(wrong);
        }
    }

    private void refuse(IllegalArgumentException wrong) {
        previewing.forget();
        preview.refuse(String.valueOf(wrong.getMessage()));
        form.markInvalid(wrong instanceof BlueprintException value ? value.parameter() : "");
        summary.setText("Correct the error to continue.");
        apply.setDisable(true);
    }

    private void apply(DesignRequest request) {
        Addition result = request.result();
        String label = "Add " + choice.starter().title();
        if (!choice.isAdding()) {
            close();
            (request instanceof TemplateRequest ? window.beginWithTemplate() : window.begin()).accept(result.design());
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
}
