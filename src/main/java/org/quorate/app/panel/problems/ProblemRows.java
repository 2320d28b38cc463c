package org.quorate.app.panel.problems;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ListView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.advice.Advisor;
import org.quorate.app.action.Command;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.Settings;
import org.quorate.rules.Waiving;

/// The list of problems. One finding at a time is opened in its row.
final class ProblemRows {

    /// the height of its own line and of two other rows
    private static final double OTHERS = 90;
    /// what stays free around a control that is scrolled to
    private static final double MARGIN = 12;

    private final DesignSession session;
    private final Requests requests;
    private final ProblemList list = new ProblemList();
    private final ListView<Row> view = new ListView<>();
    private final Newest trying;
    private final Newest applying;
    private Optional<Judged> judged = Optional.empty();
    private Optional<OpenedFinding> opened = Optional.empty();
    private boolean showing;

    /// What is asked of the window.
    ///
    /// @param lead brings the objects of a finding into view
    /// @param go   selects an object and brings it into view
    /// @param room asks for a height; 0 gives it back
    /// @param run  runs a command
    /// @param field puts the cursor into a field of the inspector
    /// @param unseen applies a remedy that was not shown
    record Requests(Consumer<Finding> lead, Consumer<ElementId> go, DoubleConsumer room, Consumer<Command> run, Consumer<String> field,
            Consumer<Fix> unseen) {
    }

    ProblemRows(DesignSession session, Tasks tasks, Requests requests) {
        this.session = session;
        this.requests = requests;
        trying = new Newest(tasks);
        applying = new Newest(tasks);
        view.setId("problems");
        view.setAccessibleText("Findings");
        ProblemView.Acts acts = new ProblemView.Acts(row -> turn(row, !isOpen(row)), this::offer,
                row -> Waiving.back(row.muted(), session.design().settings()).map(edit -> () -> session.commit(edit)),
                row -> row instanceof Row.Problem problem ? opened.filter(finding -> finding.isOf(problem.finding())) : Optional.empty());
        view.setCellFactory(_ -> new ProblemCell(acts));
        view.getSelectionModel().selectedItemProperty().subscribe(this::lead);
        view.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        view.sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(focused -> {
            selectAround(focused);
            follow(focused);
        });
    }

    ListView<Row> view() {
        return view;
    }

    boolean isBusy() {
        return trying.isBusy() || applying.isBusy();
    }

    /// Changes what is listed.
    void arrange(Consumer<ProblemList> change) {
        change.accept(list);
        fill();
    }

    void show(Judged now) {
        judged = Optional.of(now);
        opened.ifPresent(before -> now.result().findings().stream().filter(before::isOf).findFirst()
                .ifPresentOrElse(finding -> build(finding, Optional.of(before.accept())), () -> opened = Optional.empty()));
        fill();
    }

    /// Removes all rows, and drops a fix that was about to be applied.
    void clear() {
        trying.forget();
        applying.forget();
        judged = Optional.empty();
        if (opened.isPresent()) {
            opened = Optional.empty();
            requests.room().accept(0);
        }
        view.getSelectionModel().clearSelection();
        view.getItems().clear();
    }

    /// Selects the next or previous row, round and round.
    void step(int by) {
        int size = view.getItems().size();
        if (size > 0) {
            int now = view.getSelectionModel().getSelectedIndex();
            select(now < 0 && by < 0 ? size - 1 : Math.floorMod(now + by, size));
        }
    }

    /// Opens a finding, in whatever group it is.
    void open(Finding finding) {
        judged.ifPresent(now -> {
            if (rowOf(finding).isEmpty() || opened.filter(before -> before.isOf(finding)).isEmpty()) {
                list.unfold(now, finding);
                build(finding, Optional.empty());
                fill();
            }
            rowOf(finding).ifPresent(this::select);
            reveal();
        });
    }

    Optional<Row> selected() {
        return Optional.ofNullable(view.getSelectionModel().getSelectedItem());
    }

