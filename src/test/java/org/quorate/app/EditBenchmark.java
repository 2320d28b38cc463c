package org.quorate.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import javafx.animation.PauseTransition;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.util.Duration;
import org.quorate.app.action.Command;
import org.quorate.app.shell.Painted;
import org.quorate.compose.GoalEdits;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.AgentKind;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.template.Templates;

/// Measures in the real window how long an edit of the reference deployment takes until it is on the screen, checked and placed.
/// Not a test: times depend on the machine. `CheckBenchmark` has the command. An argument names another design file.
///
/// Each edit stops another guest or remote node or lets it run again, so that places and findings change. With `--view=goals`, the design
/// has only host and rack goals, and the matrix is timed too.
public final class EditBenchmark extends WindowBenchmark {

    private static final int EDITS = 40;
    private static final Duration BETWEEN = Duration.millis(700);
    private static final Logger LOG = Logger.getLogger(EditBenchmark.class.getName());

    private final List<Long> times = new ArrayList<>();
    private final List<Long> requiredKinds = new ArrayList<>();
    private final List<Long> allKinds = new ArrayList<>();
    private boolean inGoals;
    private int edits;
    private Stage stage;
    private DesignerWindow window;
    private long began;

    /// JavaFX starts from a class that is no application itself when it is on the class path.
    public static final class Start {

        private Start() {
        }

        public static void main(String[] args) {
            Application.launch(EditBenchmark.class, args);
        }
    }

    @Override
    public void start(Stage shown) throws IOException, UnusableFileException {
        stage = shown;
        List<String> files = getParameters().getUnnamed();
        inGoals = "goals".equals(getParameters().getNamed().get("view"));
        Design design = files.isEmpty() ? Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of())
                : DesignText.parse(files.getFirst(), Files.readString(Path.of(files.getFirst()))).design();
        window = open(stage, inGoals ? withHostAndRackGoals(design) : design);
        window.work().goals().listen(() -> window.work().goals().result()
                .ifPresent(result -> timeOnce(result.hasAllKinds() ? allKinds : requiredKinds)));
        window.work().check().listen(() -> {
            if (!window.work().check().isStale()) {
                timeOnce(times);
            }
        });
        editAtRest();
    }

    private void editAtRest() {
        PauseTransition pause = new PauseTransition(BETWEEN);
        pause.setOnFinished(_ -> Platform.runLater(window.isBusy() || window.isOpening() ? this::editAtRest : this::next));
        pause.play();
    }

    private static Design withHostAndRackGoals(Design design) {
        return GoalEdits.intend(Optional.empty(), Optional.empty(), false, false).apply(design).withScenarios(List.of())
                .withGoals(List.of(new ServiceGoal(List.of(), List.of(FailureKind.HOST, FailureKind.RACK), Optional.empty())));
    }

    private void next() {
        if (edits == EDITS) {
            report("an edit until it is seen", times);
            if (inGoals) {
                report("the matrix follows an edit, host and rack", requiredKinds);
                report("the matrix follows an edit, all kinds", allKinds);
            }
            Platform.exit();
            return;
        }
        if (inGoals && window.parts().area().views().shown().command() != Command.VIEW_GOALS) {
            window.work().actions().run(Command.VIEW_GOALS);
        } else if (times.size() == edits && (!inGoals || allKinds.size() == edits)) {
            edit();
        }
        editAtRest();
    }

    private void edit() {
        Primitive guest = window.work().session().design().topology().all(Primitive.class)
                .filter(each -> each.guestNode().isPresent() || AgentKind.REMOTE.includes(each.agent()))
                .skip(times.size() / 2).findFirst().orElseThrow();
        Optional<Value> role = times.size() % 2 == 0 ? Optional.of(Value.of("Stopped")) : Optional.empty();
        edits++;
        began = System.nanoTime();
        window.work().session().commit(Edit.put("Edit", guest.withMetaAttributes(NvSet.with(guest.metaAttributes(), "target-role", role))));
    }

    private void timeOnce(List<Long> series) {
        Painted.then(stage.getScene(), () -> {
            if (series.size() < edits) {
                series.add((System.nanoTime() - began) / 1_000_000);
            }
        });
    }

    private static void report(String title, List<Long> series) {
        List<Long> sorted = series.stream().sorted().toList();
        LOG.info(() -> String.format(Locale.ROOT, "%s: the first %d ms, middle %d ms, 95th percentile %d ms", title,
                series.getFirst(), sorted.get(EDITS / 2), sorted.get(EDITS * 95 / 100 - 1)));
        LOG.info(series::toString);
    }
}
