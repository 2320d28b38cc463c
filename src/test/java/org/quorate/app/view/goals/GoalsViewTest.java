package org.quorate.app.view.goals;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.cli.GoalCases;
import org.quorate.compose.GoalEdits;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Scenario;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.Switch;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.RestartGoalsTest;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.whatif.impact.Services;

@ExtendWith(WindowExtension.class)
class GoalsViewTest {

    private static final ServiceGoal NETWORK = new ServiceGoal(List.of("shop"), List.of(FailureKind.NETWORK), Optional.empty());

    private final Design intended = TestWindow.read(Path.of("src/test/resources/paths/san-one-switch.yaml"));
    private final Design plain = GoalEdits.intend(Optional.empty(), Optional.empty(), false, false).apply(intended);
    private final Design missed = plain.withGoals(List.of(NETWORK));
    private final TestWindow window;

    GoalsViewTest(TestWindow window) {
        this.window = window;
    }

    private void show(Design design) throws Exception {
        window.open(design);
        run(Command.VIEW_GOALS);
    }

    private void run(Command command) throws Exception {
        window.run(command);
        window.settle();
    }

    private void tap(KeyCode... keys) throws Exception {
        for (KeyCode key : keys) {
            window.tap(key);
            window.settle();
        }
    }

    private void fire(String button) throws Exception {
        window.fire(button);
        window.settle();
    }

    private String currentCell() {
        return window.lookup("#goal-grid").query().getAccessibleText();
    }

    @Test
    void spaceRequiresAndReleasesACell() throws Exception {
        show(plain);
        tap(KeyCode.RIGHT, KeyCode.RIGHT);
        assertThat(currentCell()).startsWith("shop, Network: ").endsWith("sw-san, stays down, and has no goal");
        assertThat(window.lookup("#goal-0-network .goal-value").queryLabeled().getGraphic()).isNotNull();
        assertThat(window.lookup("#goals-causes").queryLabeled().getText()).startsWith("One failure can stop 1 service");
        tap(KeyCode.SPACE);
        assertThat(window.design().goals()).containsExactly(NETWORK);
        assertThat(window.session().steps()).hasSize(1);
        assertThat(currentCell()).endsWith("sw-san, goal not met");
        tap(KeyCode.SPACE);
        assertThat(window.design().goals()).isEmpty();
        tap(KeyCode.DOWN);
        assertThat(currentCell()).isEqualTo("Quorum, Network: Kept");
        window.clickOn("#goal-2-host");
        tap(KeyCode.UP);
        assertThat(currentCell()).isEqualTo("Quorum, Any host: Kept");
    }

    @Test
    void oldVerdictsArePendingUntilTheSearchEnds() throws Exception {
        show(missed);
        Node pending = window.lookup("#goals-pending").query();
        try (AutoCloseable _ = window.pauseBackground()) {
            window.commit(GoalEdits.replace(NETWORK, NETWORK.withKinds(List.of(FailureKind.HOST))));
            Frames.until(pending::isVisible);
            assertThat(currentCell()).startsWith("Pending: shop").endsWith("goal not met");
            assertThat(window.lookup("#status-goals").query().getAccessibleText()).endsWith("checking");
        }
        window.settle();
        assertThat(pending.isVisible()).isFalse();
        assertThat(currentCell()).startsWith("shop");
    }

    @Test
    void returnsAndColdStartsAreShownOnRequestOrForAGoal() throws Exception {
        show(GoalCases.parsed(RestartGoalsTest.failingBack("")));
        assertThat(window.lookup("#goal-0-return").tryQuery()).isEmpty();

        fire("#goals-restarts");
        tap(KeyCode.END, KeyCode.LEFT);
        assertThat(currentCell()).startsWith("web, Return: ").endsWith("n1 returns, needs an administrator, not required");
        assertThat(window.labels("#goal-manual")).singleElement().asString().contains("stonith-action=off");

        tap(KeyCode.SPACE);
        fire("#goals-restarts");
        assertThat(window.design().goals()).flatMap(ServiceGoal::survive).containsExactly(FailureKind.RETURN);
        assertThat(window.lookup("#goal-0-cold-start").tryQuery()).isEmpty();
        assertThat(window.lookup("#goal-0-return").tryQuery()).isPresent();
    }

