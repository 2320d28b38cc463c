package org.quorate.app.panel.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.model.AgentName;
import org.quorate.model.Components;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

/// Several objects that are edited together keep all that is not touched.
@ExtendWith(WindowExtension.class)
class SeveralObjectsTest {

    private static final AgentName IPMI = AgentName.parse("stonith:fence_ipmilan");

    private TestWindow window;

    @BeforeEach
    void show(TestWindow shown) {
        window = shown;
        window.commit(Edit.put("Begin", List.of(device("fence1", "10.0.0.1", "20s"), device("fence2", "10.0.0.2", "90s"),
                group("g1", "a", "b"), group("g2", "c"))));
    }

    @Test
    void theFormFollowsAnObjectThatAReloadGivesAnotherType() {
        select("g2");
        Frames.after(() -> TestWindow.load(window.session(), Edit.put("", device("g2", "10.0.0.3", "20s")).apply(window.design())));
        assertThat(field("#parameter-ip").getText()).isEqualTo("10.0.0.3");
    }

    @Test
    void aLargeSelectionIsEditedWithoutARowPerObject() {
        List<Primitive> many = IntStream.rangeClosed(1, 101).mapToObj(i -> device("fence" + i, "10.0.0." + i, "20s")).toList();
        window.commit(Edit.put("Add", many));
        window.select(many.stream().map(Primitive::id).toArray(ElementId[]::new));
        assertThat(body("#deselect-fence1")).isNull();
        window.enter(field("#parameter-username"), "operator");
        assertThat(devices()).extracting(device -> device.parameter("username")).containsOnly(Optional.of("operator"));
        select("fence1", "fence2");
        assertThat(body("#deselect-fence1")).isNotNull();
    }

    @Test
    void aParameterIsSetInAllAndTheOthersStay() {
        select("fence1", "fence2");
        assertThat(field("#parameter-username").getText()).isEqualTo("admin");
        assertThat(body("#parameter-ip")).as("stands in the table").isNull();
        window.enter(field("#parameter-username"), "operator");
        assertThat(devices()).extracting(device -> device.parameter("username")).containsExactly(Optional.of("operator"),
                Optional.of("operator"));
        assertThat(devices()).extracting(device -> device.parameter("ip")).containsExactly(Optional.of("10.0.0.1"),
                Optional.of("10.0.0.2"));
        window.run(Command.UNDO);
        assertThat(devices()).extracting(device -> device.parameter("username")).containsOnly(Optional.of("admin"));
    }

    @Test
    void theAddressOfAUnitFollowsThatOfItsDeviceInOneStep() {
        window.commit(Edit.of("Draw", _ -> Designs.cluster().nodes(2).feed("a").pdu("pdu", "a")
                .change(Pdu.class, "pdu", pdu -> Components.with(pdu, "address", Optional.of("10.0.8.1")))
                .fence("p1", "fence_apc", "node1").param("p1", "ip", "10.0.8.1")
                .fence("p2", "fence_apc", "node2").param("p2", "ip", "10.0.8.2").design()));
        select("p1");
        window.enter(field("#parameter-ip"), "10.0.8.5");
        assertThat(window.session().design().topology().all(Pdu.class).map(Pdu::address)).containsExactly(Optional.of("10.0.8.5"));
        select("p1", "p2");
        window.enter(List.copyOf(window.lookup(".differences .text-field").queryAllAs(TextField.class)).stream()
                .filter(each -> each.getText().equals("10.0.8.5")).findFirst().orElseThrow(), "10.0.8.6");
        assertThat(window.session().design().topology().all(Pdu.class).map(Pdu::address)).containsExactly(Optional.of("10.0.8.6"));
        window.run(Command.UNDO);
        assertThat(window.session().design().topology().all(Pdu.class).map(Pdu::address)).containsExactly(Optional.of("10.0.8.5"));
    }

    @Test
    void whatEachHasForItselfIsATableWhereEnterGoesDown() {
        select("fence1", "fence2");
        List<TextField> ips = List.copyOf(window.lookup(".differences .text-field").queryAllAs(TextField.class));
        assertThat(ips).extracting(TextField::getText).containsExactly("10.0.0.1", "10.0.0.2");
        window.enter(ips.getFirst(), "10.0.0.7");
        assertThat(ips.getLast().isFocused()).isTrue();
        assertThat(devices()).extracting(device -> device.parameter("ip")).containsExactly(Optional.of("10.0.0.7"),
                Optional.of("10.0.0.2"));
        assertThat(window.session().steps()).endsWith("Change address of fence1");
    }

    @Test
    void aRefreshKeepsWhatIsBeingTyped() {
        select("fence1", "fence2");
        TextField ip = window.lookup(".differences .text-field").queryAs(TextField.class);
        Frames.after(() -> {
            ip.requestFocus();
            ip.setText("10.0.0.7");
        });

        window.commit(Edit.put("Add a group", List.of(group("g3", "d"))));

        assertThat(ip.getText()).isEqualTo("10.0.0.7");
    }

