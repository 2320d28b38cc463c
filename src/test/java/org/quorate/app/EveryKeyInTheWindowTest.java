package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Command;
import org.quorate.app.panel.palette.PaletteLook;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.app.view.canvas.state.LinkHandle;
import org.quorate.app.view.canvas.state.LinkPick;
import org.quorate.designfile.DesignSchema;
import org.quorate.model.AgentKind;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.Edit;
import org.testfx.util.WaitForAsyncUtils;

/// Proves that the window can create, change and remove every key of the design schema. The test uses commands, the inspector's
/// controls and the canvas, and compares the written design before and after each step. A new key fails it until the window supports it.
@ExtendWith(WindowExtension.class)
class EveryKeyInTheWindowTest {

    /// Keys that the window does not edit, as patterns, with the reason.
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "DesignDocument.quorate", "Quorate sets the format version.",
            "(?!Nv|Operation|CibRule|.*Expression|TimeParts|ResourceSet|ContainerNetwork|.*Mapping|Storage|"
                    + "Permission|Recipient|Selected).*\\.id",
            "An object's ID is permanent. It is written only when it differs from the name.",
            ".*\\.foreign|(Foreign|Fragment|Unmodelled|UnmodelledOther)\\..*|Configuration\\.(other|sections|unknown)",
            "An import records what it preserved or could not read. Only a file can contain that.",
            ".*\\.(defaults|asWritten)|Configuration.fencing|HostFencing\\..*",
            "Short forms abbreviate objects that the window edits one by one.",
            "Note.name", "A note is its text. Its name only identifies it in the file.",
            "AgentName\\..*", "The long form is for imported agent names that class:provider:type cannot express.");

    private final KeyCoverage coverage = new KeyCoverage();
    private boolean counts = true;

    @Test
    void everyKeyIsCreatedChangedAndRemoved(TestWindow window) throws Exception {
        Set<String> all = coverage.missing().keySet();
        FormExplorer explorer = new FormExplorer(window.lookup("#inspector").queryAs(ScrollPane.class).getContent(),
                all.stream().map(key -> key.replaceFirst(".*\\.", "")).collect(Collectors.toSet()));
        Subscription listening = window.session().listen((before, after) -> {
            if (counts) {
                coverage.compare(before, after, explorer.isEmptying());
            }
        });
        // One task, because drawing each step would take minutes.
        WaitForAsyncUtils.waitForAsyncFx(TimeUnit.MINUTES.toMillis(10), () -> {
            insertEverything(window);
            editEveryKind(window, explorer);
            deleteEverything(window, explorer);
        });
        arrange(window);
        editGoals(window);
        listening.unsubscribe();

        Map<String, Set<KeyCoverage.Change>> missing = coverage.missing();
        EXCEPTIONS.forEach((pattern, reason) -> assertThat(missing.keySet()).as(reason).anyMatch(key -> key.matches(pattern)));
        missing.keySet().removeIf(key -> EXCEPTIONS.keySet().stream().anyMatch(key::matches));
        assertThat(missing).as("keys, and what the window cannot do with them").isEmpty();
    }

    @Test
    void aNewKeyIsMissing() {
        String schema = DesignSchema.text().replace("\"roundTrip\" :", "\"bandwidth\" : { \"type\" : \"integer\" }, \"roundTrip\" :");

        assertThat(new KeyCoverage(schema).missing()).containsEntry("SiteLink.bandwidth", Set.of(KeyCoverage.Change.values()));
    }

    /// Two objects of each kind, so that a reference can change.
    private void insertEverything(TestWindow window) {
        for (int round = 0; round < 2; round++) {
            for (Command command : PaletteLook.commands().keySet()) {
                select(window, command == Command.INSERT_PDU ? new String[] {"rack-1"} : new String[0]);
                if (command == Command.INSERT_SERVICE) {
                    addService(window);
                } else if (!PaletteLook.commands().get(command).isService()) {
                    window.actions().run(command);
                }
            }
        }
        select(window);
        window.actions().run(Command.INSERT_SITE);
        // An uplink or mirror can change only if there are two other objects.
        for (Command command : List.of(Command.INSERT_SWITCH, Command.INSERT_STORAGE)) {
            select(window);
            window.actions().run(command);
        }
        addService(window);
        connect(window, "site1", "site2");
        for (Command command : List.of(Command.COLOCATE_SELECTED, Command.ORDER_SELECTED)) {
            select(window, "dummy", "dummy2");
            window.actions().run(command);
            select(window, "dummy", "dummy2", "dummy3");
            window.actions().run(command);
        }
        select(window, "node1", "node2");
        addService(window);
        choose("A clone");
        select(window, "dummy3");
        addService(window);
        choose("in a new group");
    }

    /// For speed, each kind is edited in a design that has little else. Switching between those designs proves nothing.
    private void editEveryKind(TestWindow window, FormExplorer explorer) {
        Design complete = window.design();
        Map<List<Object>, Element> kinds = new LinkedHashMap<>();
        complete.topology().elements().forEach(element -> kinds.put(List.of(element.getClass(), isFenceDevice(element)), element));
        for (Element element : kinds.values()) {
            boolean refersToHardware = Stream.of(PhysicalElement.class, ClusterNode.class, QuorumDevice.class, Primitive.class)
                    .anyMatch(type -> type.isInstance(element));
            startWith(window, only(complete, other -> other.equals(element) || (refersToHardware && other instanceof PhysicalElement)));
            window.selection().set(element.id());
            // Only a fence device has wiring, so it must remain one.
            explorer.explore(isFenceDevice(element) ? List.of("field-agent", "field-template") : List.of(),
                    () -> window.design().topology().elements().contains(element.id()));
        }
        window.selection().clear();
        startWith(window, only(complete, Network.class::isInstance));
        explorer.explore(List.of(), () -> true);
        startWith(window, complete);
    }

    private static boolean isFenceDevice(Element element) {
        return element instanceof Primitive primitive && AgentKind.FENCE.includes(primitive.agent());
    }

    private static Design only(Design design, Predicate<Element> kept) {
        return design
                .withTopology(design.topology().withElements(Elements.of(design.topology().elements().stream().filter(kept).toList())));
    }

    private void deleteEverything(TestWindow window, FormExplorer explorer) {
        for (Element element : window.design().topology().elements().stream().toList().reversed()) {
            if (window.design().topology().elements().contains(element.id())) {
                window.selection().set(element.id());
                window.dialogs().forget();
                window.dialogs().willAgree();
                window.actions().run(Command.DELETE);
            }
        }
        assertThat(window.design().topology().elements()).isEmpty();
        explorer.takeApart();
    }

    /// Edits the keys of the diagram on the canvas.
    private void arrange(TestWindow window) throws Exception {
        Frames.after(() -> startWith(window, TestWindow.threeNodes()));
        window.settle();
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Frames.after(() -> {
            select(window, "rack-a");
            Stream.of(Command.LOCK, Command.FOLD, Command.FOLD, Command.LOCK, Command.LOCK, Command.LOCK).forEach(window.actions()::run);
            canvas.model().catchUp();
            window.actions().run(Command.FIT_SELECTION);
            for (int i = 0; i < 2; i++) {
                press(canvas, KeyCode.RIGHT);
                canvas.model().catchUp();
                resize(canvas);
            }
            Stream.of(Command.FOLD, Command.LAYOUT_PACKED, Command.FOLD, Command.LAYOUT_PACKED).forEach(window.actions()::run);
            select(window, "node1");
            Stream.of(Command.LOCK, Command.OVERLAY_FENCING, Command.FIT_SELECTION).forEach(window.actions()::run);
        });
        window.settle();
        LinkPick links = canvas.model().links();
        Frames.after(() -> links.select(links.drawn().stream().filter(link -> link.states().element().isPresent())
                .filter(link -> link.id().element().filter(window.design().diagram().spots()::containsKey).isPresent())
                .filter(link -> LinkHandle.of(link).size() > 3).findFirst().orElseThrow()));
        for (int i = 0; i < 20 && !Set.of(KeyCoverage.Change.REMOVED).equals(coverage.missing().get("Spot.lanes")); i++) {
            Frames.after(() -> {
                press(canvas, KeyCode.TAB);
                if (links.held().filter(handle -> handle.use() != LinkHandle.Use.END).isPresent()) {
                    Stream.of(KeyCode.RIGHT, KeyCode.RIGHT, KeyCode.DOWN, KeyCode.DOWN).forEach(key -> press(canvas, key));
                }
            });
            window.settle();
        }
        window.run(Command.RELEASE_LINE);
        for (int i = 0; i < 2; i++) {
            window.settle();
            Frames.after(() -> bend(canvas));
        }
        window.settle();
        window.run(Command.RELEASE_LINE);
        window.run(Command.OVERLAY_NONE);
    }

    private static void editGoals(TestWindow window) {
        window.run(Command.VIEW_GOALS);
        answerGoalDialog(window, "#goals-add", "Add", "2", "#goal-service-web-1", "#goal-maintenance", "#goal-keeps-data");
        answerGoalDialog(window, "#goals-edit", "Save", "3", "#goal-service-web-2", "#goal-maintenance", "#goal-kind-rack",
                "#goal-keeps-data");
        answerGoalDialog(window, "#goals-edit", "Save", "", "#goal-others");
        answerGoalDialog(window, "#goals-edit", "Remove goal", "");
        for (String number : List.of("", "1", "2", "")) {
            answerClusterGoals(window, number);
        }
    }

    private static void answerClusterGoals(TestWindow window, String number) {
        window.dialogs().forget();
        window.dialogs().willAnswer("Save");
        window.dialogs().willFill(form -> {
            Stream.of("#goal-nodes", "#goal-failover").forEach(id -> ((TextField) form.lookup(id)).setText(number));
            Stream.of("#goal-live-migration", "#goal-site").forEach(id -> ((CheckBox) form.lookup(id)).fire());
        });
        MenuButton menu = window.lookup("#goals-edit").query();
        Frames.after(() -> {
            menu.show();
            menu.hide();
            menu.getItems().getLast().fire();
        });
    }

    private static void answerGoalDialog(TestWindow window, String button, String verb, String number, String... boxes) {
        window.dialogs().forget();
        window.dialogs().willAnswer(verb);
        window.dialogs().willFill(form -> {
            new Scene(form).getRoot().applyCss();
            Stream.of("#goal-within", "#goal-instances").forEach(id -> ((TextField) form.lookup(id)).setText(number));
            Stream.of(boxes).forEach(id -> ((CheckBox) form.lookup(id)).fire());
        });
        window.fire(button);
        if (window.lookup(button).query() instanceof MenuButton menu) {
            Frames.after(() -> {
                menu.show();
                menu.hide();
                menu.getItems().getFirst().fire();
            });
        }
    }

    private void startWith(TestWindow window, Design design) {
        counts = false;
        window.session().restore(Edit.of("Start again", _ -> design));
        counts = true;
    }

    /// Adds a bend to the longest part of the selected line, as a double click does.
    private static void bend(CanvasView canvas) {
        List<Point2D> route = canvas.model().links().selected().orElseThrow().route().stream()
                .map(point -> new Point2D(canvas.model().viewport().screenX(point.x()), canvas.model().viewport().screenY(point.y())))
                .toList();
        int longest = IntStream.range(1, route.size()).boxed().max(Comparator.comparingDouble(i -> route.get(i).distance(route.get(i - 1))))
                .orElseThrow();
        Point2D middle = route.get(longest).midpoint(route.get(longest - 1));
        canvas.model().session().commit(canvas.model().links().turn(middle.getX(), middle.getY()).orElseThrow());
    }

    private static void resize(CanvasView canvas) {
        var corner = Handles.of(canvas.model()).stream().filter(handle -> handle.use() == Handles.Use.RESIZE).toList().getLast()
                .square(canvas.model().viewport());
        Point2D from = canvas.localToScene(corner.centerX(), corner.centerY());
        for (var type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_DRAGGED, MouseEvent.MOUSE_RELEASED)) {
            Point2D at = type == MouseEvent.MOUSE_PRESSED ? from : from.add(40, 40);
            Event.fireEvent(canvas, new MouseEvent(type, at.getX(), at.getY(), 0, 0, MouseButton.PRIMARY, 1, false, false, false, false,
                    type != MouseEvent.MOUSE_RELEASED, false, false, false, false, false, new PickResult(canvas, at.getX(), at.getY())));
        }
        canvas.model().catchUp();
    }

    private static void select(TestWindow window, String... names) {
        window.selection().set(Stream.of(names).map(name -> window.design().topology().elements().stream()
                .filter(element -> element.name().equals(name)).findFirst().orElseThrow().id()).toList());
    }

    private static void connect(TestWindow window, String from, String to) {
        List.copyOf(Window.getWindows()).stream().filter(ContextMenu.class::isInstance).forEach(Window::hide);
        select(window, from);
        window.actions().run(Command.CONNECT);
        TextField search = window.lookup("#link-search").queryAs(TextField.class);
        search.setText(to);
        press(search, KeyCode.ENTER);
    }

    private static void addService(TestWindow window) {
        window.actions().run(Command.INSERT_SERVICE);
        window.chooseAgent("placeholder");
    }

    private static void choose(String words) {
        Window.getWindows().stream().filter(ContextMenu.class::isInstance).flatMap(menu -> ((ContextMenu) menu).getItems().stream())
                .filter(item -> item.getText().contains(words)).findFirst().orElseThrow().fire();
    }

    private static void press(Node node, KeyCode key) {
        Event.fireEvent(node, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
    }
}
