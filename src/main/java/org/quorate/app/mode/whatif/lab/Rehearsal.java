package org.quorate.app.mode.whatif.lab;

import java.util.List;
import java.util.Optional;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.mode.whatif.events.EventMenu;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.lab.LabPlan;
import org.quorate.layout.Arrangement;
import org.quorate.layout.BoxId;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Shows one lab in the window in place of the prediction, and turns clicks into its events.
public final class Rehearsal implements Probe, LabRun.Listener {

    /// The parts of what-if that a lab uses.
    ///
    /// @param changed redraws the views and the status bar
    /// @param stop    ends the lab and returns to the prediction
    /// @param leave   exits what-if
    public record Host(WindowFrame frame, Dialogs dialogs, Tasks tasks, EventMenu events, EventWords words, Runnable changed, Runnable stop,
            Runnable leave) {}

    private final Host host;
    private final LabPlan plan;
    private final LabRun run;
    private final EventMenu menu;
    private final LabBar bar;
    private final LabTimeline timeline = new LabTimeline();
    private Subscription closing = Subscription.EMPTY;
    private Optional<Snapshot> step = Optional.empty();
    private @Nullable Arrangement read;
    private Standings standings = Standings.NONE;

    public Rehearsal(Host host, LabOffer offer, LabSource.Starter starter) {
        this.host = host;
        plan = offer.plan();
        run = new LabRun(plan, starter, host.tasks().foreground(), this);
        menu = host.events().redirected(this::condition, this::add);
        bar = new LabBar(menu.button(), host.stop(), host.leave());
        offer.steps().forEach(run::add);
    }

    public void start() {
        host.frame().lend(bar, timeline, List.of());
        closing = host.frame().getScene().getWindow().showingProperty().subscribe((_, _) -> stop());
        run.start();
    }

    /// Returns at once; the lab's processes end in the background.
    public void stop() {
        closing.unsubscribe();
        run.stop();
    }

    @Override
    public void booting(String progress) {
        bar.booting(progress);
        timeline.booting(progress);
    }

    @Override
    public void changed(LabRun.Reading reading) {
        step = Optional.of(reading.snapshot());
        read = null;
        bar.show(reading.predicted().events().stream().map(host.words()::phrase).toList(), reading.state().isStable());
        timeline.show(reading);
        host.changed().run();
    }

    @Override
    public void elapsed(long millis) {
        timeline.elapsed(millis);
    }

    @Override
    public void refused(String reason) {
        host.dialogs().tell("The lab could not complete the event.", reason);
    }

    @Override
    public void failed(String reason) {
        host.stop().run();
        host.dialogs().tell("The lab has stopped.", reason);
    }

    /// Returns the observed state; empty while the lab boots.
    @Override
    public Optional<Snapshot> step() {
        return step;
    }

    @Override
    public Prospect prospect(Picture picture) {
        if (picture.arrangement() != read) {
            read = picture.arrangement();
            standings = step.filter(_ -> picture.design().topology() == plan.design().topology())
                    .map(now -> StandingsReading.at(picture.arrangement(), now)).orElse(Standings.NONE);
        }
        return new Prospect(standings, Optional.empty());
    }

    /// Returns the state to which an event can be added; empty while the cluster is not stable, because predictions assume that it is.
    private Optional<ClusterCondition> condition() {
        return step.filter(now -> now.isSettled() && !run.hasWaitingEvents()).map(now -> now.outcome().after());
    }

    private void add(Event event) {
        plan.unsupported(event).ifPresentOrElse(this::refused, () -> run.add(List.of(event)));
    }

    @Override
    public void click(BoxId box, boolean together) {
        condition().flatMap(_ -> menu.clicked(box)).ifPresent(this::add);
    }

    @Override
    public void click(Part cable, boolean together) {
        condition().flatMap(_ -> menu.clicked(cable)).ifPresent(this::add);
    }

    @Override
    public void hover(Optional<BoxId> box, double x, double y) {
        // A preview would mix a prediction into the observed state.
    }

    @Override
    public void menu(BoxId box, double screenX, double screenY) {
        if (condition().isPresent()) {
            menu.show(box, host.frame(), screenX, screenY);
        }
    }
}
