package org.quorate.app.panel.problems;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.legibility.CutText;
import org.quorate.app.shell.WindowFrame;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OutsideTask;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// What the rules find, as the window shows it.
@ExtendWith(WindowExtension.class)
class ProblemsPanelTest {

    private static final String TWO_NODE = "QUO-04";

    private static Design threeNodesThatSayTwo() {
        return Changes.corosync(TestWindow.threeNodes(),
                _ -> new Corosync(Optional.empty(), List.of(), Map.of(), Map.of("two_node", "1"), Map.of()));
    }

    private static Design withIgnoredSnmpLogin() {
        return Designs.cluster().nodes(3).fenceAt("pdu", "fence_apc_snmp", "node1").param("pdu", "username", "admin")
                .param("pdu", "password", "x").design();
    }

    /// Has no PDU fencing, so a host can move to another rack.
    private static Design twoNodesInOneRack() {
        Design sample = TestWindow.threeNodes();
        List<ElementId> pduDevices =
                sample.topology().fenceDevices().filter(device -> device.name().startsWith("fence-pdu-")).map(Primitive::id).toList();
        return Changes.element(Edit.remove("", pduDevices).apply(sample), ElementId.of("node3"), Host.class,
                host -> host.withPlace(Optional.of(ElementId.of("rack-b"))));
    }

    /// the cluster with ten planted mistakes
    private static void review(TestWindow window) throws Exception {
        List<NamedText> files = new ArrayList<>();
        for (String name : List.of("cib.xml", "corosync.conf")) {
            files.add(new NamedText(name, Files.readString(Path.of("samples/review-me", name))));
        }
        window.open(Importer.read(files, false).design());
        Frames.until(() -> window.finds("FEN-09"));
        window.settle();
        // folds what another test has unfolded
        ComboBox<Grouping> grouping = window.lookup("#problem-grouping").queryComboBox();
        Frames.after(() -> {
            grouping.setValue(Grouping.RULE);
            grouping.setValue(Grouping.CAUSE);
        });
    }

    private static List<Row> rows(TestWindow window) {
        return List.copyOf(window.lookup("#problems").<Row>queryListView().getItems());
    }

    /// Returns why a rule was skipped.
    private static String reason(TestWindow window, String rule) {
        return new Checker(RuleCatalogue.standard()).check(window.design()).unjudged().stream().filter(each -> each.rule().equals(rule))
                .findFirst()
                .orElseThrow().reason();
    }

    private static void press(TestWindow window, KeyCode key) throws Exception {
        window.press(key).release(key);
        window.settle();
    }

    private static void select(TestWindow window, String rule) throws Exception {
        ListView<Row> list = window.lookup("#problems").queryListView();
        Frames.after(() -> {
            list.requestFocus();
            list.getSelectionModel()
                    .select(rows(window).stream().filter(row -> row.finding().rule().equals(rule)).findFirst().orElseThrow());
        });
        window.settle();
    }

    @Test
    void anOpenedFindingWaitsBehindAnotherPanel(TestWindow window) throws Exception {
        window.open(threeNodesThatSayTwo());
        Frames.until(() -> window.finds(TWO_NODE));
        window.settle();
        select(window, TWO_NODE);
        for (KeyCode key : List.of(KeyCode.RIGHT, KeyCode.DOWN, KeyCode.RIGHT)) {
            press(window, key);
        }
        window.openPanel("history");

        window.run(Command.INSERT_RACK);
        window.settle();
        window.openPanel("problems");

        assertThat(window.lookup(node -> node instanceof OpenedFinding).tryQuery()).isPresent();
        select(window, TWO_NODE);
        press(window, KeyCode.LEFT);
    }

    @Test
    void aProblemIsShownFixedAndBroughtBackByUndo(TestWindow window) throws Exception {
        window.open(threeNodesThatSayTwo());
        Frames.until(() -> window.finds(TWO_NODE));
        window.settle();
        select(window, TWO_NODE);
        window.run(Command.APPLY_FIX);
        window.settle();
        assertThat(window.finds(TWO_NODE)).isFalse();
        window.run(Command.UNDO);
        Frames.until(() -> window.finds(TWO_NODE));
    }

