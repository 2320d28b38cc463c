package org.quorate.app.panel.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignFile;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.RemoteNodeEntry;

/// The fields of what is selected.
@ExtendWith(WindowExtension.class)
class InspectorPanelTest {

    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");

    @Test
    void whatCannotBeAValueStaysInItsFieldAndChangesNothing(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Host host = window.design().topology().all(Host.class).findFirst().orElseThrow();
        window.select(host.id());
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

    private static Host host(TestWindow window, ElementId id) {
        return window.design().topology().find(id, Host.class).orElseThrow();
    }
}
