package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.collections.ObservableList;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.skin.ComboBoxListViewSkin;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.util.Subscription;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.task.RunningTask;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.work.CountedWork;

/// Two designs over each other in the window.
@ExtendWith(WindowExtension.class)
class CompareModeTest {

    private static Design shop() {
        return Designs.cluster().nodes(3).links(1).fenceEach().resource("web").resource("db").design();
    }

    /// Opens a design, changes it and compares it with its file.
    private static Path changed(TestWindow window, Design after) throws Exception {
        Path file = window.open(shop());
        window.commit(Edit.of("Change", _ -> after));
        window.run(Command.COMPARE);
        window.settle();
        window.fire("#tab-by-consequence");
        return file;
    }

    @Test
    void whatIsOnTheScreenIsComparedWithItsFile(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        assertThat(window.labels(".difference-object .label")).contains("resource db");
        assertThat(script(window)).contains("new resource remove db");
        window.run(Command.COMPARE);
        assertThat(window.lookup("#compare").tryQuery()).isEmpty();
        assertThat(window.lookup("#canvas").tryQuery()).isPresent();
    }

    @Test
    void theScriptClearsTheSettingsOfOperatorsOnlyOnRequest(TestWindow window) throws Exception {
        window.open(Path.of("src/test/resources/cases/changes/operator.xml"));
        Frames.until(() -> window.store().found().isPresent());
        Design library = TestWindow.read(Path.of("src/test/resources/cases/changes/library.yaml"));
        window.commit(Edit.of("Change", _ -> library));
        window.run(Command.COMPARE);
        window.settle();
        window.fire("#compare-script-fold");
        assertThat(window.lookup("#compare-clear-settings").query().isVisible()).isTrue();
        assertThat(script(window)).doesNotContain("new constraint remove cli-ban");

        window.fire("#compare-clear-settings");
        window.settle();
        assertThat(script(window)).contains("new constraint remove cli-ban");
        assertThat(window.lookup("#compare-kept").query().isVisible()).isFalse();

        window.run(Command.COMPARE);
        window.run(Command.COMPARE);
        window.settle();
        assertThat(script(window)).as("the next comparison").doesNotContain("new constraint remove cli-ban");
        window.run(Command.COMPARE);
    }

    @Test
    void theVerdictOnOtherVersionsIsGoneWhileTwoAreCompared(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        window.fire("#tab-compare-summary");
        ComboBox<Version> before = window.lookup("#compare-before").query();
        ComboBox<Version> now = window.lookup("#compare-now").query();
        Version saved = before.getValue();
        Frames.after(() -> before.setValue(now.getValue()));
        window.settle();
        Node verdict = window.lookup("#compare-same").query();
        assertThat(verdict.isVisible()).isTrue();

        try (AutoCloseable _ = window.pauseBackground()) {
            Frames.after(() -> before.setValue(saved));

            assertThat(verdict.isVisible()).isFalse();
            assertThat(window.labels(".compare-summary .label")).containsExactly("Comparing…");
        }
    }

    @Test
    void aComparisonShowsNothingOfTheClosedDesign(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        assertThat(script(window)).isNotEmpty();
        Frames.after(() -> window.session().markSaved());
        window.open(Designs.cluster().nodes(2).design());
        window.settle();

        try (AutoCloseable _ = window.pauseBackground()) {
            window.run(Command.COMPARE);
            for (String list : List.of("by-consequence", "by-object", "by-file-line")) {
                window.fire("#tab-" + list);
                assertThat(window.lookup("#" + list).queryListView().getItems()).as(list).isEmpty();
            }
            window.fire("#tab-compare-summary");
            assertThat(window.labels(".compare-summary .label")).containsExactly("Comparing…");
            assertThat(window.lookup("#compare-canvas Canvas").query().isVisible()).isFalse();
            assertThat(shownScript(window)).isEmpty();
            assertThat(window.lookup("#compare-save").query().isDisabled()).isTrue();
        }
    }

