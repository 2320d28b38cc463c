package org.quorate.app.view.canvas;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javafx.animation.AnimationTimer;
import javafx.animation.PauseTransition;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.util.Duration;
import org.quorate.app.WindowBenchmark;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.cluster.ClusterView;
import org.quorate.app.view.services.ServicesView;
import org.quorate.drawing.RackRows;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.layout.BoxId;
import org.quorate.layout.cluster.ClusterDesigns;
import org.quorate.layout.services.ServiceDesigns;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.template.Templates;

/// Measures how long frames take in the real window, as large as the screen, without a GPU. Not a test: times depend on the machine.
///
/// `CheckBenchmark` has the command.
///
/// With `fullspeed` JavaFX draws frame after frame without waiting for the screen, so the time from frame to frame is the work
/// of one: layout, painting and rendering. It writes the middle and the 95th percentile for each scenario, and the processor
/// time that JavaFX's two threads took for a frame, which says more on a machine that is busy. `reference` instead of a number of
/// elements takes the reference deployment, of which an edit is on the canvas in the next frame. A second argument chooses
/// scenarios by their name. `services` measures the Services view of 500 resources and 1,000 constraints, `cluster` the Cluster view of
/// 32 members and 1,000 remote nodes. `racks` takes 1,000 cabled hosts in 50 racks with uplinks.
public final class CanvasBenchmark extends WindowBenchmark {

    private static final int WARM_UP = 60;
    private static final int FRAMES = 240;
    private static final Logger LOG = Logger.getLogger(CanvasBenchmark.class.getName());

    /// JavaFX starts from a class that is no application itself when it is on the class path.
    public static final class Start {

        private Start() {
        }

        public static void main(String[] args) {
            Application.launch(CanvasBenchmark.class, args);
        }
    }

    /// @param step what is changed before each frame
    private record Scenario(String name, Runnable before, java.util.function.IntConsumer step) {
    }

    private CanvasModel model;

    @Override
    public void start(Stage stage) throws IOException {
        String size = getParameters().getRaw().isEmpty() ? "5000" : getParameters().getRaw().getFirst();
        Design design = switch (size) {
            case "services" -> ServiceDesigns.large();
            case "cluster" -> ClusterDesigns.of(32, 1000).design();
            case "reference" -> Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
            case "racks" -> RackRows.WITH_CORES.design(50);
            default -> design(Integer.parseInt(size));
        };
        Actions actions = actions(open(stage, design));
        Rectangle2D screen = Screen.getPrimary().getVisualBounds();
        stage.setMaximized(false);
        stage.setX(0);
        stage.setY(0);
        stage.setWidth(screen.getWidth());
        stage.setHeight(screen.getHeight());
        String wanted = getParameters().getRaw().size() < 2 ? "" : getParameters().getRaw().get(1);
        atRest(() -> {
            if (size.equals("services")) {
                services(stage, actions);
                return;
            }
            if (size.equals("cluster")) {
                cluster(stage, actions);
                return;
            }
            CanvasView view = (CanvasView) stage.getScene().lookup("#canvas");
            model = view.model();
            LOG.info(() -> String.format(Locale.ROOT, "%d elements on a canvas of %.0f x %.0f", model.picture().design().topology().elements().size(),
                    view.getWidth(), view.getHeight()));
            run(scenarios().stream().filter(scenario -> scenario.name().contains(wanted)).iterator());
        }, stage);
    }

    /// Switches to Services for the first time, waits for the layout of all lanes, and then pans over them.
    private void services(Stage stage, Actions actions) {
        long start = System.nanoTime();
        actions.run(Command.VIEW_SERVICES);
        ServicesView view = (ServicesView) stage.getScene().lookup("#services");
        when(() -> view.model().diagram().isPresent(), "lanes appear, collapsed", start, () -> when(() -> !view.isBusy(), "all lanes are laid out", start, () -> {
            long expanding = System.nanoTime();
            actions.run(Command.EXPAND_LANES);
            when(() -> !view.isBusy(), "all lanes are expanded", expanding, () -> run(List.of(pan("pan at 100 %", view.lens(), 1),
                    pan("pan at the zoom of Fit", view.lens(), 10 / ServicesDiagram.SMALLEST_TEXT), pan("pan at 40 %", view.lens(), 0.4)).iterator()));
        }));
    }

    /// Switches to Cluster for the first time, takes all nodes out of their folds, and then pans over them.
    private void cluster(Stage stage, Actions actions) {
        long start = System.nanoTime();
        actions.run(Command.VIEW_CLUSTER);
        ClusterView view = (ClusterView) stage.getScene().lookup("#cluster-view");
        when(() -> view.model().diagram().isPresent(), "the diagram appears", start, () -> atRest(() -> {
            long expanding = System.nanoTime();
            view.seek(view.model().diagram().orElseThrow().boxes().flatMap(box -> box.ids().stream()).toList());
            when(() -> !view.model().isBusy(), "all nodes are unfolded", expanding, () -> run(Stream.of(1, 10 / LaidOut.SMALLEST_TEXT)
                    .map(zoom -> circle(view.lens(), zoom.doubleValue())).iterator()));
        }, stage));
    }

    /// Travels in circles, and so never rests at the end of the diagram.
    private static Scenario circle(Lens lens, double zoom) {
        return new Scenario("pan at " + Math.round(zoom * 100) + " %", () -> lens.look(lens.viewport().zoomedTo(zoom, 0, 0)),
                frame -> lens.look(lens.viewport().panned(-30 * Math.sin(frame / 20.0), -20 * Math.cos(frame / 20.0))));
    }

