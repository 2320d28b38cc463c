package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.scene.control.ListView;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.finder.Entry;
import org.quorate.app.widget.control.Copied;
import org.quorate.model.AgentName;
import org.quorate.model.CibRule;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

/// Typed agents, typed rules and pasted commands in the window.
@ExtendWith(WindowExtension.class)
class TypedInputTest {

    private TestWindow window;

    @BeforeEach
    void show(TestWindow shown) {
        window = shown;
        window.commit(Edit.of("Begin", _ -> Designs.cluster().nodes(2).remote("r1").resource("web").design()));
    }

    @Test
    void aRuleIsAddedAndCorrectedInPlace() {
        window.select(Designs.id("web"));
        window.fire("#add-location-rule");
        typeRule("score=5 #kind is remote", KeyCode.ENTER);
        assertThat(window.labels(".rule-result")).singleElement().asString().contains("expected eq");

        typeRule("score=5 #kind eq rem", KeyCode.TAB, KeyCode.ENTER);
        assertThat(window.labels(".rule-result")).containsExactly("Matches 1 of 3 nodes now: r1.");

        typeRule("score=5 not_defined room", KeyCode.ENTER);
        assertThat(window.design().topology().all(LocationConstraint.class).map(LocationConstraint::rules))
                .containsExactly(List.of(CibRule.of("5", CibRule.NodeExpression.of("room", "not_defined"))));
    }

    @Test
    void inTheFormTabLeavesThePopupAndNotDefinedDropsTheValue() throws TimeoutException {
        window.select(Designs.id("web"));
        window.fire("#add-location-rule");
        typeRule("score=5 room eq a", KeyCode.ENTER);
        ElementId id = window.design().topology().all(LocationConstraint.class).findFirst().orElseThrow().id();
        window.select(id);
        window.fire("#field-rules .folded-line");
        window.fire("#field-expressions .folded-line");
        TextField comparison = window.lookup("#field-operation .text-field").query();
        Frames.after(comparison::requestFocus);
        Frames.after(() -> comparison.setText("lt"));
        Frames.until(() -> window.lookup(".auto-complete-popup").tryQuery().isPresent());
        window.tap(KeyCode.TAB);
        assertThat(window.lookup(".rule-field .text-area").queryAs(TextArea.class).getText()).isEqualTo("score=5 room lt a");
        window.enter(comparison, "not_defined");

        assertThat(window.design().topology().find(id, LocationConstraint.class).orElseThrow().rules())
                .containsExactly(CibRule.of("5", CibRule.NodeExpression.of("room", "not_defined")));
    }

    private void typeRule(String text, KeyCode... keys) {
        TextArea field = window.lookup(".rule-field .text-area").query();
        Frames.after(() -> {
            field.replaceText(0, field.getLength(), text);
            Stream.of(keys).forEach(key -> field.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false)));
        });
    }

    @Test
    void pastedCommandsAreOneUndoStep() {
        Design before = window.design();
        Frames.after(() -> Copied.text("pcs resource create db systemd:db\npcs constraint order db then web"));
        window.dialogs().willAnswer("Cancel", "Apply");

        window.run(Command.PASTE);
        assertThat(window.design()).isSameAs(before);
        window.run(Command.PASTE);
        assertThat(window.design().topology().all(OrderConstraint.class)).hasSize(1);
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void quickAddInServicesStartsWithResourcesAndTakesAnyAgent() {
        window.run(Command.VIEW_SERVICES);
        window.run(Command.QUICK_ADD);
        TextField field = window.lookup("#finder-field").query();
        ListView<Entry> list = window.lookup("#finder-list").query();
        assertThat(list.getItems()).extracting(Entry::text).startsWith("Web server", "Database").doesNotContain("Rack");

        Frames.after(() -> field.setText("sbd"));
        assertThat(list.getItems().getFirst().text()).isEqualTo("Set up fencing…");
        window.enter(field, "systemd:licence");
        assertThat(window.design().topology().all(Primitive.class).map(Primitive::agent)).contains(AgentName.parse("systemd:licence"));
    }
}
