package org.quorate.app;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Cell;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.scene.robot.Robot;
import javafx.stage.Modality;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.cluster.ClusterView;
import org.quorate.app.view.services.ServicesView;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Clicks, drags and types in a window as somebody does who tries everything. What it chooses follows from a seed; what comes of it
/// also depends on how fast the window is.
final class RandomInput {

    /// they end the window, open another one or boot a cluster
    private static final Set<Command> NOT =
            Set.of(Command.QUIT, Command.CLOSE, Command.NEW_WINDOW, Command.FULL_SCREEN, Command.PRESENT, Command.RUN_LAB);
    private static final List<KeyCode> MODIFIERS = List.of(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.ALT);
    private static final List<String> WORDS =
            List.of("", "5", "-1", "node1", "10.0.0.7", "99999999999", "web", "a b", "infinity", "0", "3.5", "x");
    private static final List<List<KeyCode>> KEYS =
            List.of(List.of(KeyCode.DELETE), List.of(KeyCode.F2), List.of(KeyCode.F5), List.of(KeyCode.F6),
                    List.of(KeyCode.F7), List.of(KeyCode.F8), List.of(KeyCode.F9), List.of(KeyCode.SHIFT, KeyCode.F9),
                    List.of(KeyCode.SHIFT, KeyCode.F10),
                    List.of(KeyCode.CONTROL, KeyCode.Z), List.of(KeyCode.CONTROL, KeyCode.Y), List.of(KeyCode.CONTROL, KeyCode.A),
                    List.of(KeyCode.CONTROL, KeyCode.C), List.of(KeyCode.CONTROL, KeyCode.V), List.of(KeyCode.CONTROL, KeyCode.X),
                    List.of(KeyCode.CONTROL, KeyCode.D), List.of(KeyCode.CONTROL, KeyCode.L), List.of(KeyCode.CONTROL, KeyCode.F),
                    List.of(KeyCode.CONTROL, KeyCode.S), List.of(KeyCode.CONTROL, KeyCode.DIGIT1), List.of(KeyCode.ALT, KeyCode.DIGIT2),
                    List.of(KeyCode.ALT, KeyCode.DIGIT4), List.of(KeyCode.ALT, KeyCode.ENTER), List.of(KeyCode.ALT, KeyCode.DOWN),
                    List.of(KeyCode.CONTROL, KeyCode.G), List.of(KeyCode.ALT, KeyCode.UP), List.of(KeyCode.UP),
                    List.of(KeyCode.DOWN), List.of(KeyCode.LEFT), List.of(KeyCode.SHIFT, KeyCode.RIGHT), List.of(KeyCode.TAB),
                    List.of(KeyCode.SHIFT, KeyCode.TAB), List.of(KeyCode.SPACE), List.of(KeyCode.ENTER), List.of(KeyCode.ESCAPE),
                    List.of(KeyCode.HOME),
                    List.of(KeyCode.END), List.of(KeyCode.PAGE_DOWN));
    private static final int TOLD = 20;
    /// Enough for a slow window to react to Escape.
    private static final int MOST_ACTS_IN_DIALOG = 300;

    private final Random random;
    private final Stage stage;
    private final Actions actions;
    private final CanvasView canvas;
    private final Region views;
    private final Robot robot;
    private final Thread fxThread = Thread.currentThread();
    private final Deque<String> latest = new ArrayDeque<>();
    private int acts;
    private int inDialog;

    /// On the JavaFX thread.
    RandomInput(Random random, Stage stage, Actions actions) {
        this.random = random;
        this.stage = stage;
        this.actions = actions;
        this.canvas = (CanvasView) stage.getScene().lookup("#canvas");
        this.views = (Region) canvas.getParent();
        this.robot = new Robot();
    }

    /// What was done last, with its number.
    synchronized String story() {
        return "after " + acts + " acts:\n" + String.join("\n", latest);
    }

    private synchronized void tell(String act) {
        acts++;
        latest.add(act);
        if (latest.size() > TOLD) {
            latest.removeFirst();
        }
    }

