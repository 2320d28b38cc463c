package org.quorate.app.panel.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignFile;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Switch;

/// The fields of what is selected.
@ExtendWith(WindowExtension.class)
class InspectorPanelTest {

    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");

    @Test
    void whatCannotBeAValueStaysInItsFieldAndChangesNothing(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Host host = window.design().topology().all(Host.class).findFirst().orElseThrow();
        window.select(host.id());
        window.unfold("#field-memory");
        TextField memory = window.lookup("#field-memory .text-field").queryAs(TextField.class);
        window.enter(memory, "many");
        assertThat(memory.getPseudoClassStates()).contains(REFUSED);
        assertThat(window.labels(".field-error")).anyMatch(text -> text.contains("64 GiB"));
        assertThat(host(window, host.id())).isEqualTo(host);
        window.enter(memory, "128 GiB");
        assertThat(memory.getPseudoClassStates()).doesNotContain(REFUSED);
        assertThat(host(window, host.id()).memory()).contains(128 * 1024);
        assertThat(window.stage().getTitle()).startsWith("• ");
        window.run(Command.UNDO);
        assertThat(host(window, host.id())).isEqualTo(host);
        assertThat(memory.getText()).isEqualTo("64 GiB");
    }

    @Test
    void aFieldShowsItsOldValueAfterTheSessionRefusesANewOne(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Host host = window.design().topology().all(Host.class).findFirst().orElseThrow();
        window.select(host.id());
        window.unfold("#field-sharedPort");
        TextField sharedPort = window.lookup("#field-sharedPort .text-field").queryAs(TextField.class);

        window.enter(sharedPort, "99");

        assertThat(host(window, host.id())).isEqualTo(host);
        assertThat(sharedPort.getText()).isEmpty();
    }

    @Test
    void theInspectorAndTheStatusBarNameTheSameVersions(TestWindow window) throws Exception {
        for (List<String> versions : List.of(List.of("2.0.5", "0.10"), List.of("3.0.1", "0.12"))) {
            window.open(Designs.cluster().nodes(3).property("dc-version", versions.getFirst()).design());
            assertThat(window.lookup("#field-pacemaker .text-field").queryAs(TextField.class).getPromptText())
                    .contains(versions.getFirst());
            assertThat(window.lookup("#field-pcs .text-field").queryAs(TextField.class).getPromptText()).contains(versions.getLast());
            assertThat(window.lookup("#status-problems").query().getAccessibleHelp())
                    .contains("Pacemaker %s and pcs %s".formatted(versions.toArray()));
        }
    }

    @Test
    void aRemoteOrGuestNodeGetsAPlatformWithoutHavingAnEntry(TestWindow window) throws Exception {
        window.open(DesignFile.read(Path.of("src/test/resources/cases/changes/library.yaml")).design());
        Design before = window.design();
        for (String selected : List.of("dune", "resource.vm-elm")) {
            window.select(ElementId.of(selected));
            window.unfold("#field-platform");
            window.enter(window.lookup("#field-platform .text-field").queryAs(TextField.class), "Debian 13");
            assertThat(window.design().topology().all(RemoteNodeEntry.class)).singleElement()
                    .matches(entry -> selected.endsWith(entry.name()) && entry.platform().equals(Optional.of("Debian 13")));

            window.enter(window.lookup("#field-platform .text-field").queryAs(TextField.class), "");
            assertThat(window.design().topology()).isEqualTo(before.topology());
        }
    }

    @Test
    void aStepIsCalledAfterTheFieldOfTheDesign(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.unfold("#field-revision");
        window.enter(window.lookup("#field-revision .text-field").queryAs(TextField.class), "7");
        assertThat(window.session().undoLabel()).contains("Change revision of the design");
    }

    @Test
    void aNodesNameIsCheckedAsOnTheCanvas(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.select(before.topology().named(ClusterNode.class, "node1").orElseThrow().id());
        TextField name = window.lookup("#field-name .text-field").queryAs(TextField.class);
        window.enter(name, "node 1");
        assertThat(window.labels(".field-error")).anyMatch(text -> text.startsWith("A node name cannot contain a space"));
        assertThat(window.design()).isSameAs(before);
        window.enter(name, "lion");
        assertThat(window.design().topology().named(ClusterNode.class, "lion")).isPresent();
    }

