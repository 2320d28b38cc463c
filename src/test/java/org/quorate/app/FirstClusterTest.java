package org.quorate.app;

import static javafx.scene.input.KeyCode.DIGIT1;
import static javafx.scene.input.KeyCode.DIGIT2;
import static javafx.scene.input.KeyCode.DOWN;
import static javafx.scene.input.KeyCode.ENTER;
import static javafx.scene.input.KeyCode.SPACE;
import static javafx.scene.input.KeyCode.TAB;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.WindowDialogs;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.testfx.api.FxToolkit;

/// A first cluster from nothing: two racks with two feeds each, three cluster nodes, a remote node, two guest nodes with a web service
/// each, a floating address beside one of them, all fenced. So many actions it takes, and no more.
@ExtendWith(WindowExtension.class)
class FirstClusterTest {

    private static final int MOST = 26;
    /// a new design; the export, and saving it
    private static final int BEFORE_AND_AFTER = 3;

    private TestWindow window;
    private int actions;

    @Test
    void takesTwentySixActionsByHand(TestWindow shown) throws Exception {
        window = shown;
        press(Command.INSERT_RACK, Command.INSERT_RACK);
        select(Rack.class, "rack-1", "rack-2");
        press(Command.INSERT_PDU, Command.INSERT_PDU, Command.INSERT_CLUSTER_NODE, Command.INSERT_GUEST_NODE, Command.INSERT_WEB_SERVER);
        Frames.after(() -> window.chooseAgent(""));
        Frames.after(() -> List.copyOf(Window.getWindows()).stream().filter(ContextMenu.class::isInstance)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream())
                .filter(item -> item.getText().startsWith("A separate")).findFirst().orElseThrow().fire());
        actions += 2;
        select(Rack.class, "rack-1");
        press(Command.INSERT_CLUSTER_NODE);
        press(Command.INSERT_REMOTE_NODE);
        select(VirtualMachine.class, "guest1");
        press(Command.INSERT_FLOATING_IP);
        type("#parameter-ip .text-field", "10.0.0.200");
        answer(Command.NUMBER_ADDRESSES, "Assign");
        press(Command.FENCE_ALL);
        new FencingUser(window).press("#fencing-add-sbd").apply();
        actions += 2;
        window.settle();
        assertThat(window.design().topology().elements().stream().map(Element::name)).contains("node3", "remote1", "guest2",
                "fence-remote1");
        assertThat(new Checker(RuleCatalogue.standard()).check(window.design()).findings().stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .map(Finding::rule)).as("but that two racks are too few to lose one").containsOnly("DOM-01");
        assertThat(window.design().topology().cluster().name()).as("without it the script cannot set it up").isEqualTo("cluster");
        assertThat(window.design().topology().cluster().sbd().orElseThrow().options()).containsEntry("SBD_DELAY_START", "yes");
        assertThat(actions).isLessThanOrEqualTo(MOST - BEFORE_AND_AFTER);
    }

    /// With the keyboard alone, in the real dialog.
    @Test
    void takesTenActionsAsAPlan(TestWindow shown) throws Exception {
        Stage stage = FxToolkit.setupFixture(() -> new Stage());
        DesignerWindow second =
                FxToolkit.setupFixture(() -> shown.startWith(stage, Path.of("src/test/resources/fixed-designs/two-node-qdevice.yaml"),
                        WindowDialogs::new));
        try {
            Frames.until(() -> !second.isOpening());
            Platform.runLater(() -> second.work().actions().run(Command.PLAN));
            Frames.until(() -> shown.lookup("#plan-name").tryQuery().filter(Node::isFocused).isPresent());
            shown.type(TAB, TAB, DIGIT2, TAB, TAB, TAB, TAB, DIGIT1, TAB, TAB, DIGIT2, TAB, TAB, DOWN, TAB, SPACE);
            Frames.until(() -> shown.lookup("#plan-floats").queryAs(CheckBox.class).isSelected());
            assertThat(shown.lookup("#plan-quorum-device").queryAs(CheckBox.class).isSelected()).as("two racks need one").isTrue();
            shown.type(ENTER);
            Frames.until(() -> second.work().session().design().topology().named(Primitive.class, "floating-ip").isPresent());
            Design design = second.work().session().design();
            assertThat(design.topology().all(Rack.class)).hasSize(2);
            assertThat(design.topology().elements().stream().map(Element::name)).contains("node3", "remote1", "guest2", "web2",
                    "fence-remote1");
            assertThat(new Checker(RuleCatalogue.standard()).check(design).findings()).allMatch(finding -> finding.severity()
                    == Severity.INFO);
        } finally {
            Frames.after(second::leave);
        }
    }

    private void press(Command... commands) {
        for (Command command : commands) {
            window.run(command);
            actions++;
        }
    }

    private <E extends Element> void select(Class<E> type, String... names) {
        window.select(
                Stream.of(names).map(name -> window.design().topology().named(type, name).orElseThrow().id()).toArray(ElementId[]::new));
        actions += names.length;
    }

    /// A click into the field closes the menu that offers other kinds of what was inserted.
    private void type(String field, String text) {
        Frames.after(() -> List.copyOf(Window.getWindows()).stream().filter(ContextMenu.class::isInstance).forEach(Window::hide));
        window.enter((TextField) window.lookup("#inspector").query().lookup(field), text);
        actions++;
    }

    private void answer(Command command, String verb) {
        window.dialogs().willAnswer(verb);
        press(command);
        actions++;
    }
}