    @Test
    void aColdStartIsPlayedFromItsCell() throws Exception {
        show(GoalCases.parsed(RestartGoalsTest.failingBack("{survive: [cold-start], within: 5}")));
        assertThat(currentCell()).startsWith("web, Cold start: ").endsWith("goal not met");

        tap(KeyCode.ENTER);

        assertThat(window.lookup(".what-if-chip").queryAll()).hasSize(1);
    }

    @Test
    void theMissedCellExplainsItselfAndLeadsToItsFailure() throws Exception {
        show(missed);
        assertThat(window.labels("#goal-why .strong")).contains("shop", "sw-san");
        tap(KeyCode.ENTER);
        assertThat(window.lookup(".what-if-chip").queryAll()).hasSize(1);
        assertThat(window.lookup("#goals").tryQuery()).isEmpty();
        run(Command.VIEW_GOALS);
        assertThat(window.actions().get(Command.WHAT_IF_MODE).onProperty().get()).isFalse();
        fire("#goal-hardware");
        assertThat(window.selection().ids()).containsExactly(missed.topology().named(Switch.class, "sw-san").orElseThrow().id());
    }

    @Test
    void aRiskIsAcceptedWithAReasonAndReopened() throws Exception {
        show(missed);
        window.dialogs().willAnswer("Accept", "Cancel");
        fire("#goal-accept");
        assertThat(window.design().settings().waivers()).isEmpty();
        window.dialogs().willFill(form -> ((TextField) form.lookup("#accept-reason")).setText("Spare on site"));
        window.dialogs().willAnswer("Accept");
        fire("#goal-accept");
        assertThat(window.design().settings().waivers()).extracting(Settings.Waiver::failure).containsExactly(Optional.of("sw-san"));
        assertThat(currentCell()).as("the ports remain").endsWith("goal not met");
        window.dialogs().willFill(form -> {
            ((TextField) form.lookup("#accept-reason")).setText("Spare cables");
            ((CheckBox) form.lookup("#accept-others")).fire();
        });
        window.dialogs().willAnswer("Accept");
        fire("#goal-accept");
        assertThat(currentCell()).endsWith("goal accepted");
        fire("#goal-reopen");
        assertThat(currentCell()).endsWith("goal not met");
    }

    @Test
    void theStatusBarOpensTheFormForTheFirstGoal() throws Exception {
        show(plain);
        window.dialogs().willAnswer("Add");
        fire("#status-goals");
        assertThat(window.design().goals()).hasSize(1);
    }

    @Test
    void aGoalIsAddedEditedAndRemoved() throws Exception {
        show(plain);
        window.dialogs().willAnswer("Add", "Save", "Remove goal");
        fire("#goals-add");
        assertThat(currentCell()).startsWith("shop, Any host").endsWith("goal met");
        window.dialogs().willFill(form -> ((TextField) form.lookup("#goal-within")).setText("3 min"));
        fire("#goal-edit");
        assertThat(window.design().goals()).containsExactly(new ServiceGoal(List.of(), List.of(FailureKind.HOST), Optional.of(180)));
        fire("#goal-edit");
        assertThat(window.design().goals()).isEmpty();
    }

    @Test
    void aGoalThatWouldCoverNoServiceIsRefused() throws Exception {
        List<String> all = List.copyOf(Services.of(Facts.of(plain.topology())).names());
        Design named = plain.withGoals(List.of(new ServiceGoal(all, List.of(FailureKind.CRASH), Optional.empty())));
        show(named);
        window.dialogs().willAnswer("Add", "Cancel");
        fire("#goals-add");
        assertThat(window.design().goals()).isEqualTo(named.goals());
    }

