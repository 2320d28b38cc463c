package org.quorate.app.panel.inspector.resource;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.controls.ToggleSwitch;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.model.edit.Edit;

/// The resource inspector in the real window.
@ExtendWith(WindowExtension.class)
class ResourceControlsTest {

    private TestWindow window;

    @BeforeEach
    void show(TestWindow shown) {
        window = shown;
        window.commit(Edit.of("Begin", _ -> Designs.cluster().nodes(3).resource("db", "ocf:heartbeat:pgsql")
                .resource("ip", "ocf:heartbeat:IPaddr2").operation("ip", "monitor", "10s", "timeout", "20s").location("db", "node1", "100")
                .design()));
    }

    @Test
    void aCommandMakesAPromotableCloneAtOnceAndListsTheEffects() {
        window.select(Designs.id("db"));
        Design before = window.design();

        find("promot");
        assertThat(window.design().topology().all(Clone.class)).hasSize(1);
        window.fire("#type-undo");
        assertThat(window.design()).isSameAs(before);
        window.fire("#type-promotable");
        window.commit(Edit.of("Retitle", design -> design.withInfo(Components.with(design.info(), "title", "Shop"))));
        assertThat(window.lookup("#type-effects").query().isVisible()).isTrue();
        window.enter(field("#type-option-clone-max"), "2");

        Clone clone = window.design().topology().all(Clone.class).findFirst().orElseThrow();
        assertThat(clone.isPromotable()).isTrue();
        assertThat(clone.meta("clone-max")).contains("2");

        window.select(clone.id());
        assertThat(window.lookup("#parameter-config").tryQuery()).isPresent();
        assertThat(window.lookup("#parameter-master_ip").tryQuery()).isEmpty();
        window.enter(field("#parameter-rep_mode"), "sync");
        assertThat(List.of("#parameter-master_ip", "#parameter-node_list")).allMatch(id -> window.lookup(id).tryQuery().isPresent());
        window.fire("#type-single");
        assertThat(window.selection().ids()).containsExactly(Designs.id("db"));
    }

    @Test
    void aLocationKeepsItsScoreAsARuleAndOnlyANewOneIsRenamed() {
        LocationConstraint before = location();
        window.commit(Edit.rename(before.id(), "location-db-node1-100"));
        window.select(before.id());
        Frames.after(() -> window.lookup("#field-place > .combo-box").queryComboBox().getSelectionModel().selectLast());
        assertThat(((LocationConstraint.ByRules) location().place()).rules().getFirst().score()).contains("100");
        assertThat(location().name()).isEqualTo("location-db");

        window.session().markImported();
        Frames.after(() -> window.lookup("#field-place > .combo-box").queryComboBox().getSelectionModel().selectFirst());
        assertThat(location().place()).isEqualTo(before.place());
        assertThat(location().name()).isEqualTo("location-db");
    }

    private LocationConstraint location() {
        return window.design().topology().all(LocationConstraint.class).findFirst().orElseThrow();
    }

    @Test
    void severalNodesAreTypedOrClickedInOneStep() {
        window.select(Designs.id("ip"));

        pick("#add-allowed-nodes", "node1 node3");
        List<String> unrestricted = window.labels("#unlisted-nodes");
        Frames.after(window.lookup("#only-these-nodes").queryAs(ToggleSwitch.class)::fire);
        assertThat(allowed("ip")).containsExactly("node1", "node3");
        assertThat(window.labels("#unlisted-nodes")).isNotEqualTo(unrestricted);

        window.select(Designs.id("db"));
        window.fire("#add-allowed-nodes");
        Stream.of("node2", "node3").forEach(name -> press(option(name)));
        window.fire("#picker-add");
        assertThat(nodeRows()).containsExactly("node1", "node2", "node3");
        assertThat(window.session().steps()).hasSize(4);

        List<Node> handles = window.lookup("#swap-score").queryAll().stream()
                .sorted(Comparator.comparingDouble(handle -> handle.localToScene(0, 0).getY())).toList();
        window.drag(handles.getLast()).dropTo(handles.getFirst());
        assertThat(nodeRows()).first().isEqualTo("node3");
    }

