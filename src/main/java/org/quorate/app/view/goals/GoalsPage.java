package org.quorate.app.view.goals;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import javafx.animation.PauseTransition;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.document.GoalTask;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.impact.Services;

/// Connects the matrix, its side panel and the background search. Results of an earlier design stay, dimmed, until new ones arrive.
/// The matrix gets the new verdicts first. The side panel and the footer wait for their explanations.
final class GoalsPage extends BorderPane {

    private final GoalTask task;
    private final GoalEditing editing;
    private final GoalNavigation navigation;
    private final GoalsHeader header;
    private final GoalGrid grid = new GoalGrid(new GoalGrid.Requests(this::leave, this::moved, this::toggle, this::play));
    private final GoalsFooter footer;
    private final GoalDetails details;
    private final ScrollPane side;
    private final PauseTransition patience = new PauseTransition(PendingMark.PATIENCE);
    private Optional<GoalTask.Result> shown = Optional.empty();
    /// With the columns that [#table] omits.
    private Optional<GoalTable> whole = Optional.empty();
    private Optional<GoalTable> table = Optional.empty();
    /// Until the user chooses a cell or works in its side panel, the worst one is current.
    private boolean isChosen;
    /// Whether the side panel lists the missing data of all goals instead of the current cell.
    private boolean isAsking;
    /// Whether an answer took the focus from the side panel, which gets it back with the next questions.
    private boolean wasAnswering;
    /// What the side panel showed last. It keeps its scroll position while that stays the same.
    private Optional<Object> topic = Optional.empty();