    /// Applies the remedy of a row, unless it asks something or brings a new finding: then it is shown. In an opened row it is the chosen
    /// one.
    void remedy(Row row) {
        Finding finding = row.finding();
        Optional<RemedyPart> shown = opened.filter(each -> each.isOf(finding)).map(OpenedFinding::remedy).filter(RemedyPart::isChosen);
        if (shown.isPresent()) {
            shown.get().apply();
            return;
        }
        judged.ifPresent(now -> {
            if (finding.fixes().isEmpty() || finding.fixes().getFirst().choice()) {
                offer(row);
            } else {
                Meaning present = session.meaning();
                applying.run(() -> Trial.of(now, present, finding).getFirst(), trial -> {
                    if (trial.isPlain() && present.equals(session.meaning())) {
                        requests.unseen().accept(trial.fix());
                        view.requestFocus();
                    } else {
                        offer(row);
                    }
                });
            }
        });
    }

    /// Shows the fixes of a row with their effects, or the dialog that fixes it.
    private void offer(Row row) {
        Finding finding = row.finding();
        if (finding.fixes().isEmpty() && !finding.has(Trait.ADVISED)) {
            RemedyPart.command(finding).ifPresentOrElse(requests.run(), () -> open(finding));
        } else {
            open(finding);
            opened.map(OpenedFinding::remedy).ifPresent(RemedyPart::focusChoices);
        }
    }

    private void apply(Fix fix) {
        session.commit(fix.edit());
        view.requestFocus();
    }

    private void fill() {
        judged.ifPresent(now -> {
            showing = true;
            Optional<String> kept = selected().map(Row::key);
            int at = view.getSelectionModel().getSelectedIndex();
            List<Row> rows = list.rows(now);
            view.getItems().setAll(rows);
            view.getSelectionModel().clearSelection();
            kept.flatMap(key -> rows.stream().filter(row -> row.key().equals(key)).findFirst())
                    .ifPresentOrElse(view.getSelectionModel()::select, () -> view.getFocusModel().focus(Math.min(at, rows.size() - 1)));
            showing = false;
            if (opened.isEmpty()) {
                requests.room().accept(0);
            }
        });
    }

    private void build(Finding finding, Optional<AcceptPart> before) {
        Judged now = judged.orElseThrow();
        RemedyPart remedy = new RemedyPart(now, finding, this::apply, () -> {
            requests.lead().accept(finding);
            requests.field().accept(RemedyPart.field(finding));
        }, requests.run());
        AcceptPart accept = before.orElseGet(
                () -> new AcceptPart(finding, AcceptanceFields.likelyOwner(session.design()), LocalDate.now(ZoneId.systemDefault()),
                        this::accept));
        accept.offer(now.result().findings().stream().filter(other -> other.rule().equals(finding.rule())).toList());
        opened = Optional.of(new OpenedFinding(finding, new ReasonPart(now, finding, requests.go()), remedy, accept, view::requestFocus));
        Meaning present = session.meaning();
        if (finding.has(Trait.ADVISED)) {
            Advisor advisor = new Advisor(now.checker(), present.design(), present.facts());
            trying.run(() -> advisor.forFinding(finding, now.result().findings()).worded(), plan -> {
                remedy.show(plan);
                reveal();
            });
        } else {
            trying.run(() -> Trial.of(now, present, finding), trials -> {
                remedy.show(trials);
                reveal();
            });
        }
    }

    private void accept(List<Settings.Waiver> waivers) {
        session.commit(Waiving.of(waivers));
        view.requestFocus();
    }

    private boolean isOpen(Row row) {
        return row instanceof Row.Group group ? group.open() : opened.filter(finding -> finding.isOf(row.finding())).isPresent();
    }

    private void turn(Row row, boolean open) {
        if (isOpen(row) == open) {
            return;
        }
        switch (row) {
            case Row.Group group -> {
                int at = view.getItems().indexOf(group);
                arrange(rows -> rows.fold(group, open));
                view.layout();
                flow().filter(_ -> open && at >= 0).ifPresent(flow -> {
                    flow.scrollTo(Math.min(at + group.findings().size(), view.getItems().size() - 1));
                    view.layout();
                    flow.scrollTo(at);
                });
            }
            case Row.Problem problem when open -> open(problem.finding());
            case Row.Problem _ -> {
                opened = Optional.empty();
                fill();
            }
            case Row.Accepted _ -> {
            }
        }
    }

