package org.quorate.app.panel.inspector.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.CorpusDesigns;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.testfx.util.WaitForAsyncUtils;

/// Opening, focusing, leaving and confirming each control of the real inspector changes nothing.
@ExtendWith(WindowExtension.class)
class UntouchedControlsTest {

    private int touched;

    @Test
    void inTheSamples(TestWindow window) throws IOException {
        CorpusDesigns.samples().filter(entry -> entry.getValue().topology().elements().size() < 100)
                .forEach(entry -> touch(window, entry.getKey(), entry.getValue()));

        assertThat(touched).isGreaterThan(100);
    }

    /// `-Dquorate.corpus.inspected=N` takes only every Nth CIB.
    @Test
    @Tag("corpus")
    void inTheCorpus(TestWindow window) throws IOException {
        List<Map.Entry<String, Design>> designs = CorpusDesigns.corpus().toList();
        for (int i = 0; i < designs.size(); i += Integer.getInteger("quorate.corpus.inspected", 1)) {
            touch(window, designs.get(i).getKey(), designs.get(i).getValue());
        }

        assertThat(touched).isPositive();
    }

    /// Selects the resource with the most constraints, then it and the next one. `UntouchedResourcesTest` covers all resources without the
    /// window.
    private void touch(TestWindow window, String file, Design design) {
        Map<String, Long> mentions = design.topology().all(Constraint.class).flatMap(constraint -> constraint.resources().stream())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        List<ElementId> ids = design.topology().all(Resource.class)
                .sorted(Comparator.comparingLong(resource -> -mentions.getOrDefault(resource.name(), 0L))).limit(2).map(Resource::id)
                .toList();
        // one task for each design, because drawing a frame costs more than all the controls
        WaitForAsyncUtils.waitForAsyncFx(TimeUnit.MINUTES.toMillis(2), () -> {
            TestWindow.load(window.session(), design);
            Design opened = window.design();
            Node inspector = window.stage().getScene().lookup("#inspector");
            for (int count = 1; count <= ids.size(); count++) {
                window.selection().set(ids.subList(0, count));
                inspector.applyCss();
                FoldingSection.attachBodies(inspector);
                inspector.lookupAll(".section").forEach(section -> ((FoldingSection) section).fold(false));
                List.copyOf(inspector.lookupAll("*")).forEach(this::touch);
                inspector.requestFocus();
                assertThat(window.design()).as("%s: %s", file, window.session().steps()).matches(now -> now.equals(opened));
            }
        });
    }

    private void touch(Node control) {
        switch (control) {
            case TextField field -> {
                field.requestFocus();
                press(field, KeyCode.ENTER);
            }
            case ChoiceButton button -> List.of(KeyCode.ESCAPE, KeyCode.ENTER).forEach(key -> pick(button, key));
            case Button button when String.valueOf(button.getId()).startsWith("add-") -> pick(button, KeyCode.ENTER);
            case ToggleButton segment when segment.isSelected() -> segment.fire();
            case ComboBox<?> box -> {
                box.show();
                box.hide();
            }
            default -> {
                return;
            }
        }
        touched++;
    }

    private static void pick(Button button, KeyCode key) {
        button.fire();
        List.copyOf(Window.getWindows()).stream().flatMap(window -> Stream.ofNullable(window.getScene().lookup("#picker-search")))
                .forEach(search -> press(search, key));
    }

    static void press(Node target, KeyCode key) {
        Event.fireEvent(target, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
    }
}
