package org.quorate.app.view.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.DiagramModel;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.export.svg.ClusterPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.simulate.whatif.playback.Snapshot;

/// The state of the Cluster view: the user's choices, and the diagram.
public final class ClusterModel extends DiagramModel<ClusterDiagram> {

    private final Newest layout;
    private ClusterChoices choices = ClusterChoices.INITIAL;
    private Optional<ClusterDiagram> diagram = Optional.empty();
    /// The key of the box that was chosen last. The selection cannot tell the replicas of a bundle apart.
    private String cursor = "";

    ClusterModel(DesignSession session, Selection selection, Tasks tasks) {
        super(session, selection);
        layout = new Newest(tasks);
    }

    @Override
    public Optional<ClusterDiagram> diagram() {
        return diagram;
    }

    /// Returns whether the diagram shows the present design, so that edits can be based on it.
    boolean isEditable() {
        return probe().isEmpty() && diagram.filter(each -> each.facts() == session().facts()).isPresent();
    }

    Stream<ClusterLayout.Spot> spots() {
        return diagram.stream().flatMap(each -> each.layout().spots().stream());
    }

    Stream<ShownNode> nodes() {
        return spots().flatMap(spot -> spot.box().nodes().stream());
    }

    Stream<ShownNode> selected() {
        return nodes().filter(node -> node.isAmong(selection().ids()));
    }

    /// Returns the box that the keyboard acts on.
    Optional<ClusterLayout.Spot> current() {
        return spots().filter(spot -> spot.box().key().equals(cursor) && selection().ids().containsAll(spot.box().ids())).findFirst()
                .or(() -> selection().primary().flatMap(id -> spots().filter(spot -> spot.box().shows(Set.of(id))).findFirst()));
    }

    void moveCursor(String key) {
        cursor = key;
    }

    ClusterChoices choices() {
        return choices;
    }

    void choose(ClusterChoices next, Runnable shown) {
        choices = next;
        expose(List.of(), shown);
    }

    ClusterPicture picture() {
        return new ClusterPicture(choices, findings(), probe().flatMap(Probe::step));
    }

    @Override
    protected void forget() {
        diagram = Optional.empty();
        choices = ClusterChoices.INITIAL;
        update();
    }

    @Override
    public ObservableValue<Freshness> freshness() {
        return layout.freshness();
    }

    @Override
    public boolean isBusy() {
        return layout.isBusy();
    }

    @Override
    protected void update() {
        if (!isActive()) {
            layout.forget();
            return;
        }
        Meaning meaning = session().meaning();
        List<Finding> found = findings();
        ClusterChoices chosen = choices;
        Optional<Snapshot> step = probe().flatMap(Probe::step);
        layout.run(
                () -> new ClusterDiagram(step.map(Snapshot::facts).orElse(meaning.facts()), found, chosen, step),
                next -> {
                    diagram = Optional.of(next);
                    arrived();
                });
    }
}