    @Test
    void anIntentionIsEditedInPlace() throws Exception {
        show(intended);
        window.dialogs().willFill(form -> ((TextField) form.lookup("#goal-nodes")).setText("2"));
        window.dialogs().willAnswer("Save");
        tap(KeyCode.END, KeyCode.SPACE);
        assertThat(window.design().topology().intentions().survive()).contains(2);
        assertThat(window.design().goals()).isEmpty();
        assertThat(currentCell()).startsWith("shop, Cluster nodes").endsWith("goal not met");
    }

    @Test
    void theStatusBarIsGreenOnlyForMetGoals() throws Exception {
        window.open(missed);
        window.settle();
        Button status = window.lookup("#status-goals").queryButton();
        assertThat(status.getAccessibleText()).isEqualTo("Goals, failed: missed by 1 service");
        assertThat(window.finds(GoalMiss.RULE)).isTrue();
        ServiceGoal host = NETWORK.withKinds(List.of(FailureKind.HOST));
        window.commit(GoalEdits.replace(NETWORK, host));
        window.settle();
        assertThat(status.getAccessibleText()).isEqualTo("Goals, complete: met");
        assertThat(window.finds(GoalMiss.RULE)).isFalse();
        Frames.after(() -> {
            window.session().commit(GoalEdits.add(host.withKinds(List.of(FailureKind.RACK))));
            assertThat(status.getAccessibleText()).isEqualTo("Goals, no verdict: checking");
        });
        window.settle();
        assertThat(status.getAccessibleText()).as("no racks").startsWith("Goals, open");
    }

    @Test
    void aFailedScenarioIsListedAndPlayed() throws Exception {
        Scenario.Expectation quorate = new Scenario.Expectation(Optional.of(true), Map.of(), List.of(), List.of(), List.of());
        show(plain.withScenarios(List.of(new Scenario("two", "", List.of(List.of("n1", "n2")), quorate))));
        fire("#goals-scenarios");
        assertThat(window.lookup("#goal-scenario").query().getAccessibleText()).isEqualTo("two: not met");
        fire("#goal-scenario");
        assertThat(window.lookup(".what-if-chip").queryAll()).hasSize(2);
    }

    @Test
    void theMatrixIsExportedAsAPicture() throws Exception {
        show(missed);
        Path file = window.home().resolve("goals.svg");
        window.dialogs().willFill(form -> {
            ComboBox<?> format = (ComboBox<?>) form.lookup("#picture-format");
            format.getSelectionModel().select(format.getItems().stream().map(String::valueOf).toList().indexOf("SVG"));
        });
        window.dialogs().willAgree();
        window.dialogs().willChoose(file);
        run(Command.EXPORT_PICTURE);
        assertThat(file).content().contains("sw-san, goal not met");
    }

    @Test
    void aSavedScriptWaitsForTheVerdict() throws Exception {
        window.open(plain);
        window.openPanel("export");
        window.settle();
        Path file = window.home().resolve("demo.sh");
        window.dialogs().willAgree();
        window.dialogs().willChoose(file);
        Button save = window.lookup("#export-save").queryButton();
        Frames.after(() -> {
            window.session().commit(GoalEdits.add(NETWORK));
            save.fire();
        });
        window.settle();
        assertThat(file).content().contains("misses a goal", GoalMiss.RULE);
    }

    @Test
    void aPreviewedFixMeetsTheGoalAndReturnsToTheMatrix() throws Exception {
        show(missed);
        fire("#goal-show-others");
        fire("#goal-other");
        assertThat(window.labels("#goal-title").getFirst()).contains("port");
        fire("#goal-fix-preview");
        fire("#compare-apply");
        assertThat(window.lookup("#goal-0-network").query().getAccessibleText()).endsWith("goal met");
        assertThat(window.session().steps()).hasSize(1);
    }

