package org.quorate.app.dialog.finder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.goals.ClusterGoal;
import org.quorate.model.Primitive;
import org.quorate.model.Term;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.text.Identifiers;

/// Searches for Pacemaker's terms and their synonyms.
@ExtendWith(WindowExtension.class)
class SynonymsTest {

    /// Typed words by the start of a result that must be among the first three.
    private static final Map<String, List<String>> EXPECTED = Map.ofEntries(
            Map.entry(Command.INSERT_FENCE_DEVICE.text(), List.of("stonith", "fence", "IPMI", "iLO", "stonith device")),
            Map.entry(Command.PANEL_FENCING.fullText(), List.of("level", "topology")),
            Map.entry(Command.INSERT_QUORUM_DEVICE.text(), List.of("qdevice", "arbiter", "witness")),
            Map.entry(Command.WHAT_IF_MODE.text(), List.of("failover", "standby")),
            Map.entry(Command.MANUAL.text(), List.of("tutorial")),
            Map.entry(InspectorField.COROSYNC_LINKS.title(), List.of("ring")),
            Map.entry("Add service IPaddr2", List.of("VIP", "floating IP", "floating IP address")),
            Map.entry("01 ", List.of("lesson", "tutorial")),
            Map.entry("RES-08", List.of("master", "slave", "promotable")),
            Map.entry("RES-57", List.of("clone")),
            Map.entry("RES-11", List.of("colocation", "order")),
            Map.entry(Command.SHOW_CAPACITY.text(), List.of("capacity", "headroom")),
            Map.entry("CAP-02", List.of("utilization")));

    private static List<String> search(TestWindow window, String text) {
        Frames.after(() -> window.lookup("#finder-field").queryAs(TextField.class).setText(text));
        List<String> texts = new ArrayList<>();
        Frames.after(() -> window.lookup("#finder-list").<Entry>queryListView().getItems().forEach(entry -> texts.add(entry.text())));
        return texts;
    }

    private static void choose(TestWindow window, String text) {
        window.run(Command.COMMAND_PALETTE);
        search(window, text);
        window.push(KeyCode.ENTER);
        Frames.pass();
    }

    @Test
    void everyTargetInTheFileExists() {
        List<String> known = Stream.of(Stream.of(Command.values()).map(command -> "command " + command.id()),
                Stream.of(InspectorField.values()).map(field -> "field " + Identifiers.of(field)),
                Stream.of(Term.values()).map(term -> "object " + Identifiers.of(term)),
                RuleCatalogue.standard().ids().stream().map("rule "::concat),
                Stream.of("object promotable-clone", "lessons")).flatMap(each -> each).toList();

        assertThat(Synonyms.targets()).isNotEmpty().isSubsetOf(known);
    }

    @Test
    void eachTermLeadsSomewhereInAnEmptyDesign(TestWindow window) {
        window.run(Command.COMMAND_PALETTE);
        SoftAssertions results = new SoftAssertions();
        EXPECTED.forEach((result, words) -> words.forEach(word -> results.assertThat(search(window, word).stream().limit(3)).as(word)
                .anyMatch(text -> text.startsWith(result))));
        window.push(KeyCode.ESCAPE);

        results.assertAll();
    }

    @Test
    void objectsAreFoundByTheirTypeAndComeBeforeAgents(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.COMMAND_PALETTE);
        List<String> stonith = search(window, "stonith");
        List<String> web = search(window, "web");
        window.push(KeyCode.ESCAPE);

        assertThat(stonith).contains("fence-node1");
        assertThat(web).containsSubsequence("web-1", "Add service apache");
    }

    @Test
    void everyFieldOpensInTheInspector(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        for (InspectorField field : InspectorField.values()) {
            if (ClusterGoal.of(field.component()).isPresent()) {
                continue;
            }
            choose(window, field.title() + " inspector");

            Stream<String> focused = Stream.iterate(window.stage().getScene().getFocusOwner(), node -> node != null, Node::getParent)
                    .map(Node::getId);
            assertThat(focused).as(field.title()).containsAnyOf("field-" + field.component(), field.component());
        }
    }

    @Test
    void aGoalOpensInTheGoalsView(TestWindow window) {
        window.dialogs().willFill(form -> ((CheckBox) form.lookup("#goal-live-migration")).fire());
        window.dialogs().willAnswer("Save");
        choose(window, "Live migration goals");

        assertThat(window.lookup("#goal-grid").tryQuery()).isPresent();
        assertThat(window.design().topology().intentions().liveMigration()).isTrue();
    }

    @Test
    void vipAddsAFloatingIpAddress(TestWindow window) {
        choose(window, "vip");

        assertThat(window.design().topology().all(Primitive.class)).extracting(each -> each.agent().type()).containsExactly("IPaddr2");
    }

    @Test
    void aRuleOpensItsPage(TestWindow window) {
        window.dialogs().willAnswer("Close");
        choose(window, "master");

        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("RES-08");
    }
}
