package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.Note;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The first cluster from nothing, drawn, checked and exported with the keyboard alone: two racks with two feeds each, three cluster
/// nodes, a remote node, two guest nodes with a web service each, a floating address beside one of them, all fenced.
@ExtendWith(WindowExtension.class)
class ByKeyboardTest {

    private TestWindow window;

    @Test
    void aFirstClusterNeedsNoMouse(TestWindow shown) throws Exception {
        window = shown;
        // as after the start, which StartingTest shows
        window.settle();
        Frames.after(() -> window.stage().getScene().lookup("#canvas").requestFocus());
        Path script = window.home().resolve("cluster.sh");
        window.push(KeyCode.INSERT).write("rack").push(KeyCode.SHIFT, KeyCode.ENTER);
        push(KeyCode.DOWN, KeyCode.UP, KeyCode.ENTER);
        add("pdu");
        add("pdu");
        add("cluster node");
        add("guest node");
        add("nginx");
        // the last choice: a separate resource on each guest node
        push(KeyCode.UP, KeyCode.ENTER);
        find("rack-1");
        add("cluster node");
        find("rack-2");
        add("remote node");
        find("guest1");
        add("ipaddr2");
        window.write("10.0.0.200");
        push(KeyCode.ENTER);
        add("note");
        assertThat(window.design().topology().all(Note.class)).as("Insert works from a field, too").hasSize(1);
        wizard("assign ip", "Assign");
        window.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.P).write("set up fencing");
        push(KeyCode.ENTER);
        new FencingUser(window).apply();
        while (errors() > 0) {
            long before = errors();
            push(KeyCode.F8, KeyCode.RIGHT, KeyCode.A);
            window.write("One room");
            push(KeyCode.ENTER);
            assertThat(errors()).isLessThan(before);
        }
        window.dialogs().willChoose(script);
        window.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.E);
        Frames.until(() -> window.stage().getScene().getFocusOwner() == window.lookup("#script").query());
        // The second row has four controls, and is between Save and the script.
        for (int stop = 0; stop < 5; stop++) {
            window.push(KeyCode.SHIFT, KeyCode.TAB);
        }
        assertThat(window.stage().getScene().getFocusOwner().getId()).isEqualTo("export-save");
        window.push(KeyCode.SPACE);
        Frames.until(() -> Files.exists(script));
        assertThat(window.design().topology().elements().stream().map(Element::name)).contains("node3", "remote1", "guest2", "nginx2",
                "ip1",
                "fence-remote1");
        assertThat(script).content().contains("10.0.0.200").doesNotContain("Errors in the design");
    }

    private long errors() {
        Checker checker = new Checker(RuleCatalogue.standard());
        return checker.check(window.design()).findings().stream().map(Finding::severity).filter(Severity.ERROR::equals).count();
    }

    private void push(KeyCode... keys) throws Exception {
        for (KeyCode key : keys) {
            window.push(key);
            window.settle();
        }
    }

    private void add(String words) throws Exception {
        window.push(KeyCode.INSERT).write(words);
        push(KeyCode.ENTER);
    }

    private void find(String name) throws Exception {
        window.push(KeyCode.SHORTCUT, KeyCode.F).write(name);
        push(KeyCode.ENTER);
    }

    private void wizard(String command, String verb) throws Exception {
        window.dialogs().willAnswer(verb);
        window.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.P).write(command);
        push(KeyCode.ENTER);
    }
}
