package org.quorate.app.mode.whatif;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.quorate.analysis.effective.Observed;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.mode.Mode;
import org.quorate.app.mode.Playback;
import org.quorate.app.mode.whatif.combinations.CombinationsPane;
import org.quorate.app.mode.whatif.consequences.ConsequencesPanel;
import org.quorate.app.mode.whatif.consequences.ScenarioAdvice;
import org.quorate.app.mode.whatif.consequences.SecondOpinion;
import org.quorate.app.mode.whatif.events.EventMenu;
import org.quorate.app.mode.whatif.lab.LabOffer;
import org.quorate.app.mode.whatif.lab.LabSource;
import org.quorate.app.mode.whatif.lab.Rehearsal;
import org.quorate.app.mode.whatif.play.DoubtNote;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.mode.whatif.scenarios.ScenarioEdits;
import org.quorate.app.mode.whatif.scenarios.ScenariosPanel;
import org.quorate.app.mode.whatif.timeline.TimelineBar;
import org.quorate.app.panel.monitor.Prediction;
import org.quorate.app.panel.monitor.StatusPanel;
import org.quorate.app.panel.status.StatusItems;
import org.quorate.app.shell.Panel;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.designfile.FailureText;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.finding.Finding;
import org.quorate.lab.LabPlan;
import org.quorate.layout.BoxId;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Scenario;
import org.quorate.rules.Checker;
import org.quorate.rules.Doubts;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.playback.MomentStatus;

/// The window in what-if: puts its parts together, enters and leaves, and says what is allowed meanwhile.
public final class WhatIfMode implements Mode {

    private final DesignSession session;
    private final Selection selection;
    private final Actions actions;
    private final CanvasView canvas;
    private final Views views;
    private final WindowFrame frame;
    private final Playthrough playthrough;
    private final WhatIfBar bar;
    private final TimelineBar timeline;
    private final CanvasProbe probe;
    private final SecondOpinion opinion;
    private final ScenarioAdvice advisor;
    private final ConsequencesPanel consequences;
    private final CombinationsPane combinations;
    private final ScenariosPanel scenarios;
    private final ScenarioEdits saving;
    private final WhatIfKeys keys;
    private final StatusPanel status;
    private final WhyPanel why;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final EventMenu events;
    private final ObjectProperty<List<Finding>> doubts = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<List<Finding>> doubtsOfOutcomes = new SimpleObjectProperty<>(List.of());
    private final BooleanProperty seeks = new SimpleBooleanProperty();
    private final Derived<Meaning, List<Finding>> sought;
    private Map<String, String> ownAgents = Map.of();
    private Optional<Observed> start = Optional.empty();
    private Consumer<Panel> open = _ -> { };
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private Optional<Rehearsal> lab = Optional.empty();
    private boolean on;
    /// the design and its revision when the mode began
    private Design entered = Design.EMPTY;
    private long enteredAt;

    /// @param doubting finds what puts the predictions in doubt, in the background
    public WhatIfMode(DesignSession session, Selection selection, Tasks tasks, Actions actions, CanvasView canvas, Views views, WindowFrame frame, Dialogs dialogs,
                      Function<Meaning, List<Finding>> doubting, Function<Design, Checker> checkers) {
        sought = new Derived<>(session, _ -> session.meaning(), doubting, tasks.background(), tasks.foreground(), Duration.ofMillis(10), seeks);
        sought.listen(() -> doubts.set(sought.current().orElse(List.of())));
        this.session = session;
        this.selection = selection;
        this.actions = actions;
        this.canvas = canvas;
        this.views = views;
        this.frame = frame;
        this.tasks = tasks;
        this.dialogs = dialogs;
        playthrough = new Playthrough(session, tasks, checkers);
        timeline = new TimelineBar(playthrough, doubtsOfOutcomes::get);
        TimelineFolding folding = new TimelineFolding(timeline, views, canvas);
        session.listen((_, _) -> folding.request());
        events = new EventMenu(session, playthrough, dialogs);
        probe = new CanvasProbe(session, playthrough, canvas, views, tasks, events);
        combinations = new CombinationsPane(playthrough, tasks, dialogs, new DoubtNote(doubts));
        saving = new ScenarioEdits(session, playthrough, dialogs);
        scenarios = new ScenariosPanel(session, tasks, playthrough, saving, dialogs, combinations.content());
        opinion = new SecondOpinion(tasks, playthrough);
        advisor = new ScenarioAdvice(session, tasks, playthrough, checkers);
        consequences = new ConsequencesPanel(playthrough, opinion, advisor, this::inspect, saving::ask, session::commit,
                new DoubtNote(doubtsOfOutcomes));
        doubts.subscribe(this::narrowDoubts);
        playthrough.listen(this::narrowDoubts);
        status = new StatusPanel(session, selection, tasks, () -> prediction(session), playthrough.freshness(), elements -> {
            selection.set(elements);
            views.reveal(elements);
        });
        why = new WhyPanel(session, selection, playthrough, tasks, this::inspect);
        bar = new WhatIfBar(playthrough, this::leave, events.button());
        keys = new WhatIfKeys(frame, timeline, this::leave);
        playthrough.listen(this::show);
        session.listen(this::changed);
        playthrough.pending().apply(timeline);
        views.followOverlay(playthrough.freshness());
    }

