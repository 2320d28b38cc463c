package org.quorate.app.mode.whatif.scenarios;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.play.DesignEngine;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// The design's scenarios, run as tests in the background.
public final class ScenariosPanel implements Panel, ScenarioCard.Acts {

    private final DesignSession session;
    private final Playthrough playthrough;
    private final ScenarioEdits edits;
    private final Dialogs dialogs;
    private final Newest newest;
    private final Label state = new Label();
    private final Button all = new Button("Run all");
    private final VBox cards = new VBox();
    private final VBox content;

    /// @param combinations is shown below the scenarios
    public ScenariosPanel(DesignSession session, Tasks tasks, Playthrough playthrough, ScenarioEdits edits, Dialogs dialogs,
            Region combinations) {
        this.session = session;
        this.playthrough = playthrough;
        this.edits = edits;
        this.dialogs = dialogs;
        newest = new Newest(tasks);
        state.setId("scenarios-state");
        state.setWrapText(true);
        all.setId("scenarios-run");
        all.setOnAction(_ -> run());
        cards.setId("scenarios");
        VBox head = new VBox(state, all);
        head.getStyleClass().add("what-if-head");
        ScrollPane scroll = new ScrollPane(cards);
        scroll.setFitToWidth(true);
        scroll.setPrefHeight(0);
        scroll.maxHeightProperty().bind(cards.heightProperty().add(2));
        VBox.setVgrow(scroll, Priority.ALWAYS);
        content = new VBox(head, scroll, combinations);
    }

    @Override
    public String id() {
        return "scenarios";
    }

    @Override
    public String title() {
        return "Scenarios";
    }

    @Override
    public String icon() {
        return "mdi2c-clipboard-check-outline";
    }

    @Override
    public Region content() {
        return content;
    }

    public boolean isBusy() {
        return newest.isBusy();
    }

    /// Runs all of the present design.
    public void run() {
        List<Scenario> scenarios = session.design().scenarios();
        cards.getChildren().clear();
        all.setDisable(scenarios.isEmpty());
        if (scenarios.isEmpty()) {
            newest.forget();
            state.setText("No scenarios yet. Simulate a failure, then click Save as scenario.");
            return;
        }
        state.setText("Computing…");
        DesignEngine engine = playthrough.atRest();
        newest.run(() -> scenarios.stream().map(scenario -> ScenarioResult.of(engine.get(), scenario)).toList(), this::show);
    }

    public void forget() {
        newest.forget();
    }

    private void show(List<ScenarioResult> results) {
        long met = results.stream().filter(ScenarioResult::isMet).count();
        state.setText("Scenarios passed: %d of %d.".formatted(met, results.size()));
        cards.getChildren().setAll(results.stream().map(each -> new ScenarioCard(each, this)).toList());
    }

    @Override
    public void play(ScenarioResult wanted) {
        play(wanted.scenario());
    }

    /// Tries what a scenario says.
    public void play(Scenario wanted) {
        try {
            if (session.usesStatus()) {
                session.useStatus(false);
            }
            playthrough.play(playthrough.engine().words().instants(wanted.steps()));
        } catch (UnclearEventException unclear) {
            dialogs.tell("Cannot simulate this scenario.", unclear.getMessage());
        }
    }

    @Override
    public void expect(ScenarioResult wanted) {
        wanted.last().ifPresent(last -> edits.expect(wanted.scenario(), last));
    }

    @Override
    public void delete(ScenarioResult wanted) {
        edits.delete(wanted.scenario());
    }
}
