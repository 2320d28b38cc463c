package org.quorate.app.view.services;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.DiagramModel;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.compose.Offer;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.export.svg.ServicesPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.Vertex;
import org.quorate.model.ElementId;
import org.quorate.simulate.whatif.playback.Snapshot;

/// The state of the Services view: the user's choices, and the diagram.
public final class ServicesModel extends DiagramModel<ServicesDiagram> {

    private final Newest layout;
    private final Newest preparation;
    private final RowCache cache = new RowCache();
    private ServiceOptions options = ServiceOptions.INITIAL;
    private @Nullable Result result;

    private record Input(Meaning meaning, List<Finding> findings, ServiceOptions options) {

        boolean isSame(Input other) {
            return meaning.facts() == other.meaning.facts() && findings.equals(other.findings) && options.equals(other.options);
        }

        ServicesDiagram diagram(RowCache cache) {
            return new ServicesDiagram(meaning.facts(), findings, options, cache);
        }

        Input with(ServiceOptions other) {
            return new Input(meaning, findings, other);
        }
    }

    /// @param shown the normal diagram, or its what-if step
    private record Result(Input input, ServicesDiagram normal, ServicesDiagram shown) {
    }

    ServicesModel(DesignSession session, Selection selection, Tasks tasks) {
        super(session, selection);
        layout = new Newest(tasks);
        preparation = new Newest(tasks);
    }

    @Override
    public Optional<ServicesDiagram> diagram() {
        return Optional.ofNullable(result).map(Result::shown);
    }

    /// Returns the diagram if it shows the present design, so that edits can be based on it.
    Optional<ServicesDiagram> editable() {
        return diagram().filter(diagram -> probe().isEmpty() && diagram.facts() == session().facts());
    }

    /// Returns the vertices that show selected objects, in the order of selection.
    List<Vertex> selected() {
        return diagram().stream()
                .flatMap(diagram -> selection().ids().stream().flatMap(id -> diagram.outline().graph().showing(id).stream())
                        .map(Vertex::key).distinct().map(diagram.outline().graph()::vertex)).toList();
    }

    ServiceOptions options() {
        return options;
    }

    void choose(ServiceOptions next) {
        options = next;
        update();
    }

    ServicesPicture picture() {
        return new ServicesPicture(options, findings(), probe().flatMap(Probe::step));
    }

    @Override
    protected void forget() {
        result = null;
        choose(ServiceOptions.INITIAL);
    }

    @Override
    public ObservableValue<Freshness> freshness() {
        return layout.freshness();
    }

    @Override
    public boolean isBusy() {
        return layout.isBusy() || preparation.isBusy();
    }

    /// Commits an offer and selects its result.
    void commit(Offer offer, Runnable shown) {
        if (session().commit(offer.edit())) {
            selection().set(offer.shows());
            expose(offer.shows(), shown);
        }
    }

    @Override
    protected void update() {
        if (!isActive()) {
            layout.forget();
            return;
        }
        Input input = new Input(session().meaning(), findings(), options);
        Optional<Result> known = Optional.ofNullable(result);
        Optional<Snapshot> step = probe().flatMap(Probe::step);
        // An edit must not fold the selected stack away.
        Set<ElementId> exposed =
                wanted().isEmpty() && known.filter(each -> each.normal().facts() != session().facts()).isPresent() ? selection().ids()
                        : wanted();
        layout.run(() -> lay(input, known, exposed, step), this::show);
    }

    private Result lay(Input input, Optional<Result> known, Set<ElementId> exposed, Optional<Snapshot> step) {
        ServicesDiagram diagram =
                known.filter(each -> each.input().isSame(input)).map(Result::normal).orElseGet(() -> input.diagram(cache));
        ServiceOptions revealing = diagram.outline().revealing(exposed);
        if (!revealing.equals(diagram.outline().options())) {
            diagram = input.with(revealing).diagram(cache);
        }
        return new Result(input.with(revealing), diagram, step.map(diagram::at).orElse(diagram));
    }

    private void show(Result next) {
        result = next;
        options = next.input().options();
        arrived();
        if (!preparation.isBusy() && next.normal().layout().rows().stream().anyMatch(ServiceLayout.Row::collapsed)) {
            Input whole = next.input().with(options.withLanes(false));
            preparation.run(() -> whole.diagram(cache), _ -> {});
        }
    }
}