    @Test
    void cancellingAComparisonReturnsToTheCanvas(TestWindow window) throws Exception {
        window.open(shop());
        window.settle();

        try (AutoCloseable _ = window.pauseBackground()) {
            window.run(Command.COMPARE);
            window.fire("#status-cancel");
        }

        window.settle();
        assertThat(window.lookup("#compare").tryQuery()).isEmpty();
        assertThat(window.lookup("#canvas").tryQuery()).isPresent();
    }

    @Test
    void theDifferencesComeBeforeTheirImpact(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        assertThat(script(window)).contains("db");
        ObservableList<RunningTask> running = window.tasks().running();
        CompletableFuture<AutoCloseable> pause = new CompletableFuture<>();
        // A task is listed before it is queued, so this holds back the impact.
        Subscription watching = running.subscribe(() -> {
            if (!pause.isDone() && running.stream().anyMatch(task -> task.title().equals("Analysing the impact"))) {
                pause.complete(window.pauseBackground());
            }
        });
        Design withMail = Designs.cluster().nodes(3).links(1).fenceEach().resource("web").resource("db").resource("mail").design();
        Frames.after(() -> window.session().commit(Edit.of("Change", _ -> withMail)));
        Frames.until(pause::isDone);

        try (AutoCloseable _ = pause.join()) {
            Frames.after(watching::unsubscribe);
            assertThat(window.labels("#by-consequence .label")).contains("1 difference (analysing impact…)", "resource mail");
            assertThat(window.lookup("#status-mode-1-text").queryLabeled().getText()).isEqualTo("1 difference: 1 added");
            assertThat(window.lookup("#status-mode-2-text").queryLabeled().getText()).isEqualTo("Analysing the impact…");
            assertThat(shownScript(window)).isEmpty();
            assertThat(window.lookup("#compare-script-pending").query().isVisible()).isTrue();
            assertThat(window.lookup("#compare-save").query().isDisabled()).isTrue();
            assertThat(window.lookup("#compare-report").query().isDisabled()).isTrue();
            window.fire("#tab-compare-summary");
            assertThat(window.labels("#compare-summary .label"))
                    .containsExactly("The designs differ in resource mail.", "Analysing the impact…");
        }

        window.settle();
        assertThat(window.labels("#compare-summary .label")).contains("Single failures");
        assertThat(script(window)).contains("mail");
        assertThat(window.lookup("#compare-script-pending").query().isVisible()).isFalse();
        assertThat(window.lookup("#compare-report").query().isDisabled()).isFalse();
    }

    @Test
    void aHiddenSummaryOrScriptIsNotComputed(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        ObservableList<RunningTask> running = window.tasks().running();
        Set<String> titles = ConcurrentHashMap.newKeySet();
        Subscription watching = running.subscribe(() -> running.forEach(task -> titles.add(task.title())));

        window.commit(Edit.of("Change", _ -> Designs.cluster().nodes(3).links(1).fenceEach().resource("db").design()));
        window.settle();
        assertThat(titles).contains("Finding causes").doesNotContain("Summarising", "Creating the script");

        window.fire("#tab-compare-summary");
        window.settle();
        assertThat(script(window)).contains("new resource remove web");
        Frames.after(watching::unsubscribe);
        assertThat(titles).contains("Summarising", "Creating the script");
        assertThat(window.labels("#compare-summary .label")).contains("Single failures");
    }

    @Test
    void theNextComparisonUsesTheResultsThatTheWindowKeeps(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        window.run(Command.COMPARE);
        window.settle();

        CountedWork work = CountedWork.of(() -> assertThatCode(() -> {
            window.run(Command.COMPARE);
            window.settle();
        }).doesNotThrowAnyException());

        assertThat(script(window)).contains("new resource remove db");
        assertThat(work.predictions()).isZero();
    }

