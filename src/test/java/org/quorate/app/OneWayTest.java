package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.StackPane;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Keys;
import org.quorate.app.action.Menus;
import org.quorate.app.dialog.finder.Entry;
import org.quorate.app.dialog.finder.Finder;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.platform.OperatingSystem;

/// Each command has one name and one entry, and is reachable by its keys and by the search.
@ExtendWith(WindowExtension.class)
class OneWayTest {

    private final List<Command> runs = new ArrayList<>();

    private Actions recording(Keys keys) {
        Actions actions = new Actions(keys);
        Stream.of(Command.values()).forEach(command -> actions.bind(command, () -> runs.add(command)));
        return actions;
    }

    private static List<Menu> menus(TestWindow window) {
        return window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus();
    }

    private static Stream<MenuItem> items(MenuItem item) {
        return item instanceof Menu menu ? menu.getItems().stream().flatMap(OneWayTest::items) : Stream.of(item);
    }

    @ParameterizedTest
    @EnumSource(OperatingSystem.class)
    void everyCommandRunsByItsKeysWithOrWithoutAMenuItem(OperatingSystem system, TestWindow window) {
        KeyCombination own = KeyCombination.valueOf("Shortcut+Alt+F12");
        Keys keys = new Keys(Map.of());
        Stream.of(Command.values()).forEach(command -> command.keys(system).stream().findFirst().ifPresent(key -> keys.set(command, key)));
        Frames.after(() -> {
            Actions actions = recording(keys);
            // A system menu bar would replace that of the test's window; on macOS the scene has all keys anyway.
            StackPane root = system == OperatingSystem.MACOS ? new StackPane() : new StackPane(new Menus(actions).bar(system));
            Scene scene = new Scene(root);
            root.applyCss();
            SceneInput.commandKeys(scene, actions);
            for (Command command : Command.values()) {
                keys.of(command).forEach(key -> assertRuns(scene, key, command));
            }
            for (Command command : Command.values()) {
                keys.set(command, own);
                assertRuns(scene, own, command);
            }
        });
    }

    private void assertRuns(Scene scene, KeyCombination key, Command command) {
        runs.clear();
        assertThat(scene.getAccelerators()).as(command.id()).containsKey(key);
        scene.getAccelerators().get(key).run();
        assertThat(runs).containsExactly(command);
    }

