package org.quorate.app.inspector.parameter;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import org.jspecify.annotations.Nullable;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.app.control.Buttons;
import org.quorate.app.inspector.editor.Changes;
import org.quorate.app.inspector.editor.Codec;
import org.quorate.app.inspector.editor.Editor;
import org.quorate.app.inspector.editor.EditorType;
import org.quorate.app.inspector.editor.Editors;
import org.quorate.app.inspector.editor.FormContext;
import org.quorate.model.AgentName;
import org.quorate.text.Search;

/// An agent's name, typed or chosen from a list that is searched by names and by what agents do.
public final class AgentEditor implements Editor<AgentName> {

    /// rows that stay in view above the chosen one
    private static final int ABOVE = 3;

    private final FormContext context;
    private final Changes<AgentName> changed;
    private final Editor<AgentName> line;
    private final Button choose = Buttons.icon("choose-agent", "mdi2m-magnify", "Choose an agent", this::open);
    private final HBox node;

    private AgentEditor(FormContext context, Changes<AgentName> changed) {
        this.context = context;
        this.changed = changed;
        line = Editors.line(new Codec<>(text -> read(text, context.agents().get()),
                agent -> agent.equals(AgentName.OF_TEMPLATE) ? "" : agent.toString(), ""), "name, such as nginx").create(context, changed);
        choose.getStyleClass().add("small");
        HBox.setHgrow(line.node(), Priority.ALWAYS);
        node = new HBox(line.node(), choose);
        node.getStyleClass().add("field-line");
    }

    public static EditorType<AgentName> type() {
        return AgentEditor::new;
    }

    /// A name alone is enough where the program knows an agent that is called so.
    static AgentName read(String text, AgentCatalogue catalogue) {
        if (text.isBlank()) {
            return AgentName.OF_TEMPLATE;
        } else if (text.contains(":")) {
            return AgentName.parse(text);
        }
        List<AgentName> called = catalogue.entries().stream().map(AgentCatalogue.Entry::name).filter(name -> name.type().equalsIgnoreCase(text.strip())).toList();
        return called.stream().filter(name -> name.provider().equals(Optional.of("heartbeat"))).findFirst().or(() -> called.stream().findFirst())
                .orElseThrow(() -> new IllegalArgumentException("Unknown agent " + text.strip() + ". Click the search button to find an agent."));
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public boolean isWide() {
        return true;
    }

    @Override
    public void show(AgentName value) {
        if (value.equals(AgentName.OF_TEMPLATE)) {
            line.showNothing("from the template");
        } else {
            line.show(value);
        }
    }

    @Override
    public void showNothing(String hint) {
        line.showNothing(hint);
    }

    /// A list of its own: ControlsFX searches names alone, and this one also what agents do.
    private void open() {
        Popup popup = new Popup();
        popup.setAutoHide(true);
        TextField search = new TextField();
        search.setId("agent-search");
        search.setPromptText("Search by name or description");
        ListView<AgentCatalogue.Entry> list = new ListView<>();
        list.setId("agent-list");
        list.setPrefSize(460, 320);
        AgentCatalogue catalogue = context.agents().get();
        list.setCellFactory(view -> cell(catalogue));
        Runnable filter = () -> {
            list.getItems().setAll(matching(catalogue, search.getText()));
            list.getSelectionModel().selectFirst();
        };
        search.textProperty().subscribe(text -> filter.run());
        Runnable take = () -> {
            AgentCatalogue.Entry entry = list.getSelectionModel().getSelectedItem();
            if (entry != null) {
                popup.hide();
                changed.accept(entry.name());
            }
        };
        list.setOnMouseClicked(event -> take.run());
        VBox box = new VBox(search, list);
        box.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            switch (event.getCode()) {
                case ENTER -> take.run();
                case DOWN -> list.getSelectionModel().selectNext();
                case UP -> list.getSelectionModel().selectPrevious();
                default -> {
                    return;
                }
            }
            if (popup.isShowing()) {
                list.scrollTo(Math.max(0, list.getSelectionModel().getSelectedIndex() - ABOVE));
            }
            // else the key goes on to the button that has opened the list
            event.consume();
        });
        box.getStyleClass().addAll("agent-chooser", "context-menu");
        popup.getContent().setAll(box);
        Bounds bounds = choose.localToScreen(choose.getBoundsInLocal());
        popup.show(choose, bounds.getMaxX() - 480, bounds.getMaxY());
        search.requestFocus();
    }

    /// All words have to be there, in the name or in the text.
    static List<AgentCatalogue.Entry> matching(AgentCatalogue catalogue, String search) {
        return Search.in(catalogue.entries(), entry -> entry.name().type(), entry -> AgentDescriptions.bundled().describe(entry.name()).searchWords(),
                entry -> entry.name() + " " + entry.text(), search).toList();
    }

    private static ListCell<AgentCatalogue.Entry> cell(AgentCatalogue catalogue) {
        return new ListCell<>() {
            @Override
            protected void updateItem(AgentCatalogue.@Nullable Entry entry, boolean empty) {
                super.updateItem(entry, empty);
                if (empty || entry == null) {
                    setGraphic(null);
                    return;
                }
                Label name = new Label(entry.name() + (catalogue.isInstalled(entry.name()) ? "   installed locally" : ""));
                name.getStyleClass().add("mono");
                Label text = new Label(entry.text());
                text.getStyleClass().add("muted");
                setGraphic(new VBox(name, text));
            }
        };
    }
}
