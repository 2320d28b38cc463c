package org.quorate.app.mode.present;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.event.EventHandler;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.mode.Caption;
import org.quorate.app.mode.Modes;
import org.quorate.app.mode.Playback;
import org.quorate.app.mode.whatif.WhatIfMode;
import org.quorate.app.shell.DesignView;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.theme.Themes;
import org.quorate.export.ExportOptions;
import org.quorate.export.FittedPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.BoxId;
import org.quorate.model.ElementId;
import org.quorate.model.Scenario;

/// Shows the present view on the full screen, with one caption. The modes go on behind it, and supply the steps.
public final class Presentation {

    private static final double BAR_SHARE = 0.19;
    private static final String HELP = "Press Right, click an object or type its name to explain it. Enter fails it. Esc leaves.";
    private static final Set<Command> ALLOWED = EnumSet.of(Command.PRESENT, Command.VIEW_HARDWARE, Command.VIEW_CLUSTER,
            Command.VIEW_SERVICES, Command.VIEW_GOALS, Command.WHAT_IF_MODE, Command.FAIL_SELECTION, Command.EXPORT_PICTURE,
            Command.COPY_PICTURE, Command.FULL_SCREEN, Command.OPEN, Command.QUIT);

    private final DesignSession session;
    private final Selection selection;
    private final Tasks tasks;
    private final Actions actions;
    private final Host host;
    private final Newest drawing;
    private final PendingMark pending;
    private final PresentKeys keys;
    private final PresentedPage pageOfMode;
    private final EventHandler<KeyEvent> pressed;
    private final EventHandler<KeyEvent> typed;
    private @Nullable Screen screen;
    private Runnable restoreZoom = () -> {};
    private boolean frames = true;
    private boolean isRefreshDue;

    /// The parts of the window that a presentation uses.
    public record Host(Stage stage, Themes themes, Views views, CanvasView canvas, Modes modes, WhatIfMode whatIf,
            Supplier<List<Finding>> findings) {}

    /// The nodes of a running presentation, and what it restores.
    private record Screen(PresentLayers layers, BorderPane page, DiagramSurface diagram, CaptionBar bar, PresentButtons buttons,
            DesignView view,
            boolean wasWhatIf) {}

    public Presentation(DesignSession session, Selection selection, Tasks tasks, Actions actions, Host host) {
        this.session = session;
        this.selection = selection;
        this.tasks = tasks;
        this.actions = actions;
        this.host = host;
        drawing = new Newest(tasks);
        pending = new PendingMark(Freshness.worse(drawing.freshness(), host.whatIf().freshness()));
        keys = new PresentKeys(this, session, selection);
        pageOfMode = new PresentedPage(host.stage(), actions);
        pressed = keys::pressed;
        typed = keys::typed;
        session.listen((_, _) -> refreshSoon());
        selection.listen(this::refreshSoon);
        host.modes().listen(this::refreshSoon);
        host.modes().listen(() -> {
            if (host.modes().page().isEmpty()) {
                pageOfMode.leave();
            }
        });
        host.canvas().model().listen(this::refreshSoon);
        host.views().shownProperty().subscribe(this::refreshSoon);
        host.whatIf().doubts().subscribe(this::refreshSoon);
        host.themes().themeProperty().subscribe(this::refreshSoon);
    }

    /// @param isPossible whether the window shows a design
    /// @param samples    creates the menu items that open another design
    public void bind(PresentLayers layers, BooleanSupplier isPossible, Supplier<List<MenuItem>> samples) {
        actions.bind(Command.PRESENT, Handler.when(() -> isOn() || isPossible.getAsBoolean(), () -> {
            if (isOn()) {
                leave();
            } else if (pageOfMode.isOn()) {
                pageOfMode.leave();
            } else {
                host.modes().page().ifPresentOrElse(page -> pageOfMode.enter(layers, page), () -> enter(layers, samples.get()));
            }
        }));
    }

    public boolean isOn() {
        return screen != null;
    }

    public boolean isBusy() {
        return isRefreshDue || drawing.isBusy();
    }

    /// Whether a step shows only what it affects, if the whole design is too large. A lesson's question shows everything.
    public boolean frames() {
        return frames && host.canvas().model().probe().map(Probe::allowsFraming).orElse(true);
    }

    /// Whether the window shows a step that a slide may limit to what it affects.
    public boolean framesStep() {
        return frames() && playback().filter(Playback::hasSteps).isPresent();
    }

    /// Returns the words for a slide of what the window shows.
    public Caption slideCaption() {
        Optional<Caption> ofStep = playback().filter(Playback::hasSteps).map(Playback::slideCaption);
        return ofStep.or(() -> shown().flatMap(PresentedPicture::explanation)).orElse(Caption.NONE);
    }

    /// Shows a message in the place of the caption's detail, until something changes.
    public void say(String message) {
        if (screen != null) {
            screen.bar().show(screen.bar().caption().withDetail(message));
        }
    }

    /// Another design has been opened. It is shown whole afterwards.
    public void forgetZoom() {
        restoreZoom = host.canvas()::fitNext;
    }