    @Test
    void aNewNameShowsEverywhere(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        ElementId host = window.design().topology().named(Host.class, "node1").orElseThrow().id();
        window.select(host);
        window.settle();
        assertThat(window.labels(".inspector-identity .field-label")).containsOnlyOnce("Name");
        window.enter((TextField) window.lookup("#inspector").query().lookup("#field-name .text-field"), "lion");
        window.settle();
        assertThat(window.labels(".part-title")).containsExactly("Cluster node lion");
        window.unfold("#field-machine");
        assertThat(window.lookup("#field-machine .list-cell").queryAllAs(Labeled.class).stream().map(Labeled::getText)).contains("lion")
                .doesNotContain("node1");
    }

    @Test
    void aHostStartsWithWhatMattersAndFitsTwoScreens(TestWindow window) throws Exception {
        double width = window.stage().getWidth();
        double height = window.stage().getHeight();
        resize(window, 1366, 768);
        try {
            window.open(DesignFile.read(Path.of("samples/three-node-remotes-guests.yaml")).design());
            ScrollPane inspector = window.lookup("#inspector").query();
            for (String name : List.of("remote1", "node1")) {
                window.select(window.design().topology().named(Host.class, name).orElseThrow().id());
                window.settle();
                Frames.pass();
                assertThat(inspector.getContent().getLayoutBounds().getHeight()).as(name)
                        .isLessThanOrEqualTo(2 * inspector.getViewportBounds().getHeight());
            }
            assertThat(Stream.of("#field-name", "#field-role", "#node-levels", "#node-failure", "#field-place")
                    .map(id -> inspector.lookup(id).localToScene(0, 0).getY())).isSorted();
            assertThat(window.lookup("#field-ports #field-through").queryAll()).hasSize(4);
            assertThat(inspector.lookupAll(".table-line .shortened-value")).noneMatch(Node::isVisible);
            assertThat(inspector.lookup("#field-interfaces")).as("an empty section is folded").isNull();

            window.unfold("#field-controller");
            assertThat(window.lookup("#field-controller #field-address").queryAll()).hasSize(1);
            assertThat(inspector.lookupAll(".section-heading")).extracting(heading -> ((Labeled) heading).getText())
                    .filteredOn(title -> title.startsWith("Capacity")).hasSize(1);
            assertThat(inspector.lookup("#inspector-set-up-fencing").getParent().isVisible()).isFalse();
        } finally {
            resize(window, width, height);
        }
    }

    private static void resize(TestWindow window, double width, double height) {
        Frames.after(() -> {
            window.stage().setWidth(width);
            window.stage().setHeight(height);
        });
    }

    @Test
    void aSwitchListsWhatIsPluggedIn(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(window.design().topology().named(Switch.class, "sw-m1").orElseThrow().id());
        assertThat(window.lookup("#plugged-in .hyperlink").queryAllAs(Labeled.class)).extracting(Labeled::getText).contains("node1")
                .doesNotContain("guest1");
        assertThat(window.labels("#plugged-in .label")).contains("management (BMC)");
    }

    @Test
    void anUnknownVersionIsCalledUnknown(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).design());
        assertThat(window.lookup("#field-pacemaker .text-field").queryAs(TextField.class).getPromptText()).startsWith("unknown");
    }

    @Test
    void theFocusStaysAfterEnterAndMovesOnWithTab(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        ElementId host = window.design().topology().named(Host.class, "node1").orElseThrow().id();
        window.select(host);
        window.settle();
        Node row = window.lookup("#field-ports .table-line").query();
        TextField address = (TextField) row.lookup("#field-address .text-field");
        window.enter(address, "10.0.0.91");
        window.settle();
        assertThat(address.getScene().getFocusOwner()).isSameAs(address);

        Frames.after(() -> address.setText("10.0.0.92"));
        window.tap(KeyCode.TAB);
        window.settle();
        assertThat(host(window, host).ports()).anyMatch(port -> port.address().equals(Optional.of("10.0.0.92")));
        assertThat(row.lookup("#field-through").isFocusWithin()).isTrue();
    }

    private static Host host(TestWindow window, ElementId id) {
        return window.design().topology().find(id, Host.class).orElseThrow();
    }
}
