package org.quorate.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javafx.application.Platform;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.quorate.app.legibility.CutText;
import org.quorate.app.legibility.Fault;
import org.quorate.app.mode.Mode;
import org.quorate.app.shell.Panel;
import org.testfx.util.WaitForAsyncUtils;

/// Moves through the screens of one design, and collects their faults.
final class ScreenWalk {

    private static final int SECONDS = 180;
    private static final Optional<Path> PICTURES = Optional.ofNullable(System.getProperty("legibility.pictures")).map(Path::of);

    enum Size {
        LAPTOP(1280, 720), DESKTOP(1920, 1080);

        private final int width;
        private final int height;

        Size(int width, int height) {
            this.width = width;
            this.height = height;
        }
    }

    interface Steps {
        void take() throws TimeoutException;
    }

    private final TestWindow window;
    private final String design;
    /// The first fault of each kind at each place.
    private final Map<String, String> faults = new LinkedHashMap<>();
    private final Set<Class<?>> seen = new HashSet<>();
    private Size size = Size.LAPTOP;

    ScreenWalk(TestWindow window, String design) {
        this.window = window;
        this.design = design;
        resize(size);
    }

    List<String> faults() {
        return List.copyOf(faults.values());
    }

    /// The classes of the panels, views and modes that were inspected.
    Set<Class<?>> seen() {
        return seen;
    }

    void resize(Size next) {
        size = next;
        Frames.after(() -> {
            window.stage().setMaximized(false);
            window.stage().setWidth(next.width);
            window.stage().setHeight(next.height);
        });
    }

    /// Begins with the present size, which saves one change of size.
    void atBothSizes(Steps steps) throws TimeoutException {
        steps.take();
        resize(size == Size.LAPTOP ? Size.DESKTOP : Size.LAPTOP);
        steps.take();
    }

    void settle() throws TimeoutException {
        window.settle(SECONDS);
    }

    void inspect(String screen) throws TimeoutException {
        settle();
        String name = design + "-" + screen + "-" + size.width;
        for (Fault fault : CutText.inFrontOf(window.stage())) {
            faults.putIfAbsent(fault.kind() + fault.path(), name + ": " + fault);
        }
        read(this::noteSeen);
        PICTURES.filter(_ -> size == Size.LAPTOP || !Boolean.getBoolean("legibility.small")).ifPresent(folder -> Frames.after(() -> picture(
                folder.resolve(name + ".png"))));
    }

    private boolean noteSeen() {
        WindowParts parts = window.parts();
        parts.modes().all().all().stream().filter(Mode::isOn).forEach(mode -> seen.add(mode.getClass()));
        tabs().stream().filter(ToggleButton::isSelected).forEach(tab -> seen.add(tab.getUserData().getClass()));
        return seen.add(parts.area().views().shown().getClass());
    }

    private void picture(Path file) {
        try {
            Files.createDirectories(file.getParent());
            Snapshot.write(CutText.frontmost(window.stage()).getScene(), file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Inspects the panel of each tab that the window offers now.
    void inspectTabs(String screen) throws TimeoutException {
        List<ToggleButton> tabs = read(this::tabs);
        List<ToggleButton> selected = tabs.stream().filter(ToggleButton::isSelected).toList();
        for (ToggleButton tab : tabs) {
            Frames.after(tab::fire);
            inspect(screen + "-" + tab.getId());
        }
        Frames.after(() -> selected.forEach(ToggleButton::fire));
    }

    private List<ToggleButton> tabs() {
        return buttons(".dock-tab").stream().filter(tab -> tab.getUserData() instanceof Panel).map(ToggleButton.class::cast).toList();
    }

    /// Presses each button that matches a selector, and inspects the result.
    void inspectEach(String screen, String selector) throws TimeoutException {
        for (ButtonBase button : read(() -> buttons(selector))) {
            Frames.after(button::fire);
            inspect(screen + "-" + button.getId());
        }
    }

    /// Presses the first button that matches a selector, and returns whether there is one.
    boolean press(String selector) {
        List<ButtonBase> buttons = read(() -> buttons(selector));
        buttons.stream().limit(1).forEach(button -> Frames.after(button::fire));
        return !buttons.isEmpty();
    }

    /// Those that the user can press, in a fixed order. On the JavaFX thread.
    List<ButtonBase> buttons(String selector) {
        List<ButtonBase> buttons = new ArrayList<>();
        for (Node node : window.stage().getScene().getRoot().lookupAll(selector)) {
            if (node instanceof ButtonBase button && !button.isDisabled() && isShown(button)) {
                buttons.add(button);
            }
        }
        buttons.sort((one, other) -> Double.compare(position(one), position(other)));
        return buttons;
    }

    private static double position(Node node) {
        return node.localToScene(0, 0).getY() * Size.DESKTOP.width + node.localToScene(0, 0).getX();
    }

    private static boolean isShown(Node node) {
        return node == null || (node.isVisible() && isShown(node.getParent()));
    }

    /// Inspects the dialog, sheet or popup that an action opens, and cancels it.
    ///
    /// @return false if the action opened none
    boolean inspectDialog(String screen, Runnable open) throws TimeoutException {
        // A dialog blocks its caller.
        Platform.runLater(open);
        Frames.pass();
        settle();
        awaitPreview();
        Window front = read(() -> CutText.frontmost(window.stage()));
        Scene scene = window.stage().getScene();
        if (front != window.stage()) {
            inspect(screen);
            Frames.after(front::hide);
        } else if (read(() -> CutText.sheet(scene).isPresent())) {
            atBothSizes(() -> inspect(screen));
            pressEscape();
            resize(Size.LAPTOP);
        } else {
            return false;
        }
        Frames.until(() -> CutText.frontmost(window.stage()) == window.stage() && CutText.sheet(scene).isEmpty());
        return true;
    }

    void pressEscape() {
        Frames.after(() -> Event.fireEvent(window.stage().getScene().getFocusOwner(),
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ESCAPE, false, false, false, false)));
    }

    /// The window does not count the previews and forecasts of dialogs as work.
    private void awaitPreview() {
        try {
            window.awaitBackground();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
        Frames.pass();
    }

    static <T> T read(Callable<T> value) {
        return WaitForAsyncUtils.waitForAsyncFx(TimeUnit.SECONDS.toMillis(SECONDS), value);
    }
}
