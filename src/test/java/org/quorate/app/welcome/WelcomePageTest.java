package org.quorate.app.welcome;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Spinner;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Keys;
import org.quorate.app.widget.theme.Theme;
import org.quorate.model.Design;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.Parameter;
import org.quorate.template.Templates;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// The page at the start.
@ExtendWith(ApplicationExtension.class)
class WelcomePageTest {

    @TempDir
    private Path folder;
    private final List<Path> recent = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private final List<Design> begun = new ArrayList<>();
    private Portraits portraits;
    private WelcomePage page;

    @Start
    private void start(Stage stage) {
        Actions actions = new Actions(new Keys(Map.of()));
        Arrays.stream(Command.values()).forEach(command -> actions.bind(command, () -> done.add(command.id())));
        portraits = new Portraits(folder.resolve("portraits"));
        page = new WelcomePage(actions, () -> recent, portraits, new SimpleObjectProperty<>(Theme.LIGHT), new WelcomePage.Choices(
                file -> done.add("open " + file.getFileName()), sample -> begun.add(sample.design()),
                file -> done.add("find " + file.getFileName()),
                recent::removeAll));
        Stages.show(stage, new Scene(page, 980, 900));
    }

    private static void fire(FxRobot robot, String query) {
        Frames.after(robot.lookup(query).queryButton()::fire);
    }

    private static Button button(FxRobot robot, String text) {
        return robot.lookup((Button button) -> text.equals(button.getText())).queryButton();
    }

    @Test
    void theSampleShowsEachRoleOfAVmBesideARemoteNode(FxRobot robot) {
        robot.clickOn("#welcome-sample-roles");

        Facts facts = Facts.of(begun.getFirst().topology());
        assertThat(facts.topology().all(VirtualMachine.class).map(vm -> facts.nodes().role(vm.id())))
                .containsExactly(MachineRole.MEMBER, MachineRole.OPAQUE, MachineRole.GUEST);
        assertThat(facts.nodes().all()).anyMatch(node -> node.kind() == org.quorate.analysis.nodes.Node.Kind.REMOTE);
    }

    @Test
    void eachSampleOfTheMenuOpensUnderItsTitle() {
        List<MenuItem> items = Sample.menuItems(sample -> begun.add(sample.design()));
        items.forEach(MenuItem::fire);

        assertThat(begun).hasSize(5).extracting(Design::title).isEqualTo(items.stream().map(MenuItem::getText).toList());
    }

    @Test
    void theWaysToStartHaveDistinctLabels() {
        List<String> labels = Stream.of(Command.NEW, Command.NEW_EMPTY, Command.PLAN)
                .map(command -> command.text().replace("…", "")).toList();

        assertThat(labels).allSatisfy(label -> assertThat(labels).filteredOn(other -> other.startsWith(label)).hasSize(1));
        assertThat(labels).map(label -> label.substring(label.lastIndexOf(' ') + 1)).doesNotHaveDuplicates();
    }

    @Test
    void templatesAreOfferedOnlyByNew(FxRobot robot) {
        fire(robot, "#welcome-" + Command.NEW.id());

        assertThat(done).containsExactly(Command.NEW.id());
        assertThat(robot.lookup(".spinner").queryAll()).isEmpty();
    }

    @Test
    void whatIsNoNumberLeavesACountAsItIs() {
        List<Integer> counts = new ArrayList<>();
        Parameter parameter = Templates.all().getFirst().parameters().getFirst();
        Frames.after(() -> {
            Spinner<Integer> count = CountField.of(parameter);
            for (String typed : List.of("", "many", "3.5", "2")) {
                count.getEditor().setText(typed);
                count.commitValue();
                counts.add(count.getValue());
            }
        });

        assertThat(counts).containsExactly(1, 1, 1, 2);
    }

    @Test
    void recentDesignsShowWhatWasFoundAndOpen(FxRobot robot) throws Exception {
        assertThat(robot.lookup("#clear-recent").tryQuery()).as("nothing recent, nothing to clear").isEmpty();
        Path here = Files.writeString(folder.resolve("here.yaml"), "");
        Design broken = org.quorate.Designs.cluster().nodes(2).property("stonith-enabled", "false").design();
        portraits.keep(here, broken, new Checker(RuleCatalogue.standard()).check(broken));
        recent.add(here);
        Frames.after(page::refresh);
        long errors = portraits.find(here).orElseThrow().errors();
        assertThat(errors).isPositive();
        assertThat(robot.lookup(".welcome-card .label").queryAllAs(Labeled.class)).extracting(Labeled::getText).contains("here.yaml",
                Long.toString(errors));
        Frames.after(robot.lookup((Button button) -> "here.yaml".equals(button.getAccessibleText())).queryButton()::fire);
        assertThat(done).containsExactly("open here.yaml");
    }

    @Test
    void aFileThatIsGoneIsFoundOrRemoved(FxRobot robot) {
        recent.add(folder.resolve("gone.yaml"));
        Frames.after(page::refresh);
        Frames.after(button(robot, "Locate…")::fire);
        assertThat(done).containsExactly("find gone.yaml");
        Frames.after(button(robot, "Remove")::fire);
        assertThat(recent).isEmpty();
        assertThat(robot.lookup("#clear-recent").tryQuery()).isEmpty();
    }
}