    /// A failure in the status is no prediction, and stands first.
    private void narrowDoubts() {
        boolean showsFailure = playthrough.found().filter(FoundState::hasFailure).isPresent();
        doubtsOfOutcomes.set(doubts.get().isEmpty() || showsFailure ? List.of()
                : Doubts.about(playthrough.outcomes(), doubts.get(), RuleCatalogue.standard(), playthrough.facts()));
    }

    public ObservableValue<List<Finding>> doubts() {
        return doubtsOfOutcomes;
    }

    /// Returns the object that was failed last and is still failed. A lab has its own state.
    public Optional<Element> restorable() {
        return on && lab.isEmpty() ? playthrough.stillFailed(playthrough.instants().size()).reversed().stream().findFirst()
                : Optional.empty();
    }

    /// Looks for doubts anew although the design is the same.
    public void refreshDoubts() {
        sought.refresh();
    }

    public void bind() {
        actions.bind(Command.WHAT_IF_MODE, Handler.toggle(() -> on, () -> set(!on)));
        actions.bind(Command.WHAT_IF_NOW, new Handler(() -> session.useStatus(!session.usesStatus()),
                () -> session.status().isPresent(), Optional::empty, Optional.of(playthrough::isFromNow)));
        actions.bind(Command.FAIL_SELECTION, Handler.when(() -> !selection.isEmpty(), () -> {
            set(true);
            selection.primary().ifPresent(id -> lab.map(Probe.class::cast).orElse(probe).click(BoxId.of(id), false));
            selection.clear();
        }));
        actions.bind(Command.WHAT_IF_PLAY, Handler.when(() -> on, timeline::playOrPause));
        actions.bind(Command.WHAT_IF_STEP, Handler.when(() -> on, () -> timeline.step(1)));
        actions.bind(Command.WHAT_IF_BACK, Handler.when(() -> on, () -> timeline.step(-1)));
        actions.bind(Command.WHAT_IF_REPLAY, Handler.when(() -> on, timeline::replay));
        actions.bind(Command.WHAT_IF_END, Handler.when(() -> on, timeline::end));
        actions.bind(Command.SAVE_SCENARIO, Handler.when(() -> on && saving.isPossible(), saving::ask));
        actions.bind(Command.COMPARE_CRM_SIMULATE, Handler.when(() -> on && !playthrough.outcomes().isEmpty(), opinion::ask));
        actions.bind(Command.RUN_LAB, this::offerLab);
        actions.bind(Command.SCENARIOS, () -> open(scenarios));
        actions.bind(Command.ROLLING_UPDATE, () -> {
            set(true);
            playthrough.roll();
        });
        actions.bind(Command.SWEEP_PAIRS, () -> {
            open(scenarios);
            combinations.simulate(2);
        });
        // A lesson that hides the weak points disables this command.
        combinations.content().disableProperty().bind(actions.get(Command.SWEEP_PAIRS).enabledProperty().not());
    }

    private void offerLab() {
        set(true);
        LabPlan plan = new LabPlan(session.design(), session.facts());
        List<List<Event>> simulated = playthrough.instants();
        tasks.run("Checking the lab's requirements", _ -> LabOffer.of(plan, plan.unavailable(), simulated),
                offer -> startLab(offer, LabSource::real), failure -> dialogs.tell("The lab is unavailable.", FailureText.of(failure)));
    }

    /// Asks the user, then shows a lab in place of the prediction.
    public void startLab(LabOffer offer, LabSource.Starter starter) {
        BooleanSupplier isCurrent = () -> on && lab.isEmpty() && offer.plan().design().topology() == session.design().topology();
        // The file can be reloaded while the dialog is open.
        if (isCurrent.getAsBoolean() && offer.confirm(dialogs) && isCurrent.getAsBoolean()) {
            timeline.stop();
            combinations.forget();
            probe.leave();
            lab = Optional.of(new Rehearsal(new Rehearsal.Host(frame, dialogs, tasks, events, playthrough.engine().words(), this::show,
                    this::stopLab, this::leave), offer, starter));
            lab.get().start();
            show();
        }
    }

    private void stopLab() {
        lab.ifPresent(running -> {
            running.stop();
            lab = Optional.empty();
            if (on) {
                lend();
                show();
            }
        });
    }

    /// Simulates a scenario, and shows its result.
    public void play(Scenario scenario) {
        stopLab();
        set(true);
        scenarios.play(scenario);
        actions.refresh();
    }