    /// Does one thing, in the dialog if one is open.
    void act() throws InterruptedException {
        on(this::closeOtherDesignerWindows);
        Optional<Window> dialog = on(
                () -> Window.getWindows().stream().filter(window -> window != stage && window instanceof Stage).reduce((_, last) -> last));
        inDialog = dialog.isPresent() ? inDialog + 1 : 0;
        if (inDialog > MOST_ACTS_IN_DIALOG) {
            throw new AssertionError("Escape does not close " + on(() -> ((Stage) dialog.get()).getTitle()) + ", " + story());
        } else if (inDialog > 5) {
            tell("Escape out of a dialog");
            // Without a window manager, a dialog does not always have the focus.
            on(() -> dialog.get().requestFocus());
            type(KeyCode.ESCAPE);
        } else if (dialog.isPresent()) {
            click(dialog.get(), false);
        } else {
            actInWindow();
        }
    }

    /// Keys in a menu or in the list of commands can still open a new window. It is no dialog, so Escape does not close it.
    private void closeOtherDesignerWindows() {
        for (Window window : List.copyOf(Window.getWindows())) {
            if (window != stage && window instanceof Stage other && other.getOwner() == null && other.getModality() == Modality.NONE) {
                tell("close the window " + other.getTitle());
                other.hide();
                stage.requestFocus();
            }
        }
    }

    private void actInWindow() throws InterruptedException {
        int choice = random.nextInt(100);
        if (on(() -> views.getScene() == null)) {
            // a comparison or another page stands in its place
            click(stage, false);
        } else if (choice < 3) {
            run(List.of(Command.VIEW_HARDWARE, Command.VIEW_CLUSTER, Command.VIEW_SERVICES).get(random.nextInt(3)));
        } else if (choice < 14) {
            clickOnCanvas();
        } else if (choice < 34) {
            drag("", place(), random.nextInt(10) == 0 ? MouseButton.MIDDLE : MouseButton.PRIMARY);
        } else if (choice < 44) {
            Optional<Node> item =
                    on(() -> one(stage.getScene().getRoot().lookupAll(".palette-item").stream().filter(RandomInput::isSeen).toList()));
            if (item.isPresent()) {
                drag(item.get().getId(), middle(item.get()), MouseButton.PRIMARY);
            }
        } else if (choice < 60) {
            click(stage, false);
        } else if (choice < 68) {
            click(stage, true);
        } else if (choice < 82) {
            run(one(List.of(Command.values())).orElseThrow());
        } else if (choice < 93) {
            List<KeyCode> keys = one(KEYS).orElseThrow();
            tell("press " + keys);
            type(keys.toArray(KeyCode[]::new));
        } else if (choice < 96) {
            undoMuch();
        } else {
            turnWheel();
        }
    }

    private void clickOnCanvas() throws InterruptedException {
        Point2D at = place();
        Optional<KeyCode> held = modifier(5);
        MouseButton button = random.nextInt(8) == 0 ? MouseButton.SECONDARY : MouseButton.PRIMARY;
        int times = random.nextInt(6) == 0 ? 2 : 1;
        tell("click on " + under(at) + " with " + button + " and " + held + ", times " + times);
        on(() -> robot.mouseMove(at));
        holding(held, () -> {
            for (int i = 0; i < times; i++) {
                on(() -> robot.mouseClick(button));
            }
        });
    }

    /// From a place to one on the canvas, at times with a key meanwhile that changes what is dragged.
    private void drag(String what, Point2D from, MouseButton button) throws InterruptedException {
        Point2D to = place();
        Optional<KeyCode> held = modifier(6);
        tell("drag " + what + under(from) + " to " + under(to) + " with " + button + " and " + held);
        on(() -> {
            robot.mouseMove(from);
            robot.mousePress(button);
        });
        holding(held, () -> {
            int steps = 3 + random.nextInt(5);
            for (int i = 1; i <= steps; i++) {
                Point2D at = from.interpolate(to, (double) i / steps);
                on(() -> robot.mouseMove(at));
                TimeUnit.MILLISECONDS.sleep(10);
                if (random.nextInt(40) == 0) {
                    KeyCode[] keys = one(List.of(new KeyCode[] {KeyCode.CONTROL, KeyCode.Z}, new KeyCode[] {KeyCode.DELETE},
                            new KeyCode[] {KeyCode.ESCAPE})).orElseThrow();
                    tell("  meanwhile " + List.of(keys));
                    type(keys);
                }
            }
            if (random.nextInt(3) == 0) {
                TimeUnit.MILLISECONDS.sleep(450);
            }
            on(() -> robot.mouseRelease(button));
        });
    }