    @Test
    void anOptionOfOperationsThatDifferIsAddedToEach() {
        select("fence1", "fence2");
        window.unfold("#field-operationSet");
        press("#field-operationSet", "Add operation");
        window.enter((TextField) body("#field-operationSet").lookup("#field-name .text-field"), "start");
        assertThat(devices()).extracting(device -> device.operations().stream().map(Operation::name).toList())
                .containsOnly(List.of("monitor", "start"));
        assertThat(devices()).extracting(device -> device.operations().getFirst().options().get("timeout")).containsExactly("20s", "90s");
    }

    @Test
    void aMemberIsAddedToListsThatDiffer() {
        select("g1", "g2");
        press("#field-members", "Add member");
        window.enter((TextField) body("#field-members").lookup(".text-field"), "new");
        assertThat(window.design().topology().all(Group.class).map(Group::members)).containsExactly(List.of("a", "b", "new"),
                List.of("c", "new"));
    }

    private static Primitive device(String name, String ip, String timeout) {
        Primitive device = Primitive.of(ElementId.of(name), name, IPMI);
        Primitive configured =
                Components.with(device, "instanceAttributes", List.of(NvSet.of(Nv.of("ip", ip), Nv.of("username", "admin"))));
        return Components.with(configured, "operationSet",
                Operations.of(List.of(Operation.of("monitor", "60s", Map.of("timeout", timeout)))));
    }

    private static Group group(String name, String... members) {
        return new Group(ElementId.of(name), name, Optional.empty(), List.of(members), List.of(), List.of(), Foreign.NONE);
    }

    private void select(String... names) {
        window.select(Stream.of(names).map(ElementId::of).toArray(ElementId[]::new));
    }

    private List<Primitive> devices() {
        return window.design().topology().fenceDevices().toList();
    }

    private Node body(String selector) {
        return window.lookup("#inspector").query().lookup(selector);
    }

    private TextField field(String selector) {
        return (TextField) body(selector).lookup(".text-field");
    }

    private void press(String section, String text) {
        Frames.after(body(section).lookupAll(".add-row").stream().map(Button.class::cast)
                .filter(button -> button.getText().equals(text)).findFirst().orElseThrow()::fire);
    }

    @Test
    void aFieldWhoseValuesDifferOffersThem() {
        window.commit(Edit.put("Begin", List.of(unit("pdu-1", 16), unit("pdu-2", 32))));
        window.select(ElementId.of("pdu-1"), ElementId.of("pdu-2"));
        assertThat(field("#field-amperes").getPromptText()).isEqualTo("Mixed: 16, 32");
        Frames.after(((Button) body("#field-amperes").lookup(".suggest"))::fire);
        List<MenuItem> offered = Window.getWindows().stream().filter(ContextMenu.class::isInstance)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream()).toList();
        assertThat(offered).extracting(MenuItem::getText).containsExactly("16", "32");
        Frames.after(offered.getLast()::fire);
        assertThat(window.design().topology().all(Pdu.class)).extracting(Pdu::amperes).containsOnly(Optional.of(32));
    }

    @Test
    void aListWhoseValuesDifferSaysSo() {
        window.commit(Edit.of("Draw", _ -> Designs.cluster().feed("a").feed("b").pdu("pdu-1", "a").pdu("pdu-2", "b").design()));
        select("pdu-1", "pdu-2");

        assertThat(body("#field-feed").lookupAll(".list-cell")).extracting(cell -> ((Labeled) cell).getText()).contains(Editor.MIXED);
    }

    private static Pdu unit(String name, int amperes) {
        return new Pdu(ElementId.of(name), name, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.of(amperes));
    }

    @Test
    void theListOfFeedsEndsWithANewOne() {
        window.commit(Edit.put("Begin", List.of(unit("pdu-1", 16), unit("pdu-2", 32))));
        window.select(ElementId.of("pdu-1"), ElementId.of("pdu-2"));
        @SuppressWarnings("unchecked")
        ComboBox<Object> feeds = (ComboBox<Object>) body("#field-feed").lookup(".combo-box");
        Frames.after(feeds::show);
        Frames.after(() -> feeds.setValue(feeds.getItems().getLast()));
        Frames.pass();
        PowerFeed feed = window.design().topology().all(PowerFeed.class).findFirst().orElseThrow();
        assertThat(feed.letter()).contains("A");
        assertThat(window.design().topology().all(Pdu.class)).extracting(Pdu::feed).containsOnly(Optional.of(feed.id()));
        assertThat(window.session().steps()).endsWith("Add " + feed.name());
        assertThat(feeds.getValue()).isEqualTo(Optional.of(feed.id()));
    }

    @Test
    void aValueThatTheDesignDoesNotTakeIsReplacedByItsOwn() {
        window.commit(Edit.of("Draw", _ -> Designs.cluster().nodes(2).links(1).design()));
        select("node1", "node2");
        window.unfold(".differences");
        TextField last = (TextField) ((GridPane) body(".differences")).getChildren().filtered(TextField.class::isInstance).getLast();
        String address = last.getText();

        window.enter(last, "");

        assertThat(last.getText()).isNotEmpty().isEqualTo(address);
    }
}
