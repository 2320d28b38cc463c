package org.quorate.app.mode.lesson;

import atlantafx.base.controls.Spacer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.Opened;
import org.quorate.app.mode.Mode;
import org.quorate.app.mode.Playback;
import org.quorate.app.mode.whatif.WhatIfMode;
import org.quorate.app.panel.stack.StackPanel;
import org.quorate.app.panel.status.StatusItems;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Attempt;
import org.quorate.lesson.Attempts;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.lesson.Step;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// The window in a lesson: opens and leaves it, and says what may be seen and done meanwhile. Nothing is made before a lesson is opened.
public final class LessonMode implements Mode {

    private static final String LOCKED = "Locked by the lesson. Solve the task without changing this object.";

    private final DesignSession session;
    private final Selection selection;
    private final DesignStore store;
    private final Tasks tasks;
    private final Actions actions;
    private final Window window;
    private final Attempts attempts;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private Optional<Opening> lesson = Optional.empty();
    private boolean opening;

    /// What of the window a lesson needs.
    ///
    /// @param welcome shows the page at the start
    /// @param compare shows what differs between the design and another one
    /// @param endComparison leaves the comparison, if there is one
    /// @param see     says how much of the findings is shown
    /// @param lock    lets the inspector say of some elements why they are to stay as they are
    public record Window(WindowFrame frame, CanvasView canvas, WhatIfMode whatIf, Dialogs dialogs, Runnable welcome,
            Consumer<LessonFolder> compare, Runnable endComparison, Consumer<FindingsVisibility.Findings> see, BiConsumer<Set<ElementId>,
                    String> lock,
            BooleanSupplier mayDropCut) {}

    /// A lesson that is open.
    private static final class Opening {

        private final Course course;
        private final QuestionPlayback enactment;
        private final Path file;
        private Attempt kept;
        private Optional<Region> presentedClues = Optional.empty();
        private int arranged = -1;
        private boolean uncovered;
        private boolean solved;
        private boolean replaying;

        Opening(Course course, QuestionPlayback enactment, Path file) {
            this.course = course;
            this.enactment = enactment;
            this.file = file;
            kept = course.attempt();
        }
    }

    /// What was read in the background.
    private record Ready(Material material, Attempt attempt, Opened design) {}

    public LessonMode(DesignSession session, Selection selection, DesignStore store, Tasks tasks, Actions actions, Window window,
            Attempts attempts) {
        this.session = session;
        this.selection = selection;
        this.store = store;
        this.tasks = tasks;
        this.actions = actions;
        this.window = window;
        this.attempts = attempts;
        store.listen(() -> {
            if (!opening && lesson.filter(open -> !store.path().equals(Optional.of(open.file))).isPresent()) {
                end();
            }
        });
        session.listen(
                (before, after) -> lesson.filter(_ -> before.topology() != after.topology()).ifPresent(open -> open.course.follow(after)));
    }

    @Override
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public boolean isOn() {
        return lesson.isPresent();
    }

    @Override
    public boolean isBusy() {
        return lesson.filter(open -> open.course.isBusy() || open.enactment.isBusy()).isPresent();
    }

    @Override
    public Optional<String> documentName() {
        return lesson.map(open -> open.course.lesson().title() + " – Lesson");
    }

    @Override
    public Optional<Playback> playback() {
        return lesson.map(open -> new LessonPlayback(open.course, open.enactment.timeline(), open.presentedClues));
    }

    /// What the status bar says in the place of its verdicts on the design.
    @Override
    public List<StatusItems.Line> status() {
        StatusItems.Line none = new StatusItems.Line("", "", "", Optional.empty());
        return lesson.map(_ -> List.of(new StatusItems.Line("Lesson: you are editing a copy",
                "mdi2s-school-outline", "info-icon", Optional.empty()), none, none)).orElse(List.of());
    }

    /// Opens the lesson that a folder holds.
    public void open(Path folder) {
        tasks.run("Opening the lesson", _ -> ready(LessonFolder.read(folder)), this::begin, this::refused).onUserCancel(this::notOpened);
    }

    /// Opens a lesson where it was left.
    public void open(LessonFolder folder) {
        tasks.run("Opening the lesson", _ -> ready(folder), this::begin, this::refused);
    }

    private void refused(Exception failure) {
        window.dialogs().tell("This lesson cannot be opened.", FileProblems.of(failure));
        notOpened();
    }

    private void notOpened() {
        if (!window.frame().regionsShownProperty().get()) {
            window.welcome().run();
        }
    }

    private Ready ready(LessonFolder folder) throws IOException, UnusableFileException, UnclearEventException {
        Material material = Material.of(folder);
        Optional<Attempt> attempt = attempts.find(folder);
        if (attempt.isPresent()) {
            try {
                return new Ready(material, attempt.get(), Opened.read(attempts.design(folder)));
            } catch (UnusableFileException changedByHand) {
                // begins anew
            }
        }
        attempts.begin(folder, folder.startText());
        return new Ready(material, Attempt.NONE, Opened.read(attempts.design(folder)));
    }

