package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.agents.AdvisedOperations;
import org.quorate.compose.Verdict;
import org.quorate.compose.naming.Naming;
import org.quorate.model.Design;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// What an edit does besides, or leaves as it was, is said.
@ExtendWith(WindowExtension.class)
class AssumedNotesTest {

    private static final String NOTES = ".note .label";

    private Set<Label> earlier = Set.of();

    /// The notes of other tests take some seconds to go.
    @BeforeEach
    void rememberNotes(TestWindow window) {
        earlier = window.lookup(NOTES).queryAllAs(Label.class);
    }

    private List<String> notes(TestWindow window) {
        return window.lookup(NOTES).queryAllAs(Label.class).stream().filter(note -> !earlier.contains(note)).map(Label::getText).toList();
    }

    private static void changeAgent(TestWindow window, boolean advised) throws Exception {
        Design design = Designs.cluster().nodes(3).resource("db").design();
        Primitive plain = design.topology().named(Primitive.class, "db").orElseThrow();
        Primitive db = plain.withOperationSet(Operations.of(advised ? AdvisedOperations.of(plain.agent()) : List.of()));
        window.open(Edit.put("", db).apply(design));
        window.select(db.id());
        window.settle();
        window.enter(window.lookup(node -> node instanceof TextField field && db.agent().toString().equals(field.getText()))
                .queryAs(TextField.class), "pgsql");
        assertThat(window.design().topology().named(Primitive.class, "db").orElseThrow().agent().type()).isEqualTo("pgsql");
    }

    @Test
    void operationsThatFollowTheAgentAreTold(TestWindow window) throws Exception {
        changeAgent(window, true);
        assertThat(notes(window)).singleElement().asString().startsWith(
                "Assumed operations: start with timeout 120s, stop with timeout 120s"
                        + " and monitor every 30s with timeout 30s for db, as recommended by pgsql.");
    }

    @Test
    void operationsThatStayAreNot(TestWindow window) throws Exception {
        changeAgent(window, false);
        assertThat(notes(window)).isEmpty();
    }

    @Test
    void aDefinitionIsToldWhenItWasNamedAfterItsGuest(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        rename(window, "guest1", "mail");
        assertThat(notes(window)).singleElement().asString()
                .startsWith("Assumed libvirt definition: vm-mail now uses /etc/libvirt/qemu/mail.xml.");
    }

    private static void rename(TestWindow window, String old, String name) {
        VirtualMachine guest = window.design().topology().named(VirtualMachine.class, old).orElseThrow();
        window.commit(((Verdict.Offers) Naming.of(window.design(), guest.id(), name)).best().edit());
    }
}
