package org.quorate.app.panel.preview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import javafx.application.Platform;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.task.Tasks;
import org.quorate.export.Exporter;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.deployment.Deployment;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Tests which exports the panel saves while the goal search is still running.
@ExtendWith(WindowExtension.class)
class PendingVerdictTest implements PreviewPanel.Saving {

    private final Queue<Runnable> searches = new ConcurrentLinkedQueue<>();
    private final Queue<String> saved = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Stage> shown = new AtomicReference<>();

    @Test
    void aCibIsSavedAtOnce(TestWindow window) throws Exception {
        Frames.after(() -> beginSaving(window, new CibExporter()));
        Frames.until(() -> !saved.isEmpty());
        Frames.after(() -> shown.get().hide());
        assertThat(searches).hasSize(1);
    }

    @Test
    void aScriptWaitsForItsVerdict(TestWindow window) throws Exception {
        Frames.after(() -> beginSaving(window, new PcsExporter()));
        Frames.until(() -> !searches.isEmpty());
        searches.remove().run();
        Frames.until(() -> !saved.isEmpty());
        Frames.after(() -> shown.get().hide());
        assertThat(saved).singleElement().asString().contains("Goals (simulated)").doesNotContain("have not been checked");
    }

    private void beginSaving(TestWindow window, Exporter exporter) {
        Designs designs = Designs.cluster().named("shop").nodes(3).links(1).fenceEach().resource("web").survive(1);
        DesignSession session = new DesignSession(designs.design(), InstantSource.system());
        Checker checker = new Checker(RuleCatalogue.standard());
        Derived<Meaning, CheckResult> check = new Derived<>(session, _ -> session.meaning(), meaning -> checker.check(meaning.design()),
                Platform::runLater, Platform::runLater, Duration.ZERO, new SimpleBooleanProperty(true));
        GoalTask goals =
                new GoalTask(session, new Tasks(searches::add, Platform::runLater), check, _ -> checker, () -> false, each -> each);
        Format format =
                new Format("only", exporter.format(), exporter, List.of(), List.of(), ".txt", Highlight.SHELL, Format.Extent.DESIGN);
        PreviewPanel panel = new PreviewPanel(session, new Selection(session), check, goals, new DesignStore(session), List.of(format),
                new Tasks(Platform::runLater, Platform::runLater), window.dialogs(), this);
        Stage stage = new Stage();
        shown.set(stage);
        stage.setScene(new Scene(panel.content()));
        stage.show();
        ((Button) panel.content().lookup("#export-save")).fire();
    }

    @Override
    public void save(PreviewPanel.Save text) {
        saved.add(text.text());
    }

    @Override
    public void saveFolder(String name, Deployment deployment, List<String> errors) {
        throw new AssertionError("No folder was requested.");
    }
}
