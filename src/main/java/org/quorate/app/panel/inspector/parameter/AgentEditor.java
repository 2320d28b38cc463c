package org.quorate.app.panel.inspector.parameter;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.app.panel.inspector.editor.Changes;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.widget.control.AgentList;
import org.quorate.app.widget.control.Buttons;
import org.quorate.model.AgentName;
import org.quorate.text.Search;

/// An agent's name, typed or chosen from a list that is searched by names and by what agents do.
public final class AgentEditor implements Editor<AgentName> {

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

    private void open() {
        AgentCatalogue catalogue = context.agents().get();
        AgentList list = new AgentList("Search by name or description",
                text -> matching(catalogue, text).stream().map(entry -> row(entry, catalogue)).toList(), changed::accept);
        Bounds bounds = choose.localToScreen(choose.getBoundsInLocal());
        list.show(choose, bounds.getMaxX() - AgentList.WIDTH - 20, bounds.getMaxY());
    }

    /// All words have to be there, in the name or in the text.
    static List<AgentCatalogue.Entry> matching(AgentCatalogue catalogue, String search) {
        return Search.in(catalogue.entries(), entry -> entry.name().type(), entry -> AgentDescriptions.bundled().describe(entry.name()).searchWords(),
                entry -> entry.name() + " " + entry.text(), search).toList();
    }

    private static AgentList.Row row(AgentCatalogue.Entry entry, AgentCatalogue catalogue) {
        return new AgentList.Row(entry.name(), entry.name() + (catalogue.isInstalled(entry.name()) ? "   installed locally" : ""), entry.text());
    }
}