    GoalsPage(GoalTask task, GoalEditing editing, GoalNavigation navigation, GoalDetails details) {
        this.task = task;
        this.editing = editing;
        this.navigation = navigation;
        this.details = details;
        header = new GoalsHeader(editing, task);
        footer = new GoalsFooter(details, this::askForMissingData);
        CheckBox restarts = GoalControls.box("goals-restarts", "Always show return and cold start", task.includesRestarts());
        restarts.setMinWidth(USE_PREF_SIZE);
        restarts.setOnAction(_ -> task.setIncludesRestarts(restarts.isSelected()));
        Label note = Labels.wrapped(GoalTable.NOTE + "; press Space to require or release one.", "muted");
        VBox below = new VBox(4, note, restarts);
        below.setMinHeight(USE_PREF_SIZE);
        VBox main = new VBox(header, grid, below, footer);
        VBox.setVgrow(footer, Priority.ALWAYS);
        main.setId("goals-main");
        main.setMinSize(0, 0);
        side = GoalControls.scrolling(details);
        side.setId("goals-side");
        side.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                requestFocus();
            }
        });
        details.addEventFilter(ActionEvent.ACTION, _ -> isChosen = true);
        details.focusWithinProperty().subscribe(isWithin -> isChosen |= isWithin);
        setId("goals");
        setCenter(main);
        setRight(side);
        patience.setOnFinished(_ -> dim());
        task.listen(this::update);
        parentProperty().subscribe((_, parent) -> {
            if (parent == null) {
                leave();
            }
            task.setShown(parent != null);
        });
        reset();
    }

    /// Forgets the results of another design.
    void reset() {
        shown = Optional.empty();
        whole = Optional.empty();
        table = Optional.empty();
        isChosen = false;
        isAsking = false;
        header.show("Simulating failures…", "");
        grid.show(GoalTable.EMPTY);
        footer.getChildren().clear();
        details.showText("", "");
        update();
    }

    @Override
    public void requestFocus() {
        grid.requestFocus();
    }

    /// Goes to the worst cell of a service, unless its row is current.
    void reveal(String service) {
        lineOf(service).filter(line -> line != grid.current().line()).ifPresent(line -> {
            if (leave()) {
                selectWorst(IntStream.of(line));
                moved();
            }
        });
    }

    void showWorstCell() {
        if (!leave()) {
            return;
        }
        isChosen = false;
        isAsking = false;
        if (shown.isPresent()) {
            selectWorst(IntStream.range(0, table.orElseThrow().lines().size()));
            explain();
        }
        requestFocus();
    }

    /// Lists the missing data of all goals, until it is complete or the user chooses a cell.
    void askForMissingData() {
        if (!leave()) {
            return;
        }
        isAsking = true;
        if (shown.isPresent()) {
            explain();
        }
    }

    private void update() {
        Optional<GoalTask.Result> result = task.result().filter(_ -> getParent() != null);
        if (result.isEmpty()) {
            shown = Optional.empty();
            holdScrollPosition();
            details.stop();
            if (getScene() != null && WindowFrame.isWithin(getScene().getFocusOwner(), details)) {
                wasAnswering = isAsking;
                requestFocus();
            }
        } else if (!result.equals(shown)) {
            details.setDisable(!result.get().isExplained());
            show(result.get());
        }
        details.setDisable(!isExplained());
        task.failure().ifPresent(reason -> header.show("The goals could not be checked", reason));
        if (result.isPresent() || getParent() == null) {
            patience.stop();
            dim();
        } else {
            patience.play();
        }
    }

    private boolean isExplained() {
        return shown.filter(GoalTask.Result::isExplained).isPresent();
    }

    private void dim() {
        Set<FailureKind> stale = EnumSet.allOf(FailureKind.class);
        shown.ifPresent(result -> result.overview().matrix().columns().forEach(column -> stale.remove(column.kind())));
        grid.dim(stale);
        footer.setDisable(!isExplained());
        boolean isAlive = task.failure().isEmpty();
        header.showState(isAlive && shown.isEmpty(), isAlive && shown.filter(GoalTask.Result::hasAllKinds).isEmpty());
    }

    private void show(GoalTask.Result result) {
        Optional<String> service = row().map(row -> row.services().getFirst().name());
        Optional<Object> explained = explained().filter(_ -> focus().filter(focus -> focus.cell().isCutShort()).isEmpty());
        GoalOverview overview = result.overview();
        shown = Optional.of(result);
        Optional<FailureKind> chosenKind = table.map(_ -> kind());
        whole = Optional.of(whole.map(overview.table()::completedFrom).orElse(overview.table()));
        table = Optional.of(whole.get().answered());
        header.show(overview, Services.of(editing.session().facts()));
        if (result.isExplained()) {
            footer.show(overview, table.get().omission());
        }
        grid.show(table.get());
        if (isChosen) {
            int column = chosenKind.map(table.get().kinds()::indexOf).filter(index -> index >= 0).orElse(grid.current().column());
            grid.select(service.flatMap(this::lineOf).orElse(grid.current().line()), column);
        } else {
            selectWorst(IntStream.range(0, table.get().lines().size()));
        }
        if (explained.isEmpty() || !explained.equals(explained())) {
            explain();
        }
    }

    /// Identifies the content of the side panel, which stays when only other columns arrive.
    private Optional<Object> explained() {
        if (!isExplained()) {
            return Optional.empty();
        }
        if (isAsking) {
            return Optional.of(shown.get().overview().matrix().required().size());
        }
        return focus().map(focus -> List.of(focus.row().label(), focus.cell().kind()));
    }

    private void selectWorst(IntStream lines) {
        GoalTable all = table.orElseThrow();
        ToIntFunction<GoalGrid.Position> rank = at -> all.lines().get(at.line()).boxes().get(at.column()).verdict()
                .map(List.of(GoalVerdict.values())::indexOf).orElse(Integer.MAX_VALUE);
        lines.boxed().flatMap(line -> IntStream.range(0, all.kinds().size()).mapToObj(column -> new GoalGrid.Position(line, column)))
                .min(Comparator.comparingInt(rank)).ifPresent(worst -> grid.select(worst.line(), worst.column()));
    }

    private boolean leave() {
        return details.leave();
    }

    private void moved() {
        isChosen = true;
        isAsking = false;
        explain();
    }

    private void explain() {
        if (shown.isPresent() && !isExplained()) {
            return;
        }
        Optional<GoalColumn> column = column();
        Optional<GoalMatrix> matrix = shown.map(result -> result.overview().matrix());
        isAsking = isAsking && matrix.map(details::hasMissingData).orElse(true);
        beginTopic();
        if (isAsking && matrix.isPresent()) {
            boolean resumes = (wasAnswering && grid.isFocused()) || details.isFocusWithin();
            details.showMissingData(matrix.get());
            if (resumes) {
                focusFirstQuestion();
            }
        } else if (column.isEmpty()) {
            details.showText("Simulating failures…", "");
        } else if (row().isPresent()) {
            focus().ifPresent(details::show);
        } else if (grid.current().line() == table.orElseThrow().quorumLine()) {
            details.showQuorum(column.get(), matrix.orElseThrow());
        } else {
            details.showFencing(column.get());
        }
        wasAnswering = false;
    }

    /// Scrolls to the top only for another cell or verdict.
    private void beginTopic() {
        Optional<Object> next = isAsking ? Optional.of(true) : focus().map(each -> List.of(each.row().label(), kind(), each.verdict()));
        if (!next.equals(topic)) {
            side.setVvalue(0);
        }
        topic = next;
        holdScrollPosition();
    }

    /// The panel is shorter while the plan is searched again. Without a least height, it would scroll up.
    private void holdScrollPosition() {
        double viewport = side.getViewportBounds().getHeight();
        double offset = side.getVvalue() * Math.max(0, details.getHeight() - viewport);
        // ScrollPaneSkin does not adjust a position that would be exactly at the end, so one pixel is added.
        details.setMinHeight(offset > 0 ? offset + viewport + 1 : USE_COMPUTED_SIZE);
    }

    private void focusFirstQuestion() {
        details.applyCss();
        Optional.ofNullable(details.lookup(".goal-answer > .form")).flatMap(GoalControls::firstInput).ifPresent(Node::requestFocus);
    }

    private void toggle() {
        isChosen = true;
        if (leave()) {
            row().ifPresent(row -> editing.toggle(row, kind()));
        }
    }

    private void play() {
        focus().flatMap(CellFocus::trial).map(GoalTrial::steps).ifPresent(navigation::playSteps);
    }

    private Optional<CellFocus> focus() {
        return column().flatMap(_ -> row()).map(row -> CellFocus.of(shown.orElseThrow().overview().matrix(), row, kind()));
    }

    private Optional<GoalColumn> column() {
        return shown.flatMap(result -> result.overview().matrix().columns().stream().filter(each -> each.kind() == kind()).findFirst());
    }

    private Optional<GoalRow> row() {
        return table.flatMap(all -> all.lines().get(grid.current().line()).row());
    }

    private FailureKind kind() {
        return table.orElseThrow().kinds().get(grid.current().column());
    }

    private Optional<Integer> lineOf(String service) {
        List<GoalTable.Line> lines = table.map(GoalTable::lines).orElse(List.of());
        return IntStream.range(0, lines.size()).boxed().filter(line -> lines.get(line).row().stream()
                .flatMap(row -> row.services().stream()).anyMatch(each -> each.name().equals(service))).findFirst();
    }
}