    /// Clicks on something that can be clicked, and often types into it when it takes text.
    private void click(Window window, boolean text) throws InterruptedException {
        Optional<Node> chosen = on(() -> one(controls(window).stream().filter(node -> !text || node instanceof TextInputControl).toList()));
        if (chosen.isEmpty()) {
            tell("Escape, where nothing can be clicked");
            type(KeyCode.ESCAPE);
            return;
        }
        Node node = chosen.get();
        tell("click " + on(() -> name(node)));
        Point2D at = middle(node);
        MouseButton button = random.nextInt(15) == 0 ? MouseButton.SECONDARY : MouseButton.PRIMARY;
        on(() -> {
            robot.mouseMove(at);
            robot.mouseClick(button);
        });
        if (node instanceof TextInputControl && (text || random.nextBoolean())) {
            write(one(WORDS).orElseThrow());
        }
    }

    private void write(String word) throws InterruptedException {
        KeyCode end = one(List.of(KeyCode.ENTER, KeyCode.TAB, KeyCode.ESCAPE)).orElseThrow();
        tell("  type '" + word + "' and " + end);
        type(KeyCode.CONTROL, KeyCode.A);
        type(KeyCode.DELETE);
        for (int i = 0; i < word.length(); i++) {
            char character = word.charAt(i);
            type(switch (character) {
                case ' ' -> KeyCode.SPACE;
                case '-' -> KeyCode.MINUS;
                case '.' -> KeyCode.PERIOD;
                default -> KeyCode.getKeyCode(String.valueOf(Character.toUpperCase(character)));
            });
        }
        type(end);
    }

    private void run(Command command) {
        if (!NOT.contains(command)) {
            tell("command " + command);
            // a dialog returns only when it is answered
            Platform.runLater(() -> actions.run(command));
        }
    }

    private void undoMuch() throws InterruptedException {
        int undone = 5 + random.nextInt(30);
        int redone = random.nextInt(undone);
        tell("undo " + undone + ", redo " + redone);
        for (int i = 0; i < undone; i++) {
            type(KeyCode.CONTROL, KeyCode.Z);
        }
        for (int i = 0; i < redone; i++) {
            type(KeyCode.CONTROL, KeyCode.Y);
        }
    }

    private void turnWheel() throws InterruptedException {
        Point2D at = place();
        int by = random.nextInt(9) - 4;
        Optional<KeyCode> held = modifier(2);
        tell("wheel by " + by + " with " + held);
        on(() -> robot.mouseMove(at));
        holding(held, () -> on(() -> robot.mouseWheel(by)));
    }

    private Optional<KeyCode> modifier(int oneIn) {
        return random.nextInt(oneIn) == 0 ? one(MODIFIERS) : Optional.empty();
    }

    private interface Input {
        void give() throws InterruptedException;
    }

    private void holding(Optional<KeyCode> key, Input input) throws InterruptedException {
        key.ifPresent(held -> on(() -> robot.keyPress(held)));
        try {
            input.give();
        } finally {
            key.ifPresent(held -> on(() -> robot.keyRelease(held)));
        }
    }

    private void type(KeyCode... keys) {
        on(() -> {
            List.of(keys).forEach(robot::keyPress);
            List.of(keys).reversed().forEach(robot::keyRelease);
        });
    }

    /// Somewhere on the canvas, on an element as a rule.
    private Point2D place() {
        return on(() -> {
            // Background work can show a page in the place of the views at any time.
            Node area = views.getScene() == null ? stage.getScene().getRoot() : views;
            Bounds screen = area.localToScreen(area.getLayoutBounds());
            List<Point2D> places = new ArrayList<>();
            for (Rect rect : boxes()) {
                Point2D at = new Point2D(screen.getMinX() + rect.x() + rect.width() * random.nextDouble(),
                        screen.getMinY() + rect.y() + rect.height() * random.nextDouble());
                if (screen.contains(at)) {
                    places.add(at);
                }
            }
            Point2D anywhere = new Point2D(screen.getMinX() + random.nextDouble() * screen.getWidth(),
                    screen.getMinY() + random.nextDouble() * screen.getHeight());
            return random.nextInt(6) == 0 ? anywhere : one(places).orElse(anywhere);
        });
    }