    @Test
    void everyCommandIsFoundByItsName(TestWindow window) {
        Frames.after(() -> {
            StackPane layer = (StackPane) new Scene(new StackPane()).getRoot();
            Finder finder = new Finder(window.session(), recording(new Keys(Map.of())), _ -> {}, _ -> {}, layer);
            finder.open(List.of(finder.commands(_ -> true).toList()), _ -> Optional.empty());
            for (Command command : Command.values()) {
                ((TextField) layer.lookup("#finder-field")).setText(command.title());
                runs.clear();
                ((ListView<?>) layer.lookup("#finder-list")).getItems().stream().limit(5).forEach(entry -> ((Entry) entry).run().run());
                assertThat(runs).as(command.title()).contains(command);
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"COMMAND_PALETTE", "FIND", "QUICK_ADD"})
    void eachSearchKeyFindsObjectsCommandsRulesAndAgents(Command key, TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(key);
        for (String wanted : List.of("san-1", "Zoom to fit", "FEN-23", "nginx")) {
            Frames.after(() -> window.lookup("#finder-field").queryAs(TextField.class).setText(wanted));
            assertThat(window.lookup("#finder-list").<Entry>queryListView().getItems()).anyMatch(entry -> entry.text().contains(wanted));
        }
        window.push(KeyCode.ESCAPE);
    }

    @Test
    void sixShortMenusListNoCommandTwice(TestWindow window) {
        assertThat(menus(window)).extracting(Menu::getText).containsExactly("_File", "_Edit", "_View", "_Cluster", "_What-if", "_Help");
        assertThat(menus(window)).allSatisfy(menu -> assertThat(menu.getItems()).as("fits 720 pixels").hasSizeLessThanOrEqualTo(22));
        List<String> ids = menus(window).stream().flatMap(OneWayTest::items).map(MenuItem::getId).filter(id -> id != null).toList();
        assertThat(ids).doesNotHaveDuplicates().filteredOn(id -> id.matches("menu-(new|plan|import|find|quick|command).*"))
                .containsExactlyInAnyOrder("menu-new", "menu-new-window", "menu-import", "menu-command-palette");
    }

    @Test
    void eachEntryHasAMnemonicThatIsUniqueInItsMenu(TestWindow window) {
        assertMnemonics(menus(window));
    }

    private static void assertMnemonics(List<? extends MenuItem> items) {
        List<Character> letters = new ArrayList<>();
        for (MenuItem item : items) {
            if (item instanceof SeparatorMenuItem) {
                continue;
            }
            String text = item.getText().replace("__", "");
            assertThat(text.replace("crm_", "crm")).containsOnlyOnce("_");
            assertThat(item.isMnemonicParsing()).as(text).isTrue();
            letters.add(Character.toUpperCase(text.charAt(text.indexOf('_') + 1)));
            // The menus with an id list files or lessons.
            if (item instanceof Menu menu && menu.getId() == null) {
                assertMnemonics(menu.getItems());
            }
        }
        assertThat(letters).doesNotHaveDuplicates();
    }

    @Test
    void aShortcutOfTheUserIsNoMnemonicAndMacOsHasNone(TestWindow window) {
        Frames.after(() -> {
            Menus menus = new Menus(recording(new Keys(Map.of(Command.FIT, List.of(KeyCombination.valueOf("Alt+F"))))));
            assertThat(menus.bar(OperatingSystem.WINDOWS).getMenus().getFirst().getText()).isEqualTo("F_ile");
            assertThat(menus.bar(OperatingSystem.MACOS).getMenus().getFirst().getText()).isEqualTo("File");
        });
    }

    @Test
    void noCommandHasTwoNames(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("node1"));
        window.settle();
        Frames.after(window.lookup("#canvas").query()::requestFocus);
        window.push(KeyCode.CONTEXT_MENU);
        Frames.pass();
        List<MenuItem> context = Window.getWindows().stream().filter(ContextMenu.class::isInstance)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream()).toList();
        window.push(KeyCode.ESCAPE);
        assertThat(context).extracting(MenuItem::getId).contains("menu-fail-selection").doesNotContain("menu-fit", "menu-select-all");

        List<MenuItem> entries = Stream.concat(context.stream(), menus(window).stream().flatMap(OneWayTest::items)).toList();
        for (Command command : Command.values()) {
            assertThat(entries).filteredOn(item -> ("menu-" + command.id()).equals(item.getId()))
                    .allSatisfy(item -> assertThat(item.getText().replace("_", "")).isEqualTo(command.text().replace("_", "")));
        }
        assertThat(Stream.of(Command.values()).map(Command::fullText)).as("nor has a name two commands").doesNotHaveDuplicates();
    }

    @Test
    void theOverlayListOffersPowerNetworkFencingAndPlacement() {
        assertThat(Command.Submenu.OVERLAY.commands()).filteredOn(Command::isListed).extracting(Command::text).containsExactly("None",
                "Power", "Network", "Fencing", "Placement");
    }

    @Test
    void f1OpensTheShortcutsWithTheirSearch(TestWindow window) {
        List<Node> searches = new ArrayList<>();
        window.dialogs().willFill(content -> searches.addAll(content.lookupAll("#preferences-search")));
        window.run(Command.HELP_COMMANDS);
        assertThat(searches).hasSize(1);
    }

    @Test
    void theTableWordsALocationAsTheOverlayDoes() throws Exception {
        assertThat(TestWindow.threeNodes().topology().all(LocationConstraint.class).map(Summary::of))
                .anyMatch(text -> text.startsWith("web-1 is restricted to guest1")).noneMatch(text -> text.startsWith("web-1 prefers"));
    }

    @Test
    void theToolbarUsesTheNamesOfTheCommandsAndFits1280Pixels(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Frames.after(() -> window.stage().setWidth(1280));
        Frames.until(() -> window.stage().getScene().getWidth() <= 1280);
        Frames.pass();
        for (Command command : Command.values()) {
            for (Labeled button : window.lookup("#tool-" + command.id()).queryAllAs(Labeled.class)) {
                assertThat(button.getText()).isIn("", command.text());
                assertThat(button.localToScene(button.getLayoutBounds()).getMaxX()).as(command.id()).isLessThanOrEqualTo(1280);
            }
        }
    }

    @Test
    void newOpensOneDialogThatAlsoOffersAnEmptyDesign(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());

        window.run(Command.NEW);
        assertThat(window.lookup(".blueprint-card").queryAllAs(Node.class)).extracting(Node::getId)
                .contains("starter-two-node-qdevice", "starter-ensa2");
        window.fire("#blueprint-new-empty");

        assertThat(window.design()).isEqualTo(Design.EMPTY);
    }
}
