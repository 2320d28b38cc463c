package org.quorate.app.panel.monitor;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.CrmMon;

/// Prints what `crm_mon` would print. The lines of what is selected are marked; a click selects what a line is about. Computed only
/// while it is shown.
public final class StatusPanel implements Panel {

    private final DesignSession session;
    private final Selection selection;
    private final Consumer<List<ElementId>> go;
    private final Supplier<Prediction> prediction;
    private final Newest asking;
    private final PendingMark pending;
    private final Label heading = Labels.wrapped("", "status-heading");
    private final ListView<StatusRow> rows = new ListView<>();
    private final Button copy = Buttons.of("Copy", "mdi2c-content-copy", this::copy);
    private final VBox content;
    private final Set<CrmMon.Line> unfolded = new HashSet<>();
    private List<CrmMon.Line> lines = List.of();
    private @Nullable Object about;

    /// @param prediction what to print now
    /// @param source     whether the prediction is that of the present design and events
    /// @param go         selects objects and brings them into view
    public StatusPanel(DesignSession session, Selection selection, Tasks tasks, Supplier<Prediction> prediction,
            ObservableValue<Freshness> source, Consumer<List<ElementId>> go) {
        this.session = session;
        this.selection = selection;
        this.go = go;
        this.prediction = prediction;
        asking = new Newest(tasks);
        ObservableValue<Freshness> freshness = Freshness.worse(source, asking.freshness());
        pending = new PendingMark(freshness);
        copy.disableProperty().bind(freshness.map(now -> now != Freshness.CURRENT));
        heading.setId("status-heading");
        heading.setGraphic(Icons.of("mdi2i-information", "info-icon"));
        heading.setMaxWidth(Double.MAX_VALUE);
        copy.setId("copy-status");
        copy.setMinWidth(Region.USE_PREF_SIZE);
        rows.setId("status-lines");
        rows.setAccessibleText("Predicted output of crm_mon");
        rows.setCellFactory(_ -> new StatusCell(this::isMarked, this::use));
        rows.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER && rows.getSelectionModel().getSelectedItem() != null) {
                use(rows.getSelectionModel().getSelectedItem());
                event.consume();
            }
        });
        VBox.setVgrow(rows, Priority.ALWAYS);
        content = new VBox(heading, rows);
        content.getStyleClass().add("status-panel");
        content.sceneProperty().subscribe(this::refresh);
        session.listen((_, _) -> refresh());
        selection.listen(rows::refresh);
    }

    @Override
    public String id() {
        return "status";
    }

    @Override
    public String title() {
        return "Status";
    }

    @Override
    public String icon() {
        return "mdi2c-console-line";
    }

    @Override
    public Optional<PendingMark> pending() {
        return Optional.of(pending);
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public Optional<Region> accessory() {
        return Optional.of(new HBox(copy));
    }

    @Override
    public void takeFocus() {
        rows.requestFocus();
    }

    public boolean isBusy() {
        return asking.isBusy();
    }

    /// Asks anew if something else is to be printed, and somebody sees it.
    public void refresh() {
        if (content.getScene() == null) {
            return;
        }
        Prediction wanted = prediction.get();
        if (!wanted.about().equals(about)) {
            about = wanted.about();
            asking.run(wanted.answer(), answer -> {
                heading.setText("Predicted crm_mon output " + wanted.moment() + ".");
                lines = answer;
                fill();
            });
        }
    }

    private void fill() {
        List<StatusRow> now = StatusRow.of(lines, unfolded);
        if (!now.equals(rows.getItems())) {
            rows.getItems().setAll(now);
        }
    }

    private void use(StatusRow row) {
        if (row.isFold()) {
            CrmMon.Line first = row.lines().getFirst();
            if (!unfolded.remove(first)) {
                unfolded.add(first);
            }
            fill();
            return;
        }
        List<ElementId> meant = row.lines().getFirst().about().stream().flatMap(name -> element(name).stream()).distinct().toList();
        if (!meant.isEmpty()) {
            go.accept(meant);
        }
    }

    private Optional<ElementId> element(String name) {
        Facts facts = session.facts();
        return facts.resources().find(name).map(Resource::id)
                .or(() -> facts.nodes().find(name).map(node -> node.machine().orElse(node.element())));
    }

    private boolean isMarked(StatusRow row) {
        if (selection.isEmpty()) {
            return false;
        }
        Set<String> selected = names();
        return row.names().anyMatch(selected::contains);
    }

    /// of what is selected, as `crm_mon` knows it: a host by the node on it, a VM by its resource and its node
    private Set<String> names() {
        Facts facts = session.facts();
        Map<ElementId, List<Node>> nodes =
                facts.nodes().all().stream().collect(Collectors.groupingBy(node -> node.machine().orElse(node.element())));
        return selection.elements().stream().flatMap(element -> {
            Stream<Node> known = Stream.concat(nodes.getOrDefault(element.id(), List.of()).stream(),
                    facts.nodes().all().stream().filter(node -> node.element().equals(element.id())));
            return element instanceof Resource ? Stream.concat(Stream.of(element.name()), known.map(Node::name)) : known.map(Node::name);
        }).collect(Collectors.toSet());
    }

    /// All of it, as a terminal has it.
    private void copy() {
        Copied.text(lines.stream().map(CrmMon.Line::printed).collect(Collectors.joining("\n", "", "\n")));
    }
}