    private void enter(PresentLayers layers, List<MenuItem> samples) {
        DiagramSurface diagram = new DiagramSurface(host.themes());
        PresentButtons buttons = new PresentButtons(this, actions, samples);
        CaptionBar bar = new CaptionBar(buttons.rows());
        pending.apply(diagram);
        bar.mark(pending);
        BorderPane page = new BorderPane(diagram, null, null, bar, null);
        page.setId("present");
        diagram.setMinSize(0, 0);
        diagram.setPrefSize(0, 0);
        bar.setMinSize(0, 0);
        bar.setPrefWidth(0);
        bar.prefHeightProperty().bind(layers.heightProperty().map(height -> Math.floor(height.doubleValue() * BAR_SHARE)));
        diagram.layoutBoundsProperty().subscribe(this::refreshSoon);
        diagram.setOnMouseClicked(this::clicked);
        restoreZoom = host.canvas().model().rememberView();
        screen = new Screen(layers, page, diagram, bar, buttons, host.views().shown(), host.whatIf().isOn());
        // The stage sees a key before the scene, where the modes wait for the same ones.
        host.stage().addEventFilter(KeyEvent.KEY_PRESSED, pressed);
        host.stage().addEventFilter(KeyEvent.KEY_TYPED, typed);
        host.whatIf().startAtFirstStep(true);
        actions.allow(this, command -> ALLOWED.contains(command) || command.submenu() == Command.Submenu.OVERLAY);
        layers.cover(page);
        diagram.requestFocus();
        refreshSoon();
    }

    /// Restores the window: its view, its zoom, and whether it was in what-if.
    public void leave() {
        Screen left = screen;
        if (left == null) {
            return;
        }
        screen = null;
        frames = true;
        drawing.clear();
        host.stage().removeEventFilter(KeyEvent.KEY_PRESSED, pressed);
        host.stage().removeEventFilter(KeyEvent.KEY_TYPED, typed);
        host.whatIf().startAtFirstStep(false);
        if (!left.wasWhatIf()) {
            host.whatIf().leave();
        }
        left.layers().uncover();
        actions.allow(this, _ -> true);
        host.views().show(left.view());
        left.layers().applyCss();
        left.layers().layout();
        restoreZoom.run();
        host.views().requestFocus();
    }

    Optional<Playback> playback() {
        return host.modes().playback();
    }

    void steer(Consumer<Playback> action) {
        playback().filter(Playback::hasSteps).ifPresent(action);
        refreshSoon();
    }

    /// A lesson forbids that until its task, and needs Enter and the digits itself.
    boolean canFail() {
        return actions.get(Command.WHAT_IF_MODE).enabledProperty().get();
    }

    /// Returns whether Enter has this meaning now.
    boolean failSelection() {
        if (!canFail()) {
            return false;
        }
        if (selection.isEmpty()) {
            host.whatIf().restorable().ifPresentOrElse(failed -> selection.set(failed.id()), () -> say(HELP));
        }
        if (!selection.isEmpty()) {
            actions.run(Command.FAIL_SELECTION);
        }
        return true;
    }

    List<Scenario> scenarios() {
        return session.design().scenarios();
    }

    void play(Scenario scenario) {
        host.whatIf().play(scenario);
    }

    List<ElementId> stops() {
        return shown().filter(_ -> canFail()).map(PresentedPicture::stops).orElse(List.of());
    }

    void toggleFraming() {
        frames = !frames;
        refreshSoon();
    }

    void focusDiagram() {
        if (screen != null) {
            screen.diagram().requestFocus();
        }
    }

    private Optional<PresentedPicture> shown() {
        return screen == null ? Optional.empty() : screen.diagram().shown();
    }

    private void clicked(MouseEvent event) {
        focusDiagram();
        Optional<BoxId> box = shown().flatMap(picture -> picture.fitted().at(event.getX(), event.getY())).map(FittedPicture.Target::id);
        Optional<Probe> probe = host.canvas().model().probe();
        if (probe.isEmpty()) {
            selection.set(box.flatMap(BoxId::element).stream().toList());
        } else if (box.isPresent() && event.getButton() == MouseButton.SECONDARY) {
            probe.get().menu(box.get(), event.getScreenX(), event.getScreenY());
        } else {
            box.ifPresent(id -> probe.get().click(id, event.isShiftDown()));
        }
    }

    /// One action changes several parts of the window.
    private void refreshSoon() {
        if (isOn() && !isRefreshDue) {
            isRefreshDue = true;
            tasks.foreground().execute(this::refresh);
        }
    }

    private void refresh() {
        isRefreshDue = false;
        Screen now = screen;
        if (now == null || now.diagram().getWidth() <= 0) {
            return;
        }
        now.buttons().refresh(playback());
        now.page().setRight(playback().flatMap(Playback::aside).orElse(null));
        ExportOptions.Look look = ExportOptions.Look.PRINT.withOverlay(host.canvas().model().overlay(), host.findings().get())
                .withView(host.views().shown().picture());
        PresentedPicture.Request request = new PresentedPicture.Request(session.design(), session.facts(),
                ExportOptions.DEFAULT.withLook(look), now.diagram().area(frames()), List.copyOf(selection.ids()));
        Optional<Caption> ofMode = playback().map(Playback::caption);
        drawing.run(() -> PresentedPicture.of(request), picture -> {
            now.diagram().show(Optional.of(picture));
            now.bar().show(caption(ofMode, picture));
        });
    }

    private Caption caption(Optional<Caption> ofMode, PresentedPicture picture) {
        Caption caption = ofMode.or(picture::explanation).orElseGet(() -> new Caption(session.design().title(), HELP));
        List<String> details = new ArrayList<>(List.of(caption.detail(), picture.fitted().omitted()));
        if (host.whatIf().isOn() && !selection.isEmpty()) {
            details.addFirst("Press Enter to fail or restore " + selection.elements().getLast().name() + ".");
        } else {
            host.whatIf().restorable().ifPresent(failed -> details.add("Enter restores " + failed.name() + "."));
        }
        if (!picture.fitted().isReadable()) {
            details.add("This view is too large for the screen. Type a name to frame that object.");
        }
        details.removeIf(String::isEmpty);
        return caption.withDetail(String.join(" ", details));
    }
}
