package org.quorate.app.panel.problems;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Painted;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;

/// Lists what is wrong, by what has to be corrected. Selecting a row selects its objects and brings them into view; an opened one says why,
/// tries its remedies and lets it be accepted.
public final class ProblemsPanel implements Panel {

    private final DesignSession session;
    private final Selection selection;
    private final Derived<?, CheckResult> check;
    private final Function<Design, Checker> checker;
    private final Actions actions;
    private final Consumer<String> field;
    private final Runnable goalData;
    private final Newest judging;
    private final ProblemRows rows;
    private final ProblemFilter filter;
    private final UnjudgedFoot foot;
    private final Label empty = Labels.of("", "muted", "empty-state");
    private final VBox content;
    /// The rows follow the check only after the findings are grouped.
    private final ObjectProperty<Freshness> freshness = new SimpleObjectProperty<>(Freshness.ABSENT);
    private final PendingMark pending = new PendingMark(freshness);
    private final ReadOnlyIntegerWrapper count = new ReadOnlyIntegerWrapper();
    private boolean waiting;

    /// What the panel asks of the window.
    ///
    /// @param go     selects an object and brings it into view
    /// @param reveal brings the objects of a finding into view
    /// @param room   asks for a height
    /// @param field  puts the cursor into a field of the inspector, by its component
    /// @param remedy applies a remedy that was not shown
    /// @param goalData asks for the data that the goals lack
    public record Requests(Consumer<ElementId> go, Consumer<Finding> reveal, DoubleConsumer room, Consumer<String> field,
            Consumer<Fix> remedy, Runnable goalData) {
    }

    /// @param checker by which a design is judged
    public ProblemsPanel(DesignSession session, Selection selection, Derived<?, CheckResult> check, Function<Design, Checker> checker, Tasks tasks,
                         Actions actions, Requests requests) {
        this.session = session;
        this.selection = selection;
        this.check = check;
        this.checker = checker;
        this.actions = actions;
        field = requests.field();
        goalData = requests.goalData();
        judging = new Newest(tasks);
        rows = new ProblemRows(session, tasks, new ProblemRows.Requests(finding -> {
            selection.set(finding.subjects().stream().filter(session.design().topology().elements()::contains).toList());
            requests.reveal().accept(finding);
        }, requests.go(), height -> requests.room().accept(height == 0 ? 0 : height + foot().getHeight()), actions::run, field,
                requests.remedy()));
        // two findings may be about the same objects, so that the selection stays
        rows.view().getSelectionModel().selectedItemProperty().subscribe((_, _) -> actions.refresh());
        filter = new ProblemFilter(rows::arrange);
        foot = new UnjudgedFoot(session, this::tell);
        rows.view().setPlaceholder(empty);
        VBox.setVgrow(rows.view(), Priority.ALWAYS);
        content = new VBox(rows.view(), foot);
        check.listen(this::follow);
        follow();
    }

    private UnjudgedFoot foot() {
        return foot;
    }

    @Override
    public String id() {
        return "problems";
    }

    @Override
    public String title() {
        return "Findings";
    }

    @Override
    public String icon() {
        return "mdi2a-alert";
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
        return Optional.of(filter);
    }

    @Override
    public Optional<ReadOnlyIntegerProperty> count() {
        return Optional.of(count.getReadOnlyProperty());
    }

    @Override
    public void takeFocus() {
        rows.view().requestFocus();
    }

    /// Whether findings are being grouped or remedies tried.
    public boolean isBusy() {
        return waiting || judging.isBusy() || rows.isBusy();
    }

    /// Selects the next or previous row, round and round.
    public void step(int by) {
        rows.step(by);
    }

    /// Shows a finding with its reason.
    public void open(Finding finding) {
        rows.open(finding);
    }

    /// Whether the selected row has a remedy.
    public boolean hasRemedy() {
        return rows.selected().filter(row -> !(row instanceof Row.Accepted) && (!row.finding().fixes().isEmpty()
                || row.finding().has(Trait.ADVISED)
                || RemedyPart.command(row.finding()).isPresent())).isPresent();
    }

    /// Applies the remedy of the selected row, or shows it first where it asks something or brings a new finding.
    public void remedy() {
        rows.selected().ifPresent(rows::remedy);
    }

    /// The old rows stay, marked as pending, until the new ones are there.
    private void follow() {
        if (check.value().isEmpty()) {
            clear();
        } else if (freshness.get() == Freshness.CURRENT) {
            freshness.set(Freshness.PENDING);
        }
        judging.forget();
        Scene scene = content.getScene();
        if (scene == null || scene.getWindow() == null || !scene.getWindow().isShowing()) {
            // a hidden window gets no further frame
            waiting = false;
            judge();
        } else if (check.isStale()) {
            judge();
        } else if (!waiting) {
            // the marks on the canvas first: new rows take a third of a frame
            waiting = true;
            Painted.handedOver(scene, () -> {
                waiting = false;
                judge();
            });
        }
    }

    private void judge() {
        if (!check.isStale()) {
            Design design = session.design();
            Facts facts = session.facts();
            check.value().ifPresent(result -> count.set(result.findings().size()));
            check.value().ifPresent(result -> judging.run(() -> Judged.of(design, facts, checker.apply(design), result), this::show));
        }
    }

    private void clear() {
        Optional<String> failure = check.failureText();
        freshness.set(failure.isPresent() ? Freshness.CURRENT : Freshness.ABSENT);
        empty.setText(failure.map("The check failed. "::concat).orElse(""));
        count.set(0);
        filter.setVisible(false);
        foot.setVisible(false);
        rows.clear();
    }

    private void show(Judged judged) {
        freshness.set(Freshness.CURRENT);
        filter.setVisible(true);
        foot.setVisible(true);
        CheckResult result = judged.result();
        empty.setText(result.findings().isEmpty() && result.muted().isEmpty() ? "No findings." : "No findings match the filter.");
        filter.show(result);
        foot.show(judged);
        rows.show(judged);
        actions.refresh();
    }

    private void tell(MissingFact fact) {
        switch (fact.place().orElseThrow()) {
            case GOALS -> goalData.run();
            case FILE -> actions.run(Command.IMPORT_INTO);
            case ADDRESSES -> actions.run(Command.NUMBER_ADDRESSES);
            case DESIGN, CLUSTER_GOALS -> edit(List.of(), fact);
            case QUORUM_DEVICE -> edit(session.design().topology().all(QuorumDevice.class).map(QuorumDevice::id).toList(), fact);
            case HOSTS -> editHosts(fact);
        }
    }

    /// Without hosts, the first missing fact is the host of a node.
    private void editHosts(MissingFact fact) {
        Topology topology = session.design().topology();
        List<ElementId> hosts = topology.all(Host.class).map(Host::id).toList();
        if (hosts.isEmpty()) {
            selection.set(topology.all(ClusterNode.class).limit(1).map(ClusterNode::id).toList());
            field.accept("machine");
        } else {
            edit(hosts, fact);
        }
    }

    private void edit(List<ElementId> elements, MissingFact fact) {
        selection.set(elements);
        field.accept(fact.field());
    }
}
