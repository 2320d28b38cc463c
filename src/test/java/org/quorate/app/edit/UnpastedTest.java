package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Copied;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class UnpastedTest {

    private static final ElementId REMOTE = ElementId.of("remote1");
    private static final String NOTE = "#unpasted .label";

    private static Design cutRemote(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design whole = window.design();
        window.select(REMOTE);
        window.run(Command.CUT);
        assertThat(window.labels(NOTE)).isEmpty();
        return whole;
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT", "COPY"})
    void whatIsPushedOffTheClipboardCanBePutBack(Command second, TestWindow window) throws Exception {
        Design whole = cutRemote(window);
        window.select(ElementId.of("node3"));
        window.run(second);
        assertThat(window.labels(NOTE)).containsExactly("Cut but never pasted, and no longer on the clipboard: remote1.");
        window.fire("Restore");
        assertThat(window.labels(NOTE)).isEmpty();
        assertThat(window.design().topology().find(REMOTE)).isEqualTo(whole.topology().find(REMOTE));
    }

    @Test
    void aPduTakesItsIdleFenceDeviceAlongAndBack(TestWindow window) throws Exception {
        Design source = TestWindow.threeNodes();
        Primitive idle = FenceTargets.of(source.topology().named(Primitive.class, "fence-pdu-c1").orElseThrow()).without(Set.of("node3"));
        List<ElementId> levels = source.topology().all(FencingLevel.class).filter(level -> level.devices().contains(idle.name()))
                .map(FencingLevel::id).toList();
        window.open(Edit.remove("", levels).then(Edit.put("", idle)).apply(source));
        Design whole = window.design();
        window.select(ElementId.of("pdu-c1"));
        window.run(Command.CUT);
        assertThat(window.design().topology().find(idle.id())).isEmpty();
        window.run(Command.PASTE);
        assertThat(window.design().topology().find(idle.id())).isEqualTo(whole.topology().find(idle.id()));
    }

    @Test
    void alsoWhenATextTakesTheClipboard(TestWindow window) throws Exception {
        cutRemote(window);
        Frames.after(() -> Copied.text("words"));
        Frames.until(() -> !window.labels(NOTE).isEmpty());
        window.run(Command.UNDO);
        assertThat(window.labels(NOTE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NEW_EMPTY", "OPEN", "CLOSE", "MAKE_LESSON"})
    void leavingTheDesignAsks(Command leave, TestWindow window) throws Exception {
        cutRemote(window);
        window.run(Command.SAVE);
        Design cut = window.design();
        window.dialogs().willChoose(window.home().resolve("other.yaml"));
        window.run(leave);
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("Restore remote1?");
        assertThat(window.design()).isSameAs(cut);
    }

    @Test
    void theQuestionPutsBackAllThatWaits(TestWindow window) throws Exception {
        Design whole = cutRemote(window);
        window.select(ElementId.of("node3"));
        window.run(Command.CUT);
        window.run(Command.SAVE);
        window.dialogs().willAnswer("Restore", "Cancel");
        window.run(Command.NEW_EMPTY);
        assertThat(window.dialogs().asked().getFirst()).startsWith("Restore remote1 and node3?");
        assertThat(window.design().topology()).isEqualTo(whole.topology());
    }

    @Test
    void whatIsLeftOutIsNotAskedAboutAgain(TestWindow window) throws Exception {
        cutRemote(window);
        window.select(ElementId.of("node3"));
        window.run(Command.COPY);
        window.fire("Discard");
        window.run(Command.SAVE);
        window.run(Command.NEW_EMPTY);
        assertThat(window.dialogs().asked()).isEmpty();
    }

    @Test
    void aReloadOffersWhatIsStillCut(TestWindow window) throws Exception {
        cutRemote(window);
        window.run(Command.SAVE);
        window.run(Command.RELOAD);
        Frames.until(() -> window.labels(NOTE).contains("Cut but not pasted, and missing from the file: remote1."));
        window.fire("Restore");
        assertThat(window.design().topology().find(REMOTE)).isPresent();
    }
}
