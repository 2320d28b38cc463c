package org.quorate.app.view.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.app.task.Newest;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.model.Design;
import org.quorate.model.ServiceGoal;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.headroom.GuestSize;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.headroom.Headroom.Row;
import org.quorate.simulate.headroom.HeadroomSearch;
import org.quorate.simulate.headroom.HeadroomText;
import org.quorate.simulate.headroom.Loss;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;

/// The Capacity tab. Calculates headroom in the background while it is shown.
final class CapacityTab implements TableTab {

    static final String ID = "capacity";

    private record Question(Facts facts, List<ServiceGoal> goals, List<List<Event>> scenario) {

        boolean hasSameDesign(Question other) {
            return facts.equals(other.facts) && goals.equals(other.goals);
        }
    }

    private record Answer(Question question, Headroom headroom, List<Row> rows) {}

    private final TableContext context;
    private final Newest calculating;
    private final CapacityInputs inputs;
    private final CapacityPane pane;
    private final Button export;
    private volatile @Nullable Question wanted;
    private Optional<Answer> answer = Optional.empty();
    private List<List<Event>> scenario = List.of();
    private boolean shown;

    CapacityTab(TableContext context) {
        this.context = context;
        calculating = new Newest(context.tasks());
        inputs = new CapacityInputs(context.session());
        pane = new CapacityPane(inputs.situations(), new PendingMark(calculating.freshness()));
        export = context.export().button(() -> ID, this::lines);
        context.session().listen((_, _) -> update());
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public String title() {
        return "Capacity";
    }

    @Override
    public Region node() {
        return pane;
    }

    @Override
    public List<Node> controls() {
        return List.of(inputs.size(), export);
    }

    @Override
    public void setShown(boolean now) {
        shown = now;
        update();
    }

    @Override
    public void probe(Optional<Probe> probe) {
        inputs.size().setDisable(probe.isPresent());
        inputs.situations().setDisable(probe.isPresent());
        scenario = probe.flatMap(Probe::step).filter(step -> !step.isObserved()).stream()
                .flatMap(step -> Stream.concat(step.past().stream(), Stream.of(step.outcome())))
                .map(Outcome::events).toList();
        update();
    }

    @Override
    public boolean isBusy() {
        return calculating.isBusy();
    }

    private void update() {
        if (!shown) {
            calculating.forget();
            wanted = null;
            return;
        }
        Question question = new Question(context.session().facts(), context.session().design().goals(), scenario);
        if (question.equals(wanted)) {
            return;
        }
        wanted = question;
        GuestSize size = GuestSize.of(question.facts());
        inputs.show(size);
        pane.showCalculating();
        export.setDisable(true);
        Optional<Headroom> known = answer.filter(each -> each.question().hasSameDesign(question)).map(Answer::headroom);
        calculating.run(() -> calculate(question, size, known), result -> {
            answer = Optional.of(result);
            export.setDisable(result.rows().isEmpty());
            pane.show(result.headroom(), result.rows());
        });
    }

    private Answer calculate(Question question, GuestSize size, Optional<Headroom> known) {
        Requirements required = new Requirements(question.facts(), Design.of(question.facts().topology()).withGoals(question.goals()));
        HeadroomSearch search = new HeadroomSearch(question.facts(), required, size, () -> !question.equals(wanted));
        Headroom headroom = known.orElseGet(search::all);
        List<Row> rows = new ArrayList<>(headroom.rows());
        if (!rows.isEmpty() && !question.scenario().isEmpty()) {
            rows.add(search.row(headroom, Loss.scenario(question.scenario())));
        }
        return new Answer(question, headroom, rows);
    }

    private List<List<String>> lines() {
        Answer now = answer.orElseThrow();
        HeadroomText text = new HeadroomText(now.headroom());
        return Stream.concat(Stream.of(text.header()), now.rows().stream().map(text::cells)).toList();
    }
}
