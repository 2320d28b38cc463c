package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.edit.Changes;

/// Deleting what is selected.
@ExtendWith(WindowExtension.class)
class DeletingTest {

    /// A note of the test before stays for five seconds.
    @BeforeEach
    void removeNotes(TestWindow window) {
        Frames.after(() -> window.lookup(".notes").queryAs(Pane.class).getChildren().clear());
    }

    @Test
    void itAsksOnlyAboutMuchAndUndoBringsAllBack(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        Frames.after(() -> window.selection().set(List.copyOf(before.topology().elements().ids())));
        window.run(Command.DELETE);
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("Delete ");
        assertThat(window.design()).as("the answer was no").isSameAs(before);
        window.dialogs().willAnswer("Delete " + before.topology().elements().size());
        window.run(Command.DELETE);
        assertThat(window.design().topology().elements().size()).isZero();
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aRefusedDeletionOrCutSaysOnlyWhy(TestWindow window) throws Exception {
        window.open(DesignText.parse("acl.yaml", """
                quorate: 9
                cluster:
                  resources: [{primitive: web, agent: "systemd:web"}, {primitive: db, agent: "systemd:db"}]
                  acls: [{aclRole: guest, permissions: [{kind: deny, xpath: "//primitive[1]"}]}]
                """).design());
        Design before = window.design();
        for (Command command : List.of(Command.DELETE, Command.CUT)) {
            window.select(before.topology().named(Primitive.class, "web").orElseThrow().id());
            Frames.after(() -> {
                window.actions().run(command);
                assertThat(window.lookup(".note .label").queryAllAs(Label.class)).extracting(Label::getText)
                        .anyMatch(text -> text.contains("the XPath //primitive[1] in ACL role guest"))
                        .noneMatch(text -> text.contains("deleted"));
            });
            assertThat(window.design()).isSameAs(before);
        }
    }

    /// The note stays for five seconds, so each deletion and the click on its "Undo" are one task.
    @Test
    void theNotesUndoTakesBackTheDeletionOrNothing(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        ElementId node = before.topology().named(Host.class, "node1").orElseThrow().id();
        window.select(node);
        Frames.after(() -> {
            window.actions().run(Command.DELETE);
            window.actions().run(Command.INSERT_NOTE);
            assertThat(window.lookup(".note .button").tryQuery()).as("it could not take back the deletion any more").isEmpty();
        });
        assertThat(window.session().steps()).hasSize(2);
        Frames.after(() -> {
            window.session().undo();
            window.session().undo();
            window.selection().set(node);
            window.actions().run(Command.DELETE);
            window.lookup(".note .button").queryButton().fire();
        });
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aRackGoesWithItsContentsOrAlone(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        Rack rack = before.topology().named(Rack.class, "rack-a").orElseThrow();
        ElementId node = before.topology().named(Host.class, "node1").orElseThrow().id();
        window.select(rack.id());
        window.run(Command.DELETE);
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("Delete rack-a and its contents (2 hosts)?");
        assertThat(window.design()).isSameAs(before);
        window.dialogs().willAnswer("Delete rack only");
        window.run(Command.DELETE);
        assertThat(window.design().topology().find(rack.id())).isEmpty();
        assertThat(window.design().topology().find(node, Host.class).orElseThrow().place()).isEqualTo(rack.site());
        assertThat(window.session().steps()).containsExactly("Delete rack-a");
        window.run(Command.UNDO);
        window.select(rack.id());
        window.dialogs().willAnswer("Delete with contents", "Move backup-1");
        window.run(Command.DELETE);
        assertThat(window.design().topology().find(node)).isEmpty();
        assertThat(window.session().steps()).containsExactly("Delete rack-a");
    }

    @Test
    void theQuestionNamesAHostOutsideThatDrawsFromTheRack(TestWindow window) throws Exception {
        window.open(Changes.element(TestWindow.threeNodes(), ElementId.of("remote1"), Host.class,
                host -> host.withPlace(Optional.of(ElementId.of("rack-c")))));
        window.select(ElementId.of("rack-a"));
        window.run(Command.DELETE);
        assertThat(window.dialogs().asked().getLast()).contains("remote1 loses a power connection.");
    }

    @Test
    void theQuestionAboutARackNamesAllThatWouldGo(TestWindow window) throws Exception {
        window.open(FixedDesigns.named("three-node-remotes-guests"));
        window.select(ElementId.of("rack-b"));
        window.run(Command.DELETE);
        assertThat(window.dialogs().asked().getLast()).contains("backup-2 move to node3", "Also deleted: pdu-b1", "node2", "remote2",
                " scenario");
    }

    @Test
    void itNamesWhatAShortFormHadMadeForANode(TestWindow window) throws Exception {
        window.open(
                Files.copy(Path.of("src/test/resources/fixed-designs/three-nodes-by-hand.yaml"), window.home().resolve("by-hand.yaml")));
        window.settle();
        window.select(window.design().topology().named(Host.class, "node2").orElseThrow().id());
        window.run(Command.DELETE);
        assertThat(window.labels(".note .label")).singleElement().asString().contains("fence-pdu-a2", "fence-pdu-b2");
    }
}
