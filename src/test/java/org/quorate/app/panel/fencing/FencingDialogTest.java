package org.quorate.app.panel.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.FencingUser;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.PlannedLevel;
import org.quorate.compose.fencing.Setups;
import org.quorate.compose.table.Table.Position;
import org.quorate.model.Design;
import org.quorate.model.edit.Changes;

@ExtendWith(WindowExtension.class)
class FencingDialogTest {

    /// The dialog asks for the BMC addresses of an imported cluster, and proposes none.
    private static Design imported() {
        return Changes.cluster(Setups.rooms(3).design(), cluster -> cluster.withImportedCib(true));
    }

    @Test
    void missingValuesAreTypedInPlaceAndAppliedAsOneStep(TestWindow window) throws Exception {
        window.open(imported());
        Design before = window.design();
        window.openPanel("fencing");
        window.fire("#matrix-set-up");
        FencingUser user = new FencingUser(window);
        assertThat(window.actions().get(Command.UNDO).enabledProperty().get()).isFalse();

        user.awaitForecast();
        assertThat(window.labels("#fencing-verdict .label")).containsExactly("0 of 3 can be fenced");

        user.enter("10.0.9.300");
        assertThat(window.lookup("#fencing-rejected").tryQuery()).isPresent();
        window.tap(KeyCode.ESCAPE);
        user.fillSeries("10.0.9.1").press("#fencing-add-level").enter("4", "4", "5", "10.0.9.101", "10.0.9.103");
        Frames.after(() -> Copied.text("6\t10.0.9.102\n6\t10.0.9.104\n7 8"));
        window.push(KeyCode.SHORTCUT, KeyCode.V);
        assertThat(window.lookup("#fencing-rejected").tryQuery()).isPresent();
        window.tap(KeyCode.F8);
        window.tap(KeyCode.F2);
        user.enter("7").awaitForecast();
        assertThat(window.lookup("#fencing-missing-values").tryQuery()).isEmpty();
        assertThat(window.labels(".value > .grid-value")).as("the columns of the added level").contains("10.0.9.101", "10.0.9.104");
        assertThat(window.design()).isSameAs(before);
        user.apply();

        assertThat(Setups.levels(window.design(), "node3")).containsExactly("1 fence-node3", "2 fence-pdu-a1,fence-pdu-a2");
        assertThat(Setups.device(window.design(), "fence-pdu-a2").parameter("pcmk_host_map")).contains("node1:6;node3:7");
        window.run(Command.UNDO);
        assertThat(window.design()).isEqualTo(before);
    }

    @Test
    void itOpensAtTheNodesWithoutFencing(TestWindow window) throws Exception {
        Designs cluster = Designs.cluster().nodes(3);
        IntStream.rangeClosed(1, 30).forEach(number -> cluster.remote("remote" + number));
        window.open(cluster.fenceEach().remote("remote31").remote("remote32").design());
        window.run(Command.FENCE_ALL);
        FencingUser user = new FencingUser(window);
        user.awaitForecast();

        EditableGrid<?> grid = window.lookup("#fencing-table").query();
        assertThat(List.of(0, 33, 34)).extracting(grid::isInView).containsExactly(false, true, true);
        window.fire("#fencing-cancel");
    }

    @Test
    void theCoverageIsPendingWhileItIsComputed(TestWindow window) throws Exception {
        window.open(imported());
        window.run(Command.FENCE_ALL);
        FencingUser user = new FencingUser(window);
        user.awaitForecast();

        try (AutoCloseable _ = window.pauseBackground()) {
            user.enter("10.0.9.11");
            Frames.until(() -> window.lookup("#fencing-verdict").query().getOpacity() < 1);
            assertThat(window.labels("#fencing-table .result > .grid-value")).filteredOn(text -> text != null && !text.isEmpty())
                    .containsOnly("…");
        }
        user.awaitForecast();
        assertThat(window.lookup("#fencing-verdict").query().getOpacity()).isOne();
        window.fire("#fencing-cancel");
    }

    @Test
    void aLinkContinuesTheFirstAddressAsASeries(TestWindow window) throws Exception {
        window.open(imported());
        window.run(Command.FENCE_ALL);
        FencingUser user = new FencingUser(window);
        assertThat(window.lookup("Continue the series").tryQuery()).isEmpty();

        user.enter("10.0.9.11");
        Frames.after(window.lookup("Continue the series").queryAs(Hyperlink.class)::fire);
        user.awaitForecast();
        user.apply();

        assertThat(Setups.device(window.design(), "fence-node3").parameter("ip")).contains("10.0.9.13");
    }

    @Test
    void theKeyOfEarlierReleasesStillContinuesASeries(TestWindow window) throws Exception {
        window.open(imported());
        window.run(Command.FENCE_ALL);
        FencingUser user = new FencingUser(window);

        window.write("10.0.9.1", 0).push(KeyCode.SHORTCUT, KeyCode.E);

        assertThat(user.grid().table().cell(new Position(2, 1)).text()).isEqualTo("10.0.9.3");
        window.fire("#fencing-cancel");
    }

    @Test
    void levelsMoveByMouseAndTheFillHandleContinuesASeries(TestWindow window) throws Exception {
        window.open(Setups.fenced());
        Design before = window.design();
        window.select(Designs.id("host2"));
        window.settle();
        window.fire("#node-set-up-fencing");
        FencingUser user = new FencingUser(window).press("#fencing-selected");
        assertThat(user.grid().table().setup().nodes()).extracting(Node::name).containsExactly("node2");
        user.press("#fencing-all");

        user.awaitForecast();
        window.drag("#level-2-handle", MouseButton.PRIMARY).dropTo("#level-1-handle");
        Frames.pass();
        assertThat(user.grid().table().setup().levels()).extracting(PlannedLevel::method).containsExactly(FencingMethod.PDU,
                FencingMethod.IPMI);
        window.push(KeyCode.SHORTCUT, KeyCode.Z);
        assertThat(user.grid().table().setup().result().changesDesign()).isFalse();

        window.doubleClickOn("10.0.9.1");
        user.enter("0");
        window.tap(KeyCode.UP);
        Frames.pass();
        window.drag(".grid-handle", MouseButton.PRIMARY).dropBy(0, 50);
        Frames.pass();
        assertThat(user.grid().table().cell(new Position(2, 1)).text()).isEqualTo("10.0.9.12");

        user.awaitForecast();
        window.clickOn(window.lookup(".result > .grid-value").match((Label cell) -> cell.isVisible() && cell.getText().equals("Level 2"))
                .queryAs(Label.class));
        assertThat(window.lookup("#coverage-reason").tryQuery()).isPresent();
        window.fire("#fencing-cancel");
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aFindingAboutOutletsOpensTheDialog(TestWindow window) throws Exception {
        window.open(Setups.rooms(3).fenceAt("fence-pdu", "fence_apc_snmp").param("fence-pdu", "pcmk_host_map", "node1:1;node3:2")
                .unit("fence-pdu", "pdu-a1").design());
        window.settle();
        ListView<?> problems = window.lookup("#problems").queryListView();
        assertThat(window.finds("FEN-24")).isTrue();
        Frames.after(() -> problems.getSelectionModel().select(IntStream.range(0, problems.getItems().size())
                .filter(index -> problems.getItems().get(index).toString().contains("FEN-24")).findFirst().orElseThrow()));
        window.run(Command.APPLY_FIX);
        assertThat(window.lookup("#fencing-dialog").tryQuery()).isPresent();
        window.fire("#fencing-cancel");
    }
}