    @Test
    void cancellingTheSearchForCausesKeepsTheDifferences(TestWindow window) throws Exception {
        ObservableList<RunningTask> running = window.tasks().running();
        CompletableFuture<RunningTask> search = new CompletableFuture<>();
        // This queues the click before the search can report its result.
        Subscription watching = running.subscribe(() -> running.stream().filter(task -> task.title().equals("Finding causes"))
                .filter(search::complete).forEach(task -> Platform.runLater(task::cancelByUser)));
        try {
            changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        } finally {
            Frames.after(watching::unsubscribe);
        }

        assertThat(search).isCompletedWithValueMatching(RunningTask::isCancelled);
        assertThat(window.labels(".difference-object .label")).contains("resource db");
    }

    @Test
    void aNoteCoversNoneOfItsButtons(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        window.commit(Edit.rename(window.design().topology().named(Primitive.class, "web").orElseThrow().id(), "www")
                .assuming(List.of(new Assumed("Name", "www"))));
        // The note disappears after a few seconds, which a comparison can take on a busy machine.
        Node notes = window.lookup(".notes").query();
        assertThat(notes.lookupAll(".label")).isNotEmpty();
        window.settle();

        // The buttons move down when the note disappears, so both are measured in one frame.
        Frames.after(() -> {
            notes.getScene().getRoot().applyCss();
            notes.getScene().getRoot().layout();
            Bounds covered = notes.localToScene(notes.getBoundsInLocal());
            assertThat(List.of("#take-back", "#compare-report")).map(id -> window.lookup(id).queryAs(Node.class))
                    .noneMatch(button -> button.localToScene(button.getBoundsInLocal()).intersects(covered));
        });
    }

    @Test
    void aDifferenceIsTakenBackInOneStep(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        Design without = window.design();
        window.press(KeyCode.F8).release(KeyCode.F8);
        window.fire("#take-back");
        window.settle();
        assertThat(window.labels("#compare-same")).singleElement().asString().startsWith("No configuration differences.");
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(without);
    }

    @Test
    void notesAndScenariosAreListedAndTakenBack(TestWindow window) throws Exception {
        Scenario scenario = new Scenario("lose one", "", List.of(List.of("node1")), Scenario.Expectation.NONE);
        changed(window, shop().withScenarios(List.of(scenario)).withInfo(Components.with(shop().info(), "notes", "Not before March")));
        assertThat(window.labels("#compare-same"))
                .containsExactly("The cluster is the same, but the designs differ in description and scenario lose one.");
        assertThat(window.labels("#by-consequence .label")).contains("Not before March", "scenario lose one");
        window.type(KeyCode.F8);
        window.fire("#take-back");
        window.settle();
        assertThat(window.design().info().notes()).isEmpty();
        window.fire("#take-back");
        window.settle();
        assertThat(window.design().scenarios()).isEmpty();
        assertThat(window.labels("#compare-same")).containsExactly("No configuration differences.");
    }

    @Test
    void anotherFileIsCompared(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        Path other = window.home().resolve("other.yaml");
        DesignFile.write(other, Designs.cluster().nodes(3).links(1).fenceEach().resource("mail").design(), Comments.NONE);
        window.dialogs().willChoose(other);
        ComboBox<?> before = window.lookup("#compare-before").queryComboBox();
        clickItem(window, before, "Another file…");
        assertThat(before.getValue()).hasToString("other.yaml");
        assertThat(List.of(script(window))).singleElement().asString().contains("new resource remove mail", "new resource create");
        clickItem(window, before, "current design");
        assertThat(window.labels("#compare-same")).containsExactly("No configuration differences.");
    }