    /// The boxes of the present view on the screen. In Services, the right edges from which constraints are drawn count too.
    private List<Rect> boxes() {
        if (views.lookup("#cluster-view") instanceof ClusterView cluster) {
            return cluster.model().diagram().stream().flatMap(diagram -> diagram.layout().spots().stream())
                    .map(spot -> cluster.lens().viewport().screen(spot.bounds()).moved(0, cluster.getLayoutY())).toList();
        }
        if (views.lookup("#services") instanceof ServicesView services) {
            return services.model().diagram().stream().flatMap(diagram -> diagram.layout().boxes().values().stream())
                    .map(services.lens().viewport()::screen).flatMap(box -> Stream.of(box, new Rect(box.right(), box.centerY(), 0, 0)))
                    .toList();
        }
        return canvas.model().picture().arrangement().boxes().stream().filter(placed -> placed.kind() != Box.Kind.ROOT).map(Placed::bounds)
                .map(canvas.model().viewport()::screen).toList();
    }

    private String under(Point2D screen) {
        return on(() -> {
            if (canvas.getScene() == null) {
                return "the view at " + screen;
            }
            Point2D at = canvas.screenToLocal(screen);
            return canvas.model().hit(at.getX(), at.getY()).stream().findFirst().map(placed -> placed.id().toString()).orElse("nothing");
        });
    }

    private List<Node> controls(Window window) {
        Window at = Window.getWindows().stream()
                .filter(popup -> popup instanceof PopupWindow && !(popup instanceof Tooltip) && popup.isShowing())
                .reduce((_, last) -> last).filter(_ -> random.nextInt(3) > 0).orElse(window);
        List<Node> found = new ArrayList<>();
        if (at.getScene() != null) {
            collect(at.getScene().getRoot(), found);
        }
        Set<String> not = new HashSet<>();
        NOT.forEach(command -> not.add(command.text()));
        found.removeIf(node -> node instanceof Labeled labeled && not.contains(labeled.getText())
                || node.lookup(".label") instanceof Labeled label && not.contains(label.getText()));
        return found;
    }

    private static void collect(Node node, List<Node> found) {
        if (node.isVisible()) {
            boolean clickable =
                    node instanceof ButtonBase || node instanceof TextInputControl || node instanceof ComboBoxBase || node instanceof Slider
                            || node instanceof Cell<?> cell && !cell.isEmpty() || node.getStyleClass().contains("tab")
                            || node.getStyleClass().contains("menu-item");
            if (clickable && isSeen(node)) {
                found.add(node);
            }
            if (node instanceof Parent parent) {
                parent.getChildrenUnmodifiable().forEach(child -> collect(child, found));
            }
        }
    }

    private static boolean isSeen(Node node) {
        Bounds bounds = node.localToScene(node.getLayoutBounds());
        return node.getScene() != null && bounds.getWidth() > 2 && bounds.getHeight() > 2 && bounds.getCenterX() > 0
                && bounds.getCenterY() > 0
                && bounds.getCenterX() < node.getScene().getWidth() && bounds.getCenterY() < node.getScene().getHeight()
                && Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    }

    private static String name(Node node) {
        String within = Stream.iterate(node, Objects::nonNull, Node::getParent).map(Node::getId).filter(Objects::nonNull).findFirst()
                .orElse("the window");
        return node.getClass().getSimpleName() + (node instanceof Labeled labeled ? " '" + labeled.getText() + "'" : "") + " in " + within;
    }

    private Point2D middle(Node node) {
        return on(() -> {
            @Nullable
            Bounds bounds = node.localToScreen(node.getLayoutBounds());
            return bounds == null ? new Point2D(stage.getX() + 1, stage.getY() + 1) : new Point2D(bounds.getCenterX(), bounds.getCenterY());
        });
    }

    private <T> Optional<T> one(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private void on(Runnable action) {
        on(() -> {
            action.run();
            return true;
        });
    }

    private <T> T on(Callable<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Platform.runLater(() -> {
            try {
                answer.complete(question.call());
            } catch (Exception failed) {
                answer.completeExceptionally(failed);
            }
        });
        try {
            return answer.get(1, TimeUnit.MINUTES);
        } catch (TimeoutException hung) {
            hung.setStackTrace(fxThread.getStackTrace());
            throw new IllegalStateException("The window hangs " + story(), hung);
        } catch (InterruptedException | ExecutionException failed) {
            throw new IllegalStateException("The input failed " + story(), failed);
        }
    }
}