    @Test
    void typingChoosesAResourceAndDifferingValuesAreMixed() {
        window.select(Designs.id("ip"));

        pick("#add-colocated-with", "d");
        assertThat(window.design().topology().all(ColocationConstraint.class).map(Constraint::resources))
                .containsExactly(List.of("ip", "db"));

        window.select(Designs.id("ip"), Designs.id("db"));
        assertThat(nodeRows()).containsExactly(Editor.MIXED);
    }

    @Test
    void theFieldStaysInPlaceWhileTheDesignChanges() throws TimeoutException {
        window.select(Designs.id("ip"));
        window.settle();
        TextField address = field("#parameter-ip");
        Frames.after(address::requestFocus);
        double place = address.localToScene(0, 0).getY();

        window.commit(Edit.of("Grow",
                _ -> Designs.cluster().nodes(3).resource("ip", "ocf:heartbeat:IPaddr2").location("ip", "node1", "1").design()));
        window.settle();
        assertThat(address.localToScene(0, 0).getY()).isCloseTo(place, Offset.offset(1.0));

        window.run(Command.UNDO);
        window.enter(address, "10.0.0.9");
        window.settle();
        assertThat(address.localToScene(0, 0).getY()).isCloseTo(place, Offset.offset(1.0));
    }

    @Test
    void aClonedResourceShowsTheFindingsOfItsClone() throws TimeoutException {
        window.commit(Edit.of("Clone", _ -> Designs.cluster().nodes(2).resource("a").clone("all", "a").meta("all", "clone-max", "many")
                .operation("a", "monitor", "10s").design()));
        window.select(Designs.id("a"));
        window.settle();

        window.fire("#inspector-findings-line");

        assertThat(window.labels("#inspector-findings .finding-card .strong")).anyMatch(message -> message.contains("clone-max"));
    }

    @Test
    void aWholeNameMatchesNoLongerName() {
        List<String> nodes = List.of("node1", "node10", "guest1", "guest2");

        assertThat(Picker.matchingAny(nodes, "guest[1,2] node[1]")).containsExactly("guest1", "guest2", "node1");
        assertThat(Picker.matchingAny(nodes, "node1, guest")).containsExactly("node1", "guest1", "guest2");
        assertThat(Picker.matching(List.of("my-db", "db2", "db"), "DB")).containsExactly("db", "db2", "my-db");
    }

    @Test
    void searchingLeadsToTheTypeWithoutASelection() {
        find("clone");

        assertThat(window.selection().ids()).containsExactly(Designs.id("db"));
        assertThat(window.stage().getScene().getFocusOwner().getId()).isEqualTo("type-single");
    }

    private void find(String text) {
        window.run(Command.COMMAND_PALETTE);
        window.enter(window.lookup("#finder-field").queryAs(TextField.class), text);
    }

    private void pick(String button, String text) {
        window.fire(button);
        TextField search = window.lookup("#picker-search").queryAs(TextField.class);
        Frames.after(() -> {
            search.setText(text);
            UntouchedControlsTest.press(search, KeyCode.ENTER);
        });
    }

    private static void press(Node target) {
        Frames.after(
                () -> Event.fireEvent(target, new MouseEvent(MouseEvent.MOUSE_PRESSED, 0, 0, 0, 0, MouseButton.PRIMARY, 1, false, false,
                        false, false, false, false, false, false, false, false, null)));
    }

    private Node option(String name) {
        return window.lookup("#picker-list .list-cell").match((Labeled cell) -> name.equals(cell.getText())).query();
    }

    private List<String> nodeRows() {
        Frames.pass();
        return window.lookup(".setting-node").queryAllAs(Button.class).stream()
                .sorted(Comparator.comparingDouble(button -> button.localToScene(0, 0).getY())).map(Button::getText).toList();
    }

    private List<String> allowed(String name) {
        Facts facts = Facts.of(window.design().topology());
        return facts.locations().allowed(facts.resources().find(name).orElseThrow()).stream().map(node -> node.name()).toList();
    }

    private TextField field(String query) {
        return window.lookup(query + " .text-field").queryAs(TextField.class);
    }
}