    /// Selects as a mouse press in the open list does.
    private static void clickItem(TestWindow window, ComboBox<?> choice, String item) throws Exception {
        ListView<?> list = (ListView<?>) ((ComboBoxListViewSkin<?>) choice.getSkin()).getPopupContent();
        int index = choice.getItems().stream().map(String::valueOf).toList().indexOf(item);
        Frames.after(() -> list.getSelectionModel().clearAndSelect(index));
        window.settle();
    }

    @Test
    void aPasswordIsWrittenAndNotShown(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").param("web", "password", "geheim42").design());
        assertThat(script(window)).contains("web").doesNotContain("geheim42");
        assertThat(window.labels(".difference-change .label")).noneMatch(text -> text.contains("geheim42"));
        Path file = window.home().resolve("change.sh");
        window.dialogs().willChoose(file);
        window.fire("#compare-save");
        assertThat(file).isExecutable().content().contains("geheim42");
    }

    @Test
    void keysGoThroughTheDifferencesAndLeave(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").resource("mail").design());
        ListView<?> list = window.lookup("#by-consequence").queryListView();
        window.type(KeyCode.F8);
        Object first = list.getSelectionModel().getSelectedItem();
        window.type(KeyCode.F8);
        assertThat(list.getSelectionModel().getSelectedItem()).isNotNull().isNotEqualTo(first);
        window.press(KeyCode.SHIFT).type(KeyCode.F8).release(KeyCode.SHIFT);
        assertThat(list.getSelectionModel().getSelectedItem()).isEqualTo(first);
        window.type(KeyCode.ESCAPE);
        assertThat(window.lookup("#compare").tryQuery()).isEmpty();
    }

    @Test
    void theListStandsStillWhileTheDifferenceIsInSight(TestWindow window) throws Exception {
        changed(window, shop().withScenarios(IntStream.range(0, 60)
                .mapToObj(i -> new Scenario("case " + i, "", List.of(List.of("node1")), Scenario.Expectation.NONE)).toList()));
        window.clickOn("By object");
        ListView<?> list = window.lookup("#by-object").queryListView();
        for (int i = 0; i < 6; i++) {
            window.type(KeyCode.F8);
        }
        Frames.pass();
        assertThat(list.getSelectionModel().getSelectedIndex()).isGreaterThan(4);
        assertThat(((VirtualFlow<?>) list.lookup(".virtual-flow")).getFirstVisibleCell().getIndex()).isZero();
    }

    @Test
    void linesOfTheFileAreNamedInTheirOrder(TestWindow window) throws Exception {
        Path file = changed(window,
                Designs.cluster().nodes(3).links(1).fenceEach().resource("mail").resource("web").property("no-quorum-policy", "freeze")
                        .design());
        window.clickOn("By file line");
        List<Integer> numbers = window.lookup(".difference-line").queryAllAs(Label.class).stream()
                .sorted(Comparator.comparingDouble(label -> label.localToScene(0, 0).getY()))
                .map(label -> Integer.valueOf(label.getText())).toList();
        window.run(Command.SAVE);
        window.settle();
        List<String> saved = Files.readAllLines(file);
        assertThat(numbers).hasSize(3);
        assertThat(saved.get(numbers.getFirst() - 1)).contains("no-quorum-policy");
        assertThat(saved.get(numbers.get(1) - 1)).contains("mail");
    }

    @Test
    void theReportSaysWhatHasChanged(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").votes("node1", 2).design());
        assertThat(window.labels(".difference-tried .label")).containsSequence("causes loss of quorum", "none", "→", "node1");
        Path file = window.home().resolve("review.html");
        window.dialogs().willChoose(file);
        window.dialogs().willAnswer("Save…");
        window.fire("#compare-report");
        window.settle();
        assertThat(file).content().contains("Changed since", "corosync.conf");
    }

    /// Unfolds the script, and waits for it.
    private static String script(TestWindow window) throws Exception {
        if (!window.lookup("#compare-save").query().isVisible()) {
            window.fire("#compare-script-fold");
        }
        window.settle();
        return shownScript(window);
    }

