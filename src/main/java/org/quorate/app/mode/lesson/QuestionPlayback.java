package org.quorate.app.mode.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.mode.whatif.timeline.TimelineBar;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Arrangement;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.lesson.Fact;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Plays a question's scenario on the canvas. The failure is shown at once; its consequences are hidden until the lesson reveals them.
/// The design is read-only during playback, and a click names the clicked object.
final class QuestionPlayback implements Probe {

    private final DesignSession session;
    private final CanvasView canvas;
    private final Playthrough playthrough;
    private final TimelineBar timeline;
    private final BiConsumer<ElementId, List<String>> clicked;
    /// shows the wanted moment, as soon as all are known
    private Optional<Runnable> wanted = Optional.empty();

    /// @param clicked is told of an element with its names, and those of what it stands in
    QuestionPlayback(DesignSession session, CanvasView canvas, Tasks tasks, BiConsumer<ElementId, List<String>> clicked) {
        this.session = session;
        this.canvas = canvas;
        this.clicked = clicked;
        playthrough = new Playthrough(session, tasks);
        timeline = new TimelineBar(playthrough, List::of);
        playthrough.listen(this::draw);
    }

    TimelineBar timeline() {
        return timeline;
    }

    boolean isBusy() {
        return playthrough.isBusy();
    }

    /// Nothing has failed yet.
    void rest() {
        wanted = Optional.empty();
        timeline.stop();
        playthrough.forget();
    }

    /// Plays what a scenario begins with, and covers what follows.
    ///
    /// @param from the kind of step with which the cover begins
    void begin(Scenario scenario, TimelineStep.Kind from) {
        rest();
        cover(Optional.of(from), "Hidden until you answer");
        wanted = Optional.of(() -> playthrough.look(playthrough.moments().size() - 1));
        play(scenario);
    }

    /// Plays a whole scenario, step by step.
    void replay(Scenario scenario) {
        rest();
        cover(Optional.empty(), "");
        wanted = Optional.of(timeline::replay);
        play(scenario);
    }

    private void play(Scenario scenario) {
        try {
            playthrough.play(playthrough.engine().words().instants(scenario.steps()));
        } catch (UnclearEventException impossible) {
            throw new IllegalStateException("it was played on this design before", impossible);
        }
    }

    /// Shows what follows, at the moment that a fact is about.
    ///
    /// @param from what stays covered, for it would answer a later question
    void uncover(Fact fact, Optional<TimelineStep.Kind> from) {
        wanted = Optional.empty();
        cover(from, "Hidden until you answer a later question");
        wanted = Optional.of(() -> playthrough.look(moment(fact)));
        draw();
    }

    private void cover(Optional<TimelineStep.Kind> from, String why) {
        playthrough.cover(from);
        timeline.cover(from.map(_ -> new Cover(why)));
    }

    private int moment(Fact fact) {
        List<TimelineStep.Kind> kinds = playthrough.moments().stream().map(moment -> moment.step().kind()).toList();
        int at = kinds.lastIndexOf(switch (fact.kind()) {
            case QUORATE, VOTES, NEEDED, GOES_ON -> TimelineStep.Kind.QUORUM;
            case NOTICED -> TimelineStep.Kind.DETECTION;
            case FENCED, UNFENCEABLE -> TimelineStep.Kind.FENCING;
            case RUNS, ORDER, SETTLED -> TimelineStep.Kind.SERVICES;
        });
        return at < 0 ? kinds.size() - 1 : at;
    }

    /// Takes over the canvas, or shows on it that things stand otherwise.
    void draw() {
        if (wanted.isPresent() && !playthrough.isBusy()) {
            Runnable show = wanted.get();
            wanted = Optional.empty();
            show.run();
        }
        canvas.probe(Optional.of(this));
    }

    void leave() {
        rest();
        canvas.probe(Optional.empty());
    }

    /// A service shows its constraints. The links of all else would tell whether fencing succeeds.
    @Override
    public boolean showsLinks(ElementId element) {
        return session.design().topology().find(element, Primitive.class)
                .filter(resource -> !session.facts().isFenceDevice(resource) && resource.machine().isEmpty()).isPresent();
    }

    /// The frame would give away what the failure affects.
    @Override
    public boolean allowsFraming() {
        return false;
    }

    @Override
    public Optional<Snapshot> step() {
        return playthrough.snapshot();
    }

    @Override
    public Prospect prospect(Picture picture) {
        Standings now = playthrough.snapshot().filter(_ -> picture.design().topology() == session.design().topology())
                .map(snapshot -> StandingsReading.at(picture.arrangement(), snapshot)).orElse(Standings.NONE);
        return new Prospect(now, Optional.empty());
    }

    @Override
    public void click(BoxId box, boolean together) {
        Arrangement arrangement = canvas.model().picture().arrangement();
        List<String> names = new ArrayList<>();
        ElementId element = box.element().orElseThrow();
        Optional<Placed> at = arrangement.visible(box).or(() -> arrangement.show(element));
        while (at.isPresent()) {
            at.get().id().element().ifPresent(id -> {
                session.facts().nodes().on(id).map(Node::name).ifPresent(names::add);
                session.design().topology().find(id).map(Element::name).ifPresent(names::add);
            });
            BoxId parent = at.get().parent();
            at = parent.equals(at.get().id()) ? Optional.empty() : arrangement.find(parent);
        }
        clicked.accept(element, names);
    }

    @Override
    public void hover(Optional<BoxId> box, double x, double y) {
        // what a click would do is said by the question
    }

    @Override
    public void menu(BoxId box, double screenX, double screenY) {
        // there is nothing to do but answer
    }
}
