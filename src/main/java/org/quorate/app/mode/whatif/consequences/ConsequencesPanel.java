package org.quorate.app.mode.whatif.consequences;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.unknown.Gap;
import org.quorate.app.mode.whatif.play.DoubtNote;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.assumption.AssumptionFields;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.FoldedNote;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Count;

/// What follows, at the moment that is looked at. Only the rows in sight are built, however many there are.
public final class ConsequencesPanel implements Panel {

    private static final double LEAST_LIST_HEIGHT = 100;

    private final Playthrough playthrough;
    private final SecondOpinion second;
    private final ScenarioAdvice advisor;
    private final ListView<Row> rows = new ListView<>();
    private final AssumptionFields assumptions;
    private final FoldedNote assumed;
    private final FlowPane foot = new FlowPane();
    private final VBox content;
    private Optional<Row.Verdict> opinion = Optional.empty();
    private final Set<String> openFolds = new HashSet<>();

    /// @param inspect shows an element in the inspector
    /// @param save    saves what is tried as a scenario
    /// @param commit  changes the design
    public ConsequencesPanel(Playthrough playthrough, SecondOpinion second, ScenarioAdvice advisor, Consumer<ElementId> inspect, Runnable save,
                             Consumer<Edit> commit, DoubtNote doubts) {
        this.playthrough = playthrough;
        this.second = second;
        this.advisor = advisor;
        RowView view = new RowView(inspect, advisor::search, rows.getItems());
        rows.setId("consequences");
        rows.setAccessibleText("Consequences");
        rows.setCellFactory(_ -> new ConsequenceCell(view, this::toggle));
        rows.setOnKeyPressed(event -> {
            if (event.getCode() != KeyCode.ENTER && event.getCode() != KeyCode.SPACE) {
                return;
            }
            Row selected = rows.getSelectionModel().getSelectedItem();
            if (selected instanceof Row.Fold fold) {
                toggle(fold);
                event.consume();
            } else if (selected == Row.AdviceOffer.OPEN) {
                advisor.search();
                event.consume();
            }
        });
        rows.setPlaceholder(Labels.of("Nothing has failed yet.", "empty-state", "muted"));
        VBox.setVgrow(rows, Priority.ALWAYS);
        Button keep = Buttons.of("Save as scenario", "mdi2c-content-save-outline", save);
        keep.setId("save-consequences");
        Button compare = Buttons.of("Compare with crm_simulate", "mdi2c-console-line", second::ask);
        compare.setId("compare");
        foot.getChildren().addAll(keep, compare);
        foot.getStyleClass().add("panel-foot");
        assumptions = new AssumptionFields(commit);
        assumed = new FoldedNote("assumed", Icons.of("mdi2h-help-circle-outline", "unknown-icon"), assumptions);
        assumed.setVisible(false);
        // The list takes what the notes leave, and never squeezes them.
        rows.setPrefHeight(LEAST_LIST_HEIGHT);
        rows.setMinHeight(LEAST_LIST_HEIGHT);
        content = new VBox(rows, doubts, assumed, foot);
        playthrough.listen(this::show);
        second.listen(this::show);
        advisor.listen(this::show);
    }

    /// Ends what is looked for in the background.
    public void forget() {
        advisor.forget();
    }

    private void toggle(Row.Fold fold) {
        int index = rows.getItems().indexOf(fold);
        if (!openFolds.remove(fold.text())) {
            openFolds.add(fold.text());
        }
        show();
        rows.getSelectionModel().select(index);
    }

    private void show() {
        foot.setDisable(playthrough.outcomes().isEmpty());
        List<Gap> gaps = playthrough.outcomes().isEmpty() ? List.of() : playthrough.gaps();
        assumptions.show(gaps);
        assumed.setTitle(Count.of(gaps.size(), "assumption"));
        assumed.setVisible(!gaps.isEmpty());
        rows.getItems().setAll(playthrough.snapshot().map(this::at)
                .or(() -> playthrough.found().map(found -> FoundRows.of(playthrough.facts(), found))).orElse(List.of()));
        if (!opinion.equals(second.verdict())) {
            opinion = second.verdict();
            opinion.ifPresent(rows::scrollTo);
        }
    }

    private List<Row> at(Snapshot snapshot) {
        return Stream.concat(playthrough.update().map(update -> Updating.of(update, snapshot)).stream(), new Consequences(snapshot,
                playthrough.summary(), second.verdict(), playthrough.isAtEnd() ? advisor.advice() : Optional.empty(),
                new Folding(openFolds::contains)).rows().stream())
                .toList();
    }

    @Override
    public String id() {
        return "consequences";
    }

    @Override
    public String title() {
        return "Consequences";
    }

    @Override
    public String icon() {
        return "mdi2f-flask-outline";
    }

    @Override
    public Optional<PendingMark> pending() {
        return Optional.of(playthrough.pending());
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public void takeFocus() {
        rows.requestFocus();
    }
}