    private static String shownScript(TestWindow window) {
        return window.lookup("#compare-script").queryAs(CodeArea.class).getText();
    }

    @Test
    void sideBySideEachSideSaysWhichItIs(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        window.fire("#compare-beside");
        assertThat(window.labels(".compare-caption")).containsExactly("Before", "Now");
        window.fire("#compare-over");
        assertThat(window.labels(".compare-caption")).isEmpty();
    }

    @Test
    void filesWithTheSameNameAreComparedWithEachOther(TestWindow window) throws Exception {
        changed(window, shop());
        for (String side : List.of("before", "now")) {
            Path file = Files.createDirectory(window.home().resolve(side)).resolve("cluster.yaml");
            DesignFile.write(file, Designs.cluster().nodes(3).links(1).fenceEach().resource("web-" + side).design(), Comments.NONE);
            window.dialogs().willChoose(file);
            ComboBox<?> choice = window.lookup("#compare-" + side).queryComboBox();
            Frames.after(() -> choice.getSelectionModel().selectLast());
            window.settle();
        }
        assertThat(script(window)).contains("new resource remove web-before", "web-now");
    }

    @Test
    void theCloseButtonEnablesTheViewsAgain(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());
        assertThat(window.actions().get(Command.VIEW_TABLE).enabledProperty().get()).isFalse();
        assertThat(window.lookup("#tool-choice").query().isDisabled()).isTrue();

        window.fire("#compare-leave");

        assertThat(window.actions().get(Command.VIEW_TABLE).enabledProperty().get()).isTrue();
    }

    @Test
    void sideBySideShowsWhatWasAddedBeyondTheOldDrawing(TestWindow window) throws Exception {
        Design grown = Designs.cluster().nodes(3).site("far").design();
        changed(window, grown.withDiagram(new Diagram(Map.of(Designs.id("far"), Diagram.Spot.at(2000, 0)))));

        window.fire("#compare-beside");

        assertThat(window.lookup("#compare-canvas-now").queryAs(ComparedCanvas.class).viewport().visible().right()).isGreaterThan(2000);
        window.fire("#compare-over");
    }

    @Test
    void aComparisonStartsWithTheSummaryAndAFoldedScript(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").resource("db").votes("node1", 2).design());
        Region script = window.lookup(".compare-script-pane").query();
        window.fire("#compare-script-fold");
        window.settle();
        assertThat(script.getHeight()).isGreaterThan(150);
        window.run(Command.COMPARE);

        window.run(Command.COMPARE);
        window.settle();

        assertThat(script.getHeight()).isLessThan(50);
        assertThat(window.lookup("#compare-save").query().isVisible()).isFalse();
        assertThat(window.labels("#compare-summary .label")).containsSubsequence("Goals", "Single failures", "Survives")
                .anyMatch(text -> text.endsWith("; no quorum"));
        window.type(KeyCode.F8);
        assertThat(window.lookup("#by-consequence").queryListView().getSelectionModel().getSelectedItem()).isNotNull();
        window.run(Command.VIEW_GOALS);
        assertThat(window.lookup("#compare-summary").tryQuery()).isPresent();
    }

    @Test
    void aComparisonIsPresentedAndContinuesAfterwards(TestWindow window) throws Exception {
        changed(window, Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design());

        window.run(Command.PRESENT);

        assertThat(window.labels("#compare-slide .summary-heading")).contains("Goals", "Nodes and equipment that differ");
        assertThat(window.labels("#compare-slide .compare-version")).satisfiesExactly(
                before -> assertThat(before).startsWith("three-node.yaml, saved "), now -> assertThat(now).isEqualTo("three-node.yaml"));
        window.tap(KeyCode.ESCAPE);
        window.settle();
        assertThat(window.lookup("#compare-slide").tryQuery()).isEmpty();
        assertThat(window.lookup("#compare").tryQuery()).isPresent();
    }
}
