package org.quorate.app.panel.inspector.node;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.panel.fencing.FencingPanel;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.model.ElementId;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundEntry;

/// The sections "Fencing levels" and "If the node fails", and apart from them "Connections". Computes their content in the background.
public final class NodeSections extends VBox {

    private static final int FIRST_PEERS = 8;

    private final DesignSession session;
    private final Actions actions;
    private final Consumer<ElementId> go;
    private final Newest asking;
    private final VBox found = new VBox(4);
    private final VBox peers = new VBox(6);
    private final VBox levels = new VBox(4);
    private final VBox effects = new VBox(4);
    private final Hyperlink setUp = new Hyperlink("Set up fencing…");
    private final Button addGoal;
    private final FoldingSection connections = new FoldingSection("Connections", peers);
    private final FoldingSection fencing = new FoldingSection("Fencing levels", levels).with(setUp);
    private final FoldingSection failure;
    private Optional<Node> asked = Optional.empty();
    private Optional<Meaning> askedIn = Optional.empty();

    public NodeSections(DesignSession session, Tasks tasks, Actions actions, Consumer<ElementId> go) {
        super(10);
        this.session = session;
        this.actions = actions;
        this.go = go;
        asking = new Newest(tasks);
        Button simulate = Buttons.of(Command.FAIL_SELECTION.text(), "mdi2f-flask-outline", this::simulate);
        simulate.setId("node-simulate");
        simulate.getStyleClass().add("small");
        addGoal = Buttons.of(Command.ADD_GOAL.text(), "mdi2t-target", () -> actions.run(Command.ADD_GOAL));
        addGoal.setId("node-add-goal");
        addGoal.getStyleClass().add("small");
        failure = new FoldingSection("", new VBox(6, effects, new HBox(8, simulate, addGoal)));
        setUp.setId("node-set-up-fencing");
        setUp.setOnAction(_ -> actions.run(Command.FENCE_ALL));
        new PendingMark(asking.freshness()).apply(this, connections);
        setId("node-sections");
        peers.setId("node-connections");
        levels.setId("node-levels");
        effects.setId("node-failure");
        found.setId("node-found");
        getChildren().addAll(found, fencing, failure);
        connections.visibleProperty().bind(visibleProperty());
        connections.managedProperty().bind(managedProperty());
        List.of(found, fencing, failure, setUp).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        getChildren().forEach(section -> ((Region) section).setMinHeight(USE_PREF_SIZE));
    }

    /// Returns the node that an object defines, or that runs on it.
    private static Optional<Node> nodeOf(ElementId id, Facts facts) {
        return facts.nodes().all().stream().filter(node -> node.element().equals(id)).findFirst().or(() -> facts.nodes().on(id));
    }

    public Region connections() {
        return connections;
    }

    public boolean isBusy() {
        return asking.isBusy();
    }

    /// The last content for the same node stays until the new one is ready.
    public void show(ElementId id) {
        Meaning meaning = session.meaning();
        Optional<Node> node = nodeOf(id, meaning.facts());
        if (node.equals(asked) && askedIn.equals(Optional.of(meaning))) {
            return;
        }
        if (node.isEmpty() || !node.map(Node::element).equals(asked.map(Node::element))) {
            setVisible(false);
            setManaged(node.isPresent());
        }
        asked = node;
        askedIn = Optional.of(meaning);
        node.ifPresentOrElse(each -> asking.run(() -> NodeSummary.of(meaning, each), summary -> fill(each, summary)), asking::forget);
    }

    /// Fails the same object as the summary does: the host or VM, if the design has one.
    private void simulate() {
        asked.flatMap(Node::machine).ifPresent(go);
        actions.run(Command.FAIL_SELECTION);
    }

    private void fill(Node node, NodeSummary summary) {
        setVisible(true);
        // A lesson disables these commands when their results would give its answer away.
        actions.find(Command.PANEL_FENCING).ifPresent(action -> fencing.visibleProperty().bind(action.enabledProperty()));
        actions.find(Command.FAIL_SELECTION).ifPresent(action -> failure.visibleProperty().bind(action.enabledProperty()));
        setUp.setVisible(node.kind() != Node.Kind.GUEST);
        addGoal.setVisible(node.kind() == Node.Kind.GUEST);
        actions.find(Command.ADD_GOAL).ifPresent(action -> addGoal.disableProperty().bind(action.enabledProperty().map(on -> !on)));
        connections.note(summary.note());
        if (peers.getChildren().isEmpty() || summary.peers().isEmpty()) {
            connections.fold(summary.peers().isEmpty());
        }
        showPeers(summary.peers(), FIRST_PEERS);
        levels.getChildren().setAll(summary.levels().stream().map(NodeSections::level).toList());
        if (summary.levels().isEmpty() || session.status().isPresent()) {
            levels.getChildren().add(Labels.wrapped(summary.fencing(), "muted"));
        }
        found.getChildren().setAll(summary.found().stream().map(NodeSections::found).toList());
        found.setVisible(!summary.found().isEmpty());
        failure.note(session.status().isPresent() ? StartState.of(session.facts()).name() : "");
        failure.title("If %s fails".formatted(summary.name()));
        effects.getChildren()
                .setAll(summary.effects().stream().map(each -> new HBox(8, Icons.of(each.icon()), Labels.wrapped(each.text()))).toList());
    }

    private static HBox found(FoundEntry entry) {
        FontIcon icon = entry.kind().isFailure() ? Icons.of("mdi2a-alert-octagon", "error-icon") : Icons.of("mdi2i-information-outline");
        return new HBox(8, icon, Labels.wrapped(StartState.AS_FOUND + ": " + entry.text()));
    }

    private void showPeers(List<NodeSummary.Peer> all, int limit) {
        peers.getChildren().setAll(all.stream().limit(limit).map(this::peer).toList());
        if (all.size() > limit) {
            Hyperlink more = new Hyperlink("Show all " + all.size());
            more.setOnAction(_ -> showPeers(all, all.size()));
            peers.getChildren().add(more);
        }
    }

    private HBox peer(NodeSummary.Peer peer) {
        Hyperlink name = new Hyperlink(peer.name());
        session.design().topology().find(peer.element())
                .ifPresent(element -> name.setGraphic(Kinds.icon(Kinds.of(element, session.facts()), 16)));
        name.setMnemonicParsing(false);
        name.setOnAction(_ -> go.accept(peer.element()));
        return row(name, Labels.wrapped(peer.detail(), "muted"));
    }

    private static HBox level(NodeSummary.Level level) {
        Label method = new Label(level.method(), Labels.of(level.index(), "node-level"));
        method.setMinWidth(USE_PREF_SIZE);
        Label verdict = new Label("", FencingPanel.icon(level.verdict()));
        verdict.setAccessibleText(level.verdict().text());
        Hints.on(verdict, level.devices() + ": " + level.verdict().text());
        HBox row = row(method, Labels.name(level.devices(), "muted"));
        row.getChildren().add(verdict);
        return row;
    }

    private static HBox row(Region first, Label right) {
        right.setMaxWidth(Double.MAX_VALUE);
        right.setAlignment(Pos.CENTER_RIGHT);
        HBox.setHgrow(right, Priority.ALWAYS);
        HBox row = new HBox(8, first, right);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
