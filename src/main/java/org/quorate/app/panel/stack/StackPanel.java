package org.quorate.app.panel.stack;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Links;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.app.widget.words.RoleWords;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.text.Names;

/// Shows for the selected node which daemons run there and who talks to whom, beside an example of each other kind of node. Computed only
/// while it is shown.
public final class StackPanel implements Panel {

    private static final PseudoClass POINTED = PseudoClass.getPseudoClass("pointed");
    private static final double WIDE = 700;
    private static final double INSETS = 38;
    private static final double TASK = 390;

    private final DesignSession session;
    private final Selection selection;
    private final Newest placing;
    private final PendingMark pending;
    private final Label name = Labels.of("", "object-name");
    private final Label role = Labels.wrapped("", "muted");
    private final HBox head = new HBox();
    private final VBox told = new VBox();
    private final FlowPane daemons = new FlowPane();
    private final StackDiagram diagram;
    private final VBox column = new VBox();
    private final ScrollPane scroll = new ScrollPane(column);
    private @Nullable Meaning placed;
    private Placement placement = new Placement(java.util.Map.of());

    /// @param go selects objects and brings them into view
    public StackPanel(DesignSession session, Selection selection, Tasks tasks, Consumer<List<ElementId>> go) {
        this.session = session;
        this.selection = selection;
        placing = new Newest(tasks);
        pending = new PendingMark(placing.freshness());
        diagram = new StackDiagram(go, this::point);
        head.getStyleClass().add("inspector-head");
        name.setId("stack-title");
        role.setId("stack-role");
        told.getStyleClass().add("stack-told");
        daemons.getStyleClass().add("stack-daemons");
        Arrays.stream(Daemon.values()).forEach(daemon -> {
            HBox row = new HBox(Labels.of(daemon.word(), "mono", "daemon-word"), Labels.wrapped(daemon.task()));
            row.getStyleClass().add("daemon-row");
            row.setUserData(daemon);
            daemons.getChildren().add(row);
        });
        column.getStyleClass().add("stack");
        column.getChildren().addAll(head, diagram, told, Labels.of("Daemons", "strong"), daemons);
        scroll.setId("stack");
        scroll.setFitToWidth(true);
        scroll.sceneProperty().subscribe(this::refresh);
        scroll.widthProperty().subscribe(this::show);
        session.listen((_, _) -> refresh());
        selection.listen(this::show);
    }

    @Override
    public String id() {
        return "stack";
    }

    @Override
    public String title() {
        return "Node daemons";
    }

    @Override
    public String icon() {
        return "mdi2l-layers-outline";
    }

    @Override
    public Optional<PendingMark> pending() {
        return Optional.of(pending);
    }

    @Override
    public Region content() {
        return scroll;
    }

    public boolean isBusy() {
        return placing.isBusy();
    }

    /// Where everything runs is asked anew when the design means something else.
    private void refresh() {
        Meaning meaning = session.meaning();
        if (scroll.getScene() != null && meaning != placed) {
            placed = meaning;
            placing.run(() -> StartState.of(meaning.facts()).present(), answer -> {
                placement = answer;
                show();
            });
        }
    }

    private void show() {
        if (scroll.getScene() == null || placing.isBusy()) {
            return;
        }
        Facts facts = session.facts();
        double room = scroll.getWidth() - INSETS;
        Optional<StackView> view = StackView.of(facts, placement, selected(facts), scroll.getWidth() >= WIDE);
        column.getChildren().stream().skip(1).forEach(part -> part.setVisible(view.isPresent()));
        Kind kind = view.flatMap(each -> each.columns().stream().filter(column -> column.node().equals(each.selected())).findFirst())
                .map(StackColumn::kind).orElse(Kind.CLUSTER_NODE);
        Region bar = new Region();
        bar.getStyleClass().addAll("kind-bar", kind.style());
        head.getChildren().setAll(bar, Kinds.icon(kind, 26), new VBox(name, role));
        name.setText(view.map(each -> each.selected().name()).orElse("No nodes yet"));
        role.setText(view.map(each -> RoleWords.of(each.selected(), facts, placement)).orElse("Drag a cluster node onto the canvas."));
        told.getChildren().clear();
        view.ifPresent(each -> {
            diagram.show(each, Links.of(facts).count(), room);
            tell(each, facts);
        });
        daemons.getChildren().forEach(row -> ((Region) row).setPrefWidth(room >= 2 * TASK + 20 ? TASK : room));
    }

    /// The node that is selected, that a selected machine is, or on which a selected resource runs.
    private Optional<Node> selected(Facts facts) {
        return selection.elements().stream().flatMap(element -> Stream.of(
                facts.nodes().all().stream()
                        .filter(node -> node.element().equals(element.id()) || node.machine().filter(element.id()::equals).isPresent())
                        .findFirst(),
                placement.node(element.name()).flatMap(facts.nodes()::find)).flatMap(Optional::stream)).findFirst();
    }

    private void tell(StackView view, Facts facts) {
        if (view.hasRing()) {
            List<String> links = new ArrayList<>();
            int count = Math.max(1, Links.of(facts).count());
            IntStream.range(0, count).forEach(link -> links
                    .add(Links.of(facts).network(link).flatMap(facts.topology()::find).map(Element::name).orElse("Corosync link " + link)));
            String udp =
                    IntStream.range(0, count).mapToObj(link -> String.valueOf(Links.of(facts).port(link))).collect(Collectors.joining(
                            ", "));
            tell("1", "%s, UDP %s".formatted(Names.listed(links), udp),
                    "Corosync tracks membership. Only cluster nodes vote: %s. Corosync supports about 32 nodes."
                            .formatted(Names.first(facts.nodes().clusterNodes().stream().map(Node::name).toList(), 4)));
        }
        List<String> ports =
                facts.remotes().stream().filter(remote -> view.columns().stream().anyMatch(column -> column.node().equals(remote.node())))
                        .map(Remote::port).distinct().toList();
        if (!ports.isEmpty()) {
            tell(view.connectionNote(), "TCP %s, authenticated with the shared authkey".formatted(Names.listed(ports)),
                    "The cluster node that runs the connection starts, monitors and stops resources on the remote or guest node."
                            + " The cluster node always opens the connection.");
        }
    }

    private void tell(String number, String title, String text) {
        HBox row = new HBox(Labels.of(number, "stack-badge"), new VBox(Labels.wrapped(title, "strong"), Labels.wrapped(text, "muted")));
        row.getStyleClass().add("stack-explanation");
        told.getChildren().add(row);
    }

    /// Marks a daemon wherever it stands.
    private void point(Optional<Daemon> daemon) {
        Stream.of(diagram.getChildren(), daemons.getChildren()).flatMap(List::stream).filter(node -> node.getUserData() != null)
                .forEach(node -> node.pseudoClassStateChanged(POINTED, daemon.filter(node.getUserData()::equals).isPresent()));
    }
}