    private void begin(Ready ready) {
        end();
        window.whatIf().leave();
        opening = true;
        store.open(ready.design());
        opening = false;
        selection.clear();
        // one from before could answer the first question
        actions.run(ready.material().isAboutNetworks() ? Command.OVERLAY_NETWORK : Command.OVERLAY_NONE);
        Course course = new Course(ready.material(), ready.attempt(), tasks);
        QuestionPlayback enactment =
                new QuestionPlayback(session, window.canvas(), tasks, (element, names) -> clicked(course, element, names));
        Opening open = new Opening(course, enactment, store.path().orElseThrow());
        lesson = Optional.of(open);
        LessonPanel panel = new LessonPanel(course, place(ready.material().folder()),
                new LessonPanel.Requests(this::check, this::openNext, () -> compareWithSolution(course), this::leave,
                        this::restart, window.whatIf()::play, () -> actions.run(Command.UNDO), this::inspect));
        new LessonKeys(course, panel, enactment);
        window.frame().setLeft(panel);
        course.listen(() -> follow(open));
        course.listen(() -> listeners.forEach(Runnable::run));
        follow(open);
        panel.takeFocus();
        if (isSolving(open) && !session.design().topology().equals(ready.material().start().topology())) {
            check();
        } else {
            course.follow(session.design());
        }
        listeners.forEach(Runnable::run);
    }

    private void compareWithSolution(Course course) {
        course.showReplay(false);
        window.compare().accept(course.material().folder());
    }

    private void inspect(ElementId element) {
        if (session.design().topology().elements().contains(element)) {
            lesson.ifPresent(open -> open.course.showReplay(false));
            window.whatIf().leave();
            selection.set(element);
            actions.run(Command.PANEL_INSPECTOR);
        }
    }

    private static String place(LessonFolder folder) {
        List<String> names = Lessons.all().stream().map(LessonFolder::name).toList();
        int at = names.indexOf(folder.name());
        return at < 0 ? "Lesson" : "Lesson %d of %d".formatted(at + 1, names.size());
    }

    /// An answer where a question waits for one, else something to look at.
    private void clicked(Course course, ElementId element, List<String> names) {
        if (!course.isAsking()) {
            selection.set(element);
        }
        course.posed().flatMap(posed -> names.stream().flatMap(name -> posed.question().choice(name).stream()).findFirst())
                .ifPresent(course::choose);
    }

    private static boolean isSolving(Opening open) {
        return open.course.step() instanceof Step.Solve;
    }

    /// Brings the window in line with the present step.
    private void follow(Opening open) {
        Course course = open.course;
        if (course.attempt().step() != open.arranged) {
            open.arranged = course.attempt().step();
            open.uncovered = false;
            arrange(open);
        }
        if (!open.uncovered && course.posed().isPresent() && !course.isAsking()) {
            open.uncovered = true;
            selection.clear();
            open.enactment.uncover(course.posed().get().ask().answer(), course.covered());
            window.frame().lend(said(course.posed().get().ask().play(), "The arrow keys step through the timeline."),
                    open.enactment.timeline(), List.of());
        }
        if (course.isAsking()) {
            selection.set(course.answer().stream().flatMap(name -> session.design().topology().elements().stream()
                    .filter(element -> element.name().equals(name)).limit(1)).map(Element::id).toList());
        }
        if (course.isSolved() && !open.solved) {
            open.solved = true;
            show(open);
        }
        if (course.isReplaying() != open.replaying) {
            open.replaying = course.isReplaying();
            arrange(open);
        }
        keep(open);
    }

    /// Shows as much as the lesson has no use for keeping back.
    private void show(Opening open) {
        window.see().accept(open.solved ? FindingsVisibility.Findings.ALL : isSilent(open) ? FindingsVisibility.Findings.NONE
                : FindingsVisibility.Findings.WITHOUT_REMEDIES);
        window.frame().conceal(open.solved ? Set.of() : Permission.concealed(open.course.lesson().hide()));
        window.whatIf().advise(open.solved);
        lock(isSolving(open) && !open.solved ? open.course.material().locked() : Set.of());
        actions.refresh();
        listeners.forEach(Runnable::run);
    }

    private void lock(Set<ElementId> elements) {
        window.canvas().showLocks(elements);
        window.lock().accept(elements, LOCKED);
    }

    /// Whether nothing may be said of what is wrong with the design.
    private static boolean isSilent(Opening open) {
        return !isSolving(open) || !open.solved && open.course.lesson().areMistakesSought();
    }