    @Test
    void thePreviewOfAPlanShowsItsPriceAndFoldsTheRest() throws Exception {
        show(GoalCases.parsed(Files.readString(Path.of("src/test/resources/cases/drafts/hospital.yaml"))));
        assertThat(inScene(window.lookup("#goal-fix-preview").query()).getMaxY()).isLessThan(500);
        fire("#goal-fix-preview");
        assertThat(window.labels("#compare-question .label").getFirst().lines()).hasSize(3)
                .contains("Interruption: This change stops the whole cluster.");
        Node details = window.lookup(".plan-details").query();
        assertThat(inScene(details).getMaxY() - inScene(window.lookup("#compare-question").query()).getMinY()).isLessThan(130);
        fire(".plan-details .folded-note-title");
        assertThat(window.labels(".plan-details .label")).anyMatch(text -> text.contains("Each new SBD disk is overwritten."));
        fire("#compare-leave");
    }

    @Test
    void theCurrentCellAndTheNamesStayVisibleWhenTheWidthChanges() throws Exception {
        show(plain.withGoals(List.of(new ServiceGoal(List.of("shop"), FailureKind.SINGLE, Optional.empty()))));
        tap(KeyCode.END);
        Region grid = window.lookup("#goal-grid").query();
        for (int width : List.of(600, 320, 900, 500)) {
            window.interact(() -> {
                grid.setMaxWidth(width);
                grid.getScene().getRoot().layout();
                Bounds cell = inScene(grid.lookup("#goal-0-site"));
                Bounds name = inScene(grid.lookup(".goal-name"));
                assertThat(name.getMinX() - inScene(grid).getMinX()).isBetween(-2.0, 2.0);
                assertThat(cell.getMinX()).isGreaterThanOrEqualTo(name.getMaxX());
                assertThat(cell.getMaxX()).isLessThanOrEqualTo(inScene(grid).getMaxX());
            });
        }
    }

    @Test
    void aLongListOfAlikeServicesBecomesANameAndACount() throws Exception {
        show(Designs.cluster().hosts(3).fenceEach().resource("invoicing1").resource("invoicing3").resource("invoicing5").design());

        assertThat(window.labels(".goal-name .goal-section")).contains("invoicing1 and 2 more");
    }

    @Test
    void aKindWithoutHardwareOrGoalIsOneLine() throws Exception {
        show(plain);

        assertThat(window.lookup("#goal-0-site").tryQuery()).isEmpty();
        assertThat(window.labels("#goals-footer .label")).anyMatch(text -> text.contains("site failures (no sites)"));
    }

    private static Bounds inScene(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    @Test
    void thePlanIsInViewAndItsCellStaysWhenItTurnsGreen() throws Exception {
        show(plain.withGoals(List.of(NETWORK.withKinds(List.of(FailureKind.HOST, FailureKind.NETWORK)))));
        Node preview = window.lookup("#goal-fix-preview").query();
        assertThat(window.labels(".goal-fix-card .label").getFirst()).startsWith("Buy: ");
        assertThat(preview.localToScene(preview.getLayoutBounds()).getMaxY()).isLessThan(450);

        ScrollPane side = window.lookup("#goals-side").queryAs(ScrollPane.class);
        Frames.after(() -> side.setMaxHeight(300));
        Frames.pass();
        Frames.after(() -> side.setVvalue(0.8));
        Frames.pass();
        double top = side.getContent().localToScene(0, 0).getY();
        assertThat(top).as("scrolled").isLessThan(side.localToScene(0, 0).getY());
        window.commit(GoalEdits.intend(Optional.empty(), Optional.empty(), true, false));
        window.settle();
        assertThat(side.getContent().localToScene(0, 0).getY()).isCloseTo(top, Offset.offset(2.0));

        fire("#goal-fix-preview");
        fire("#compare-apply");
        assertThat(currentCell()).startsWith("shop, Network: ").endsWith("goal met");
    }

    @Test
    void aSelectedGuestOffersAGoalForItsServices() throws Exception {
        Design design = WeakDesigns.read("two-buildings").withGoals(List.of());
        window.open(design);
        Frames.after(() -> window.selection().set(Facts.of(design.topology()).nodes().find("labsys").orElseThrow().element()));
        window.settle();
        window.dialogs().willAnswer("Add");
        fire("#node-add-goal");
        assertThat(window.design().goals()).singleElement().extracting(ServiceGoal::services).isEqualTo(List.of("lis-db"));
    }
}
