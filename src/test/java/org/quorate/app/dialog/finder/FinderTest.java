package org.quorate.app.dialog.finder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// The field over the window that finds objects and commands.
@ExtendWith(WindowExtension.class)
class FinderTest {

    private static void look(TestWindow window, String text) {
        Frames.after(() -> window.lookup("#finder-field").queryAs(TextField.class).setText(text));
    }

    @Test
    void itGoesToAnObject(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.FIND);
        look(window, "san-1");
        window.push(KeyCode.ENTER);
        Frames.pass();
        assertThat(window.selection().elements()).singleElement().extracting(Element::name).isEqualTo("san-1");
        assertThat(window.lookup("#finder-field").tryQuery()).isEmpty();
    }

    @Test
    void itKnowsAWebServiceAndSaysWhenItFindsNothing(TestWindow window) {
        window.run(Command.QUICK_ADD);
        look(window, "web service");
        List<String> found = window.lookup("#finder-list").<Entry>queryListView().getItems().stream().map(Entry::text).toList();
        look(window, "no such thing");
        List<String> said = window.labels("#finder-list .placeholder .label");
        window.push(KeyCode.ESCAPE);

        assertThat(found).anyMatch(text -> text.contains("apache")).anyMatch(text -> text.contains("nginx"));
        assertThat(said).containsExactly("No matches. Try fewer words.");
    }

    @Test
    void itRunsACommandAndEscapeLeavesIt(TestWindow window) {
        window.run(Command.COMMAND_PALETTE);
        look(window, "dark");
        window.push(KeyCode.ENTER);
        Frames.pass();
        assertThat(window.actions().get(Command.THEME_DARK).onProperty().get()).isTrue();
        window.run(Command.COMMAND_PALETTE);
        assertThat(window.lookup("#finder-field").tryQuery()).isPresent();
        window.push(KeyCode.ESCAPE);
        Frames.pass();
        assertThat(window.lookup("#finder-field").tryQuery()).isEmpty();
    }

    @Test
    void theInsertKeyPutsSomethingIntoTheDesignByTyping(TestWindow window) {
        Frames.after(() -> window.lookup("#canvas").query().requestFocus());
        window.push(KeyCode.INSERT);
        look(window, "cluster n");
        window.push(KeyCode.ENTER);
        Frames.pass();
        assertThat(window.design().topology().all(ClusterNode.class)).hasSize(1);
    }

    @Test
    void theKeysBelongToWhatWasFound(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("history");
        window.run(Command.FIND);
        look(window, "san-1");
        window.tap(KeyCode.ENTER);
        assertThat(window.stage().getScene().getFocusOwner().getId()).isEqualTo("canvas");
    }

    @ParameterizedTest
    @CsvSource({"history, san-1", "problems, san-1", "outline, san-1", "status, san-1", "outline, vms-on-cluster-nodes"})
    void theSelectionIsRenamedFromEveryPanel(String panel, String name, TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        ElementId id = window.design().topology().named(Element.class, name).orElseThrow().id();
        window.select(id);
        window.openPanel(panel);
        window.tap(KeyCode.F2);
        Frames.pass();
        assertThat(window.stage().getScene().getFocusOwner()).isInstanceOf(TextField.class);
        window.enter((TextField) window.stage().getScene().getFocusOwner(), "alpha");
        assertThat(window.design().topology().find(id).orElseThrow().name()).isEqualTo("alpha");
    }

    @Test
    void aCommonWordInsertsWhatPeopleMeanByIt(TestWindow window) {
        for (String word : List.of("PostgreSQL", "postg", "nfs", "ip", "web")) {
            window.run(Command.QUICK_ADD);
            look(window, word);
            window.push(KeyCode.ENTER);
            Frames.pass();
            window.select();
        }
        assertThat(window.design().topology().all(Primitive.class)).extracting(each -> each.agent().type())
                .containsExactly("pgsql", "pgsql", "nfsserver", "IPaddr2", "apache");
    }

    @Test
    void longEntriesNeedNoHorizontalScrollBar(TestWindow window) {
        window.run(Command.COMMAND_PALETTE);
        look(window, "VIP");
        Frames.pass();
        assertThat(window.lookup("#finder-list .scroll-bar").queryAllAs(ScrollBar.class)).isNotEmpty()
                .noneMatch(bar -> bar.isVisible() && bar.getOrientation() == Orientation.HORIZONTAL);
        window.push(KeyCode.ESCAPE);
    }
}