    /// Logs the time until the frame after a condition has become true.
    private static void when(BooleanSupplier condition, String what, long start, Runnable then) {
        new AnimationTimer() {
            private boolean reached;

            @Override
            public void handle(long now) {
                if (reached) {
                    stop();
                    LOG.info(() -> String.format(Locale.ROOT, "%-26s after %d ms", what, (System.nanoTime() - start) / 1_000_000));
                    then.run();
                }
                reached = condition.getAsBoolean();
            }
        }.start();
    }

    /// Travels down the lanes, and from side to side.
    private static Scenario pan(String name, Lens lens, double zoom) {
        return new Scenario(name, () -> {
            lens.fit();
            lens.look(lens.viewport().zoomedTo(zoom, 0, 0));
        }, frame -> lens.look(lens.viewport().panned(-30 * Math.sin(frame / 20.0), -20 * zoom)));
    }

    /// When the design is shown, and checking it has left the processor to the frames.
    private void atRest(Runnable then, Stage stage) {
        long before = processorTime("quorate");
        PauseTransition second = new PauseTransition(Duration.seconds(1));
        second.setOnFinished(_ -> {
            long others = processorTime("quorate") - before;
            if (stage.getTitle().startsWith("Opening") || others > 50_000_000) {
                atRest(then, stage);
            } else {
                then.run();
            }
        });
        second.play();
    }

    private List<Scenario> scenarios() {
        return List.of(pan("pan at 100 %", 1), pan("pan at 40 %", 0.4), new Scenario("pan, everything in view", model::fit, this::shake),
                new Scenario("zoom", () -> model.look(model.viewport().zoomedTo(1)),
                        frame -> model.look(model.viewport().zoomedTo(0.55 + 0.45 * Math.cos(frame / 20.0)))),
                new Scenario("drag at 100 %", () -> model.look(model.viewport().zoomedTo(1)), this::drag),
                new Scenario("edit, everything in view", model::fit, this::edit));
    }

    private Scenario pan(String name, double zoom) {
        return new Scenario(name, () -> {
            model.fit();
            model.look(model.viewport().zoomedTo(zoom));
        }, this::shake);
    }

    private void shake(int frame) {
        model.look(model.viewport().panned(7 * Math.sin(frame / 9.0) * 3, 5 * Math.cos(frame / 7.0) * 3));
    }

    private void drag(int frame) {
        BoxId host = model.picture().seen(model.view()).in(model.viewport().visible()).stream()
                .filter(placed -> placed.kind() == org.quorate.layout.Box.Kind.HOST)
                .findFirst().orElseThrow().id();
        model.give(Feedback.dragging(Set.of(host), frame, frame / 2.0, List.of(), List.of(), Optional.empty()));
    }

    /// Changes the watchdog of a host, from which facts and places follow anew.
    private void edit(int frame) {
        Host host = model.session().design().topology().all(Host.class).findFirst().orElseThrow();
        model.session().commit(Edit.put("Edit", host.withWatchdog(Optional.of("/dev/watchdog" + Math.abs(frame % 2)))));
    }

    private void run(Iterator<Scenario> rest) {
        if (!rest.hasNext()) {
            Platform.exit();
            return;
        }
        Scenario scenario = rest.next();
        scenario.before().run();
        long[] times = new long[FRAMES];
        long[] processor = new long[2];
        new AnimationTimer() {
            private int frame = -WARM_UP;
            private long last;

            @Override
            public void handle(long now) {
                long time = System.nanoTime();
                if (frame == 0) {
                    processor[0] = -processorTime("JavaFX");
                    processor[1] = -processorTime("Quantum");
                }
                if (frame > 0 && frame <= FRAMES) {
                    times[frame - 1] = time - last;
                }
                last = time;
                scenario.step().accept(frame++);
                if (frame > FRAMES) {
                    stop();
                    report(scenario.name(), times, processor[0] + processorTime("JavaFX"), processor[1] + processorTime("Quantum"));
                    run(rest);
                }
            }
        }.start();
    }

    private static void report(String name, long[] times, long painting, long rendering) {
        Arrays.sort(times);
        LOG.info(() -> String.format(Locale.ROOT, "%-26s middle %5.1f ms, 95th percentile %5.1f ms; processor: painting %5.1f ms, rendering %5.1f ms", name,
                times[FRAMES / 2] / 1e6, times[FRAMES * 95 / 100] / 1e6, painting / 1e6 / FRAMES, rendering / 1e6 / FRAMES));
    }

    /// A hall of racks with ten hosts each and ten virtual machines on each host.
    private static Design design(int count) {
        List<Element> elements = new ArrayList<>();
        Site site = new Site(ElementId.of("hall"), "hall", Optional.empty());
        elements.add(site);
        Optional<ElementId> rack = Optional.empty();
        Optional<ElementId> host = Optional.empty();
        while (elements.size() < count) {
            int number = elements.size();
            if ((number - 1) % 111 == 0) {
                rack = Optional.of(ElementId.of("rack" + number));
                elements.add(new Rack(rack.get(), "rack" + number, Optional.of(site.id())));
            } else if ((number - 2) % 111 % 11 == 0) {
                host = Optional.of(ElementId.of("host" + number));
                elements.add(Host.named(host.get(), "host" + number).withPlace(rack));
            } else {
                elements.add(VirtualMachine.named(ElementId.of("vm" + number), "vm" + number).withHost(host));
            }
        }
        return Design.EMPTY.withTopology(Design.EMPTY.topology().withElements(Elements.of(elements)));
    }
}