    /// Sets whether a new failure is shown from its first step, instead of its result.
    public void startAtFirstStep(boolean wanted) {
        playthrough.startAtFirstStep(wanted);
    }

    @Override
    public Optional<Playback> playback() {
        return lab.isPresent() ? Optional.empty() : Optional.of(timeline);
    }

    /// Whether it says what would prevent that what is tried ends badly.
    public void advise(boolean allowed) {
        advisor.allow(allowed);
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    /// How things stand at the moment that is looked at; empty outside of the mode.
    @Override
    public List<StatusItems.Line> status() {
        if (lab.isPresent()) {
            return StatusLines.observed(lab.get().step());
        }
        return on ? StatusLines.of(playthrough.facts(), playthrough.snapshot(), () -> open.accept(consequences)) : List.of();
    }

    @Override
    public Optional<String> titleSuffix() {
        return Optional.of("What-if");
    }

    @Override
    public boolean isBusy() {
        return playthrough.isBusy() || probe.isBusy() || scenarios.isBusy() || status.isBusy() || why.isBusy();
    }

    public ObservableValue<Freshness> freshness() {
        return playthrough.freshness();
    }

    /// What crm_mon prints at the moment that is looked at.
    private Prediction prediction(DesignSession session) {
        return playthrough.snapshot().map(snapshot -> new Prediction(List.of(playthrough.outcomes(), playthrough.now()),
                StandingsReading.clock(snapshot.since() + snapshot.millis()) + " after the first event", () -> MomentStatus.of(snapshot))).orElseGet(() -> Prediction.of(session));
    }

    public void openStatus() {
        open(status);
    }

    private void open(Panel panel) {
        set(true);
        open.accept(panel);
    }

    public void leave() {
        set(false);
        actions.refresh();
    }

    private void inspect(ElementId element) {
        leave();
        selection.set(element);
        views.reveal(List.of(element));
        actions.run(Command.PANEL_INSPECTOR);
    }

    private void set(boolean wanted) {
        if (wanted == on) {
            return;
        }
        on = wanted;
        seeks.set(on);
        timeline.stop();
        keys.listen(on);
        if (on) {
            if (views.shown().command() == Command.VIEW_GOALS) {
                views.show(canvas);
            }
            bar.offerLab(this::offerLab);
            entered = session.design();
            enteredAt = session.revision();
            lend();
            probe.show();
            playthrough.play(List.of());
            scenarios.run();
        } else {
            stopLab();
            frame.takeBack();
            probe.leave();
            scenarios.forget();
            playthrough.forget();
            consequences.forget();
            combinations.forget();
        }
        actions.allow(this, command -> !on || isAllowed(command));
        listeners.forEach(Runnable::run);
    }

    private void lend() {
        open = frame.lend(bar, timeline, List.of(consequences, scenarios, status, why));
    }

    /// Nothing edits the design meanwhile; undo and redo reach what was done in the mode, such as saving a scenario, and no further.
    private boolean isAllowed(Command command) {
        return command.topic() != Topic.INSERT && command.topic() != Topic.ARRANGE && switch (command) {
            case PASTE_COMMANDS, MAKE_CLONE, MAKE_PROMOTABLE, MAKE_SINGLE, MAKE_VM, MAKE_HOST -> false;
            case CUT, PASTE, DUPLICATE, DUPLICATE_SEVERAL, FILL_DOWN, FILL_SERIES, RENAME, DELETE, APPLY_FIX, ADD_GOAL, FENCE_ALL, NUMBER_ADDRESSES,
                    CABLE -> false;
            case UNDO -> !session.isAt(entered);
            case REDO -> session.revision() != enteredAt;
            case WHAT_IF_MODE, FAIL_SELECTION -> true;
            case PANEL_STATUS -> lab.isEmpty();
            default -> lab.isEmpty() || command.topic() != Topic.WHAT_IF;
        };
    }

    /// What is tried stays as long as the same objects are there.
    private void changed(Design before, Design after) {
        Map<String, String> agents = session.meaning().ownAgents();
        boolean meaning = before.topology() != after.topology() || !agents.equals(ownAgents);
        ownAgents = agents;
        boolean startChanged = !start.equals(session.facts().observed());
        start = session.facts().observed();
        if (on && (meaning || startChanged)) {
            if (!meaning) {
                playthrough.play(playthrough.instants());
            } else if (before.topology().elements().equals(after.topology().elements())) {
                playthrough.playAgain();
            } else {
                playthrough.forget();
                playthrough.play(List.of());
            }
            stopLab();
            combinations.forget();
        }
        if (on && (meaning || before.scenarios() != after.scenarios())) {
            scenarios.run();
        }
    }

    private void show() {
        if (on) {
            lab.ifPresentOrElse(running -> views.probe(Optional.of(running)), probe::show);
            status.refresh();
            actions.refresh();
            listeners.forEach(Runnable::run);
        }
    }
}