    @Test
    void aFindingAboutAFailureGetsTheAdviceWithItsPrice(TestWindow window) throws Exception {
        window.open(twoNodesInOneRack());
        Frames.until(() -> window.finds("DOM-01"));
        window.settle();
        select(window, "DOM-01");
        window.run(Command.APPLY_FIX);
        Frames.until(() -> window.lookup("#apply-remedy").tryQuery().isPresent());
        assertThat(window.labels(".finding-choice .label")).contains("Advice").anyMatch(line -> line.startsWith("Result: "));
        window.fire("#apply-remedy");
        Frames.until(() -> !window.finds("DOM-01"));
    }

    @Test
    void oneOfSeveralRemediesIsChosenByKeyboard(TestWindow window) throws Exception {
        window.open(withIgnoredSnmpLogin());
        Frames.until(() -> window.finds("FEN-65"));
        window.settle();
        select(window, "FEN-65");
        window.run(Command.APPLY_FIX);
        Frames.until(() -> window.stage().getScene().getFocusOwner() instanceof RadioButton);
        press(window, KeyCode.DOWN);
        window.run(Command.APPLY_FIX);
        Frames.until(() -> !window.finds("FEN-65"));
    }

    @Test
    void choosingARemedyMovesNothing(TestWindow window) throws Exception {
        window.open(withIgnoredSnmpLogin());
        Frames.until(() -> window.finds("FEN-65"));
        window.settle();
        select(window, "FEN-65");
        window.run(Command.APPLY_FIX);
        Frames.until(() -> window.stage().getScene().getFocusOwner() instanceof RadioButton);
        window.settle();
        List<Bounds> before = places(window);
        for (RadioButton choice : window.lookup(".opened-finding .radio-button").queryAllAs(RadioButton.class)) {
            Frames.after(choice::fire);
            window.settle();
            assertThat(places(window)).as(choice.getText()).isEqualTo(before);
            assertThat(window.lookup(".remedy-effects").<Node>queryAll()).filteredOn(Node::isVisible).hasSize(1);
        }
    }

    private static List<Bounds> places(TestWindow window) {
        return Stream.of("#problems", ".opened-finding", "#apply-remedy").map(query -> window.lookup(query).<Node>query())
                .map(node -> node.localToScene(node.getLayoutBounds())).toList();
    }

    @Test
    void altEnterAppliesTheRemedyOfARowWhoseObjectsWereSelectedBefore(TestWindow window) throws Exception {
        review(window);
        Row row = rows(window).stream().filter(each -> each.finding().rule().equals("FEN-09")).findFirst().orElseThrow();
        Frames.after(() -> window.lookup("#problems").queryListView().getSelectionModel().clearSelection());
        window.select(row.finding().subjects().toArray(ElementId[]::new));
        select(window, "FEN-09");
        window.push(KeyCode.ALT, KeyCode.ENTER);
        Frames.until(() -> !window.finds("FEN-09"));
        assertThat(window.labels(".note .label")).as("it says what it has set")
                .contains("Removed: fence-shop4 pcmk_host_list=shop04\nAdded: fence-shop4 pcmk_host_list=shop4");
    }

    @Test
    void findingsWithOneCauseStandTogetherAndUnfold(TestWindow window) throws Exception {
        review(window);
        assertThat(rows(window)).hasSize(10).filteredOn(Row.Group.class::isInstance).extracting(row -> row.finding().rule())
                .containsExactly("FEN-09", "FEN-21");
        select(window, "FEN-09");
        press(window, KeyCode.RIGHT);
        assertThat(rows(window)).hasSize(13);
        assertThat(window.labels("#problems .label")).contains("resolved by the same fix");
        press(window, KeyCode.LEFT);
        assertThat(rows(window)).hasSize(10);
    }

    @Test
    void anOpenedFindingSaysWhyAndWhatItsRemedyChanges(TestWindow window) throws Exception {
        review(window);
        select(window, "FEN-09");
        press(window, KeyCode.RIGHT);
        press(window, KeyCode.DOWN);
        press(window, KeyCode.ENTER);
        assertThat(window.labels(".opened-finding .label"))
                .contains("Why", "Evidence", "fence-shop4  pcmk_host_list=shop04", "fence-shop4  pcmk_host_list=shop4")
                .anyMatch(text -> text.startsWith("Source: ")).contains("Resolves 3 errors: FEN-09, FEN-03, FEN-06. No new findings.");
        assertThat(window.lookup(".opened-finding .label").queryAllAs(Labeled.class)).as("nothing is cut off").allSatisfy(
                label -> assertThat(label.getHeight()).isGreaterThanOrEqualTo(Math.floor(label.prefHeight(label.getWidth()))));
        window.fire("#apply-remedy");
        window.settle();
        assertThat(rows(window)).extracting(row -> row.finding().rule()).doesNotContain("FEN-09", "FEN-03", "FEN-06");
    }