    private void arrange(Opening open) {
        window.frame().setRight(null);
        open.presentedClues = open.course.posed().flatMap(posed -> CluePane.presented(posed.clues()));
        switch (open.course.step()) {
            case Step.Read _ -> {
                open.enactment.rest();
                open.enactment.draw();
                window.frame().lend(new Region(), new Region(), List.of(new StackPanel(session, selection, tasks, selection::set)));
            }
            case Step.Ask ask -> {
                open.enactment.begin(open.course.lesson().scenario(ask.play()).orElseThrow(),
                        open.course.covered().orElse(TimelineStep.Kind.EVENT));
                window.frame().lend(said(ask.play(), "The cluster's reaction is hidden until you answer."),
                        open.enactment.timeline(), List.of());
                window.frame().setRight(new CluePane(open.course.posed().orElseThrow().clues(), open.course.reading()));
            }
            case Step.Solve _ when open.replaying -> replay(open);
            case Step.Solve _ -> {
                open.enactment.leave();
                window.frame().takeBack();
            }
        }
        window.canvas().fitNext();
        actions.allow(this, command -> open.replaying ? Permission.isAllowedInReplay(command)
                : open.solved || Permission.of(open.course).test(command));
        show(open);
    }

    /// Plays the lesson's failure on the repaired design.
    private void replay(Opening open) {
        Scenario failure = open.course.replay().orElseThrow().scenario();
        window.whatIf().leave();
        window.endComparison().run();
        actions.run(Command.VIEW_HARDWARE);
        selection.clear();
        open.enactment.replay(failure);
        Button edit = Buttons.of("Edit design", "mdi2p-pencil-outline", () -> open.course.showReplay(false));
        edit.setId("lesson-edit");
        edit.setMinWidth(Region.USE_PREF_SIZE);
        HBox notice = said(failure.name(), "Simulated again, in your repaired design.");
        notice.getChildren().addAll(new Spacer(), edit);
        window.frame().lend(notice, open.enactment.timeline(), List.of());
        // the field that had the keyboard is gone with the inspector
        window.frame().getLeft().requestFocus();
    }

    private static HBox said(String what, String more) {
        HBox said = new HBox(Icons.of("mdi2f-flash-outline"), Labels.wrapped(what, "strong"), Labels.wrapped(more, "muted"));
        said.setId("lesson-said");
        said.getStyleClass().add("notice-bar");
        return said;
    }

    /// Says which goals the design meets.
    public void check() {
        lesson.ifPresent(open -> open.course.check(session.design()));
    }

    private void keep(Opening open) {
        try {
            if (!open.kept.equals(open.course.attempt())) {
                open.kept = open.course.attempt();
                attempts.keep(open.course.material().folder(), open.kept);
            }
            if (open.course.isSolved()) {
                attempts.progress().add(open.course.material().folder());
            }
        } catch (IOException failed) {
            System.getLogger(LessonMode.class.getName()).log(System.Logger.Level.WARNING,
                    "Cannot save lesson progress: " + failed.getMessage());
        }
    }

    /// Keeps the learner's design, so that nobody need be asked.
    ///
    /// @return whether there is a lesson, and its design is kept
    public boolean keep() {
        if (lesson.isEmpty()) {
            return false;
        }
        try {
            if (session.isUnsaved()) {
                store.save(lesson.get().file);
            }
            return true;
        } catch (IOException failed) {
            return false;
        }
    }

    private void openNext() {
        if (!window.mayDropCut().getAsBoolean()) {
            return;
        }
        lesson.flatMap(open -> Lessons.after(open.course.material().folder())).filter(_ -> keep()).ifPresentOrElse(this::open, this::close);
    }

    private void restart() {
        lesson.ifPresent(open -> {
            LessonFolder folder = open.course.material().folder();
            Design start = open.course.material().start();
            if (session.design().topology().equals(start.topology())
                    || window.dialogs().confirm("Restart this lesson?", "Your changes to the lesson's design will be lost.", "Restart")) {
                try {
                    attempts.begin(folder, folder.startText());
                    open(folder);
                } catch (IOException | UnusableFileException failed) {
                    window.dialogs().tell("The lesson cannot be restarted.", String.valueOf(failed.getMessage()));
                }
            }
        });
    }

    /// Ends the lesson; it goes on from here another time.
    public void leave() {
        if (window.mayDropCut().getAsBoolean()) {
            close();
        }
    }

    private void close() {
        if (keep() || window.dialogs().confirm("Leave without saving your work?",
                "Quorate cannot write to " + attempts.folder() + ".", "Leave")) {
            end();
            store.begin(Design.EMPTY);
            window.welcome().run();
        }
    }

    private void end() {
        lesson.ifPresent(open -> {
            lesson = Optional.empty();
            window.whatIf().leave();
            window.whatIf().advise(true);
            open.enactment.leave();
            window.frame().setLeft(null);
            window.frame().setRight(null);
            window.frame().takeBack();
            window.frame().conceal(Set.of());
            window.see().accept(FindingsVisibility.Findings.ALL);
            lock(Set.of());
            actions.allow(this, _ -> true);
            listeners.forEach(Runnable::run);
        });
    }
}