    private Optional<Integer> rowOf(Finding finding) {
        for (int i = 0; i < view.getItems().size(); i++) {
            if (view.getItems().get(i) instanceof Row.Problem problem && problem.finding().id().equals(finding.id())) {
                return Optional.of(i);
            }
        }
        return Optional.empty();
    }

    private void select(int index) {
        view.getSelectionModel().select(index);
        view.getFocusModel().focus(index);
        flow().ifPresent(flow -> flow.scrollTo(index));
    }

    /// Makes room for the opened row, and brings all of it into view; not while another panel is shown.
    private void reveal() {
        opened.filter(_ -> view.getScene() != null).ifPresent(finding -> {
            view.applyCss();
            view.layout();
            requests.room().accept(finding.prefHeight(view.getWidth()) + OTHERS);
            Platform.runLater(() -> {
                if (view.getScene() == null) {
                    return;
                }
                view.getScene().getRoot().layout();
                int index = view.getSelectionModel().getSelectedIndex();
                flow().filter(_ -> index >= 0).ifPresent(flow -> {
                    if (flow.getCell(index).getHeight() > flow.getHeight()) {
                        flow.scrollToTop(index);
                    } else {
                        flow.scrollTo(index);
                    }
                });
                view.layout();
                follow(view.getScene().getFocusOwner());
            });
        });
    }

    /// The key beside its button is for the finding in which the keyboard is, whichever row was selected meanwhile.
    private void selectAround(@Nullable Node focused) {
        opened.filter(finding -> focused != null && isWithin(focused, finding)).map(OpenedFinding::finding).flatMap(this::rowOf)
                .ifPresent(index -> view.getSelectionModel().select(index.intValue()));
    }

    /// Scrolls to what has the keyboard in an opened row that is higher than the list.
    private void follow(@Nullable Node focused) {
        if (focused == null || opened.filter(finding -> isWithin(focused, finding)).isEmpty()) {
            return;
        }
        Bounds place = view.sceneToLocal(focused.localToScene(focused.getBoundsInLocal()));
        double below = place.getMaxY() + MARGIN - view.getHeight();
        double above = place.getMinY() - MARGIN;
        flow().filter(_ -> below > 0 || above < 0).ifPresent(flow -> flow.scrollPixels(below > 0 ? below : above));
    }

    private static boolean isWithin(Node node, Node whole) {
        return node == whole || node.getParent() != null && isWithin(node.getParent(), whole);
    }

    private Optional<VirtualFlow<?>> flow() {
        return Optional.ofNullable((VirtualFlow<?>) view.lookup(".virtual-flow"));
    }

    private void lead(@Nullable Row row) {
        if (row != null && !showing) {
            requests.lead().accept(row.finding());
        }
    }

    private void key(KeyEvent event) {
        if (event.getTarget() != view || event.isAltDown() || event.isShortcutDown() || event.isShiftDown()) {
            return;
        }
        selected().ifPresent(row -> {
            KeyCode code = event.getCode();
            switch (code) {
                case RIGHT, ENTER -> turn(row, true);
                case LEFT -> close(row);
                case A -> {
                    if (!(row instanceof Row.Accepted)) {
                        open(row.finding());
                        Platform.runLater(() -> opened.ifPresent(finding -> finding.accept().write()));
                    }
                }
                default -> {
                    return;
                }
            }
            event.consume();
        });
    }

    /// A row that is closed already leads to its group.
    private void close(Row row) {
        if (isOpen(row)) {
            turn(row, false);
        } else {
            view.getItems().stream().filter(Row.Group.class::isInstance).map(Row.Group.class::cast)
                    .filter(group -> group.open() && group.findings().contains(row.finding())).findFirst()
                    .ifPresent(view.getSelectionModel()::select);
        }
    }
}