    @Test
    void aFixThatEndsAFailoverIsPreviewedWithoutGoals(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).fenceEach().resource("web").location("web", "nod1", "-INFINITY").design());
        Frames.until(() -> window.finds("RES-05"));
        window.select(Designs.id("loc-web-nod1"));
        window.settle();
        Topology unchanged = window.design().topology();
        assertThat(window.labels("#inspector-findings-line .label")).contains("RES-05");

        window.fire("#inspector-findings-line");
        window.fire("#fix-RES-05");
        window.settle();
        assertThat(window.design().topology()).isEqualTo(unchanged);
        assertThat(window.labels(".label")).anyMatch(text -> text.contains("If node2 fails, web would stay stopped"));
    }

    @Test
    void anUnsafeFixShowsItsPriceBeforeItIsApplied(TestWindow window) throws Exception {
        List<NamedText> files = new ArrayList<>();
        for (String name : List.of("ordered-apart.crm", "three.conf")) {
            files.add(new NamedText(name, Files.readString(Path.of("src/test/resources/safety", name))));
        }
        window.open(Importer.read(files, false).design());
        Frames.until(() -> window.finds("RES-11"));
        window.settle();
        Topology unchanged = window.design().topology();

        select(window, "RES-11");
        window.run(Command.APPLY_FIX);
        window.settle();
        assertThat(window.design().topology()).isEqualTo(unchanged);
        assertThat(window.labels(".opened-finding .label")).contains("Unsafe: archive would stay stopped.");
        assertThat(window.lookup(".finding-choice > *").queryAllAs(Node.class)).filteredOn(Labeled.class::isInstance)
                .anyMatch(choice -> ((Labeled) choice).getText().endsWith(" (unsafe)"));

        window.select(unchanged.named(OrderConstraint.class, "index-first").orElseThrow().id());
        window.settle();
        window.fire("#inspector-findings-line");
        window.fire("#fix-RES-11");
        window.settle();
        assertThat(window.design().topology()).isEqualTo(unchanged);
        assertThat(window.labels(".label")).anyMatch(text -> text.startsWith("Colocate") && text.contains("archive would stay stopped"));
        window.fire("#compare-apply");
        assertThat(window.design().topology()).isNotEqualTo(unchanged);
    }

    @Test
    void theRemedyThatIsChosenIsAppliedByKeysAlone(TestWindow window) throws Exception {
        review(window);
        Frames.after(() -> window.lookup("#canvas").query().requestFocus());
        while (!window.lookup("#problems").<Row>queryListView().getSelectionModel().getSelectedItems().stream()
                .map(row -> row.finding().rule()).toList().equals(List.of("FEN-09"))) {
            press(window, KeyCode.F8);
        }
        press(window, KeyCode.RIGHT);
        press(window, KeyCode.DOWN);
        press(window, KeyCode.RIGHT);
        Frames.after(() -> window.lookup(".opened-finding .radio-button").queryAllAs(RadioButton.class).stream()
                .filter(choice -> !choice.isSelected()).findFirst().orElseThrow().fire());
        window.run(Command.APPLY_FIX);
        window.settle();
        assertThat(window.design().topology().named(Primitive.class, "fence-shop4")).as("it was the second remedy").isEmpty();
    }

    @Test
    void aFindingLeadsToItsLinesInTheDesignFile(TestWindow window) throws Exception {
        review(window);
        window.openPanel("export");
        ComboBox<?> format = window.lookup("#export-format").queryComboBox();
        Frames.after(() -> format.getSelectionModel().selectLast());
        CodeArea text = window.lookup("#script").queryAs(CodeArea.class);
        Frames.until(() -> text.getText().startsWith("quorate:"));
        select(window, "FEN-11");
        assertThat(text.getScene()).as("the inspector has not taken its place").isNotNull();
        assertThat(text.getParagraphs()).anyMatch(line -> line.getParagraphStyle().contains("marked") && line.getText().contains("fence-"));
    }

    @Test
    void aFactLeadsToItsObject(TestWindow window) throws Exception {
        review(window);
        select(window, "FEN-11");
        press(window, KeyCode.RIGHT);
        Hyperlink link = window.lookup(".linked-text .hyperlink").queryAs(Hyperlink.class);
        Frames.after(link::fire);
        assertThat(window.selection().elements()).extracting(element -> element.name()).containsExactly(link.getText());
    }

    @Test
    void aFindingIsAcceptedWithReasonNameAndDayAndTakenBack(TestWindow window) throws Exception {
        review(window);
        select(window, "FEN-11");
        press(window, KeyCode.A);
        TextField reason = window.lookup("#accept-reason").queryAs(TextField.class);
        assertThat(reason.isFocused()).isTrue();
        assertThat(window.lookup("#accept").queryButton().isDisabled()).isTrue();
        Frames.after(() -> {
            reason.setText("Both are switched off together.");
            window.lookup("#accept-by").queryAs(TextField.class).setText("A. Miller");
        });
        assertThat(window.lookup("#accept-until").<Optional<LocalDate>>queryComboBox().getValue())
                .contains(LocalDate.now(ZoneId.systemDefault()).plusMonths(3));
        window.fire("#accept");
        window.settle();
        assertThat(window.design().settings().waivers()).singleElement().satisfies(waiver -> {
            assertThat(waiver.reason()).isEqualTo("Both are switched off together.");
            assertThat(waiver.by()).isEqualTo("A. Miller");
            assertThat(waiver.until()).contains(LocalDate.now(ZoneId.systemDefault()).plusMonths(3));
        });
        assertThat(rows(window)).last().isInstanceOf(Row.Accepted.class);
        // The list estimates the heights of rows that it has not shown yet.
        Frames.until(() -> {
            window.lookup("#problems").queryListView().scrollTo(rows(window).size() - 1);
            return window.lookup(".take-back").tryQuery().isPresent();
        });
        window.fire(".take-back");
        window.settle();
        assertThat(window.design().settings().waivers()).isEmpty();
        assertThat(rows(window)).noneMatch(Row.Accepted.class::isInstance);
    }

    @Test
    void theLinkOfAnAcceptedFindingStandsBelowTheWordsWhereTheyHaveNoRoomBesideIt() {
        AcceptedWords words = new AcceptedWords("Both are switched off together.", "accepted by A. Miller", Optional.of(() -> {}));
        Scene scene = new Scene(new Group(words));
        Frames.after(() -> {
            scene.getRoot().applyCss();
            for (double width : List.of(120.0, 400.0)) {
                words.resize(width, words.prefHeight(width));
                words.layout();
                Bounds said = words.getChildrenUnmodifiable().getFirst().getBoundsInParent();
                Bounds link = words.lookup(".take-back").getBoundsInParent();
                assertThat(link.getMinY() >= said.getMaxY()).isEqualTo(width == 120);
                assertThat(link.getMinX() >= said.getMaxX()).isEqualTo(width == 400);
                assertThat(said.getWidth()).isGreaterThanOrEqualTo(120);
            }
        });
    }

    @Test
    void theFootSaysWhichRulesCouldNotJudgeAndLeadsToTheFields(TestWindow window) throws Exception {
        review(window);
        assertThat(window.labels("#unjudged .label")).contains("11 rules skipped");
        Frames.after(() -> assertThat(CutText.in(window.lookup("#unjudged").query())).isEmpty());
        assertThat(window.labels("#unjudged-reasons").getFirst()).startsWith(reason(window, "FEN-24"));
        window.fire("#tell");
        assertThat(window.labels(".telling .label")).contains(reason(window, "FEN-24"), "FEN-24, FEN-25");
        Hyperlink hosts = window.lookup(".telling .hyperlink").queryAllAs(Hyperlink.class).stream()
                .filter(link -> link.getText().equals("Edit hosts")).findFirst().orElseThrow();
        Frames.after(hosts::fire);
        assertThat(window.selection().elements()).hasSize(5);
    }

    @Test
    void tellingBeginsInTheFieldOfTheMissingFact(TestWindow window) throws Exception {
        review(window);
        window.fire("#tell");
        String reason = reason(window, "QUO-02");
        Label fact = window.lookup(".telling .label").queryAllAs(Label.class).stream()
                .filter(label -> label.getText().contains(reason)).findFirst().orElseThrow();
        window.dialogs().forget();
        window.dialogs().willFill(form -> ((TextField) form.lookup("#goal-nodes")).setText("1"));
        window.dialogs().willAnswer("Save");
        Frames.after(((Hyperlink) fact.getParent().lookup(".hyperlink"))::fire);
        assertThat(window.lookup("#goal-grid").tryQuery()).isPresent();
        assertThat(window.design().topology().intentions().survive()).contains(1);
    }

    @Test
    void aFindingWithoutARemedyLeadsToItsField(TestWindow window) throws Exception {
        window.open(Files.writeString(window.home().resolve("blocked.yaml"), """
                quorate: 2
                cluster:
                  nodes: [{node: n1}]
                  operationDefaults: {on-fail: stop}
                  resources:
                    - primitive: web
                      agent: ocf:pacemaker:Dummy
                      operations:
                        - {name: start, interval: 0s, description: 'slow, on-fail is inherited'}
                        - {name: monitor, interval: 10s, on-fail: block}
                """));
        Frames.until(() -> window.finds("OPS-13"));
        window.settle();
        Frames.after(() -> window.lookup("#problems").queryListView().getSelectionModel().select(
                rows(window).stream().filter(row -> row.finding().rule().equals("OPS-13")).findFirst().orElseThrow()));
        window.openPanel("problems");
        window.tap(KeyCode.RIGHT);
        window.settle();
        Frames.after(window.lookup("Edit in inspector").queryButton()::fire);
        assertThat(hasKeyboard(window, "#option-on-fail")).isTrue();
        assertThat(window.lookup("#option-on-fail").queryComboBox().getValue()).isEqualTo(Optional.of(Value.of("block")));
        double open = window.lookup("#problems").queryListView().getHeight();
        window.openPanel("problems");
        window.tap(KeyCode.LEFT);
        Frames.pass();
        assertThat(window.lookup("#problems").queryListView().getHeight()).as("the canvas has its room again").isLessThan(open);
    }

    private static boolean hasKeyboard(TestWindow window, String field) {
        return WindowFrame.isWithin(window.stage().getScene().getFocusOwner(), window.lookup(field).query());
    }

    @Test
    void aPartOfAClusterCanBeToldToBeTheWhole(TestWindow window, @TempDir Path folder) throws Exception {
        window.open(Files.writeString(folder.resolve("part.yaml"), "quorate: 2\ncluster: {unknown: [constraints], nodes: [{node: n1}]}\n"));
        Frames.until(() -> window.labels("#unjudged .label").stream().anyMatch(text -> text.contains("all of the cluster's constraints")));
        window.fire("#tell");
        window.fire("#tell-rest");
        assertThat(window.design().topology().cluster().unknown()).isEmpty();
    }

    @Test
    void theFootCountsOpenTasksAndRemovesThoseThatAreDone(TestWindow window) throws Exception {
        window.open(Design.EMPTY.withInfo(Design.EMPTY.info().withTasks(List.of(OutsideTask.before("Buy 1 switch.")))));
        Frames.until(() -> window.lookup("#unjudged").query().isVisible());
        Hyperlink link = window.lookup("#open-tasks").queryAs(Hyperlink.class);
        assertThat(link.getText()).isEqualTo("1 open task");
        window.fire("#open-tasks");
        assertThat(window.labels(".telling .label")).contains("Buy 1 switch.");
        window.fire(".remove-task");
        assertThat(window.design().info().tasks()).isEmpty();
        assertThat(link.isVisible()).isFalse();
        Frames.after(() -> window.lookup(".telling").query().getScene().getWindow().hide());
    }

    @Test
    void theyCanBeGroupedByObjectAndByRule(TestWindow window) throws Exception {
        review(window);
        ComboBox<Grouping> grouping = window.lookup("#problem-grouping").queryComboBox();
        Frames.after(() -> grouping.setValue(Grouping.OBJECT));
        assertThat(rows(window)).filteredOn(Row.Group.class::isInstance).extracting(Row::spoken)
                .anyMatch(text -> text.startsWith("fence-shop4. 1 error"));
        Frames.after(() -> grouping.setValue(Grouping.RULE));
        assertThat(rows(window)).filteredOn(Row.Group.class::isInstance).extracting(Row::spoken)
                .anyMatch(text -> text.startsWith("FEN-09 "));
        Frames.after(() -> grouping.setValue(Grouping.CAUSE));
        assertThat(rows(window)).filteredOn(row -> row.finding().rule().equals("FEN-09")).singleElement()
                .satisfies(row -> assertThat(row.spoken()).startsWith(row.finding().message() + " The fix also resolves "));
    }
}
