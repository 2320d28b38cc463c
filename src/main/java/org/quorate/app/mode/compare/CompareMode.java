package org.quorate.app.mode.compare;

import atlantafx.base.controls.Spacer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.event.EventHandler;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.Opened;
import org.quorate.app.mode.Mode;
import org.quorate.app.panel.preview.PreviewPanel;
import org.quorate.app.panel.status.StatusItems;
import org.quorate.app.shell.Panel;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Remarks;
import org.quorate.app.widget.theme.Theme;
import org.quorate.diff.Comparison;
import org.quorate.diff.KnownFacts;
import org.quorate.diff.VariantSummary;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;

/// The window while two designs are compared: puts its parts together, enters and leaves.
public final class CompareMode implements Mode {

    private static final double WIDTH = 0.37;

    private final DesignSession session;
    private final ComparisonTask task;
    private final Function<Design, Checker> checker;
    private final Actions actions;
    private final WindowFrame frame;
    private final CanvasView canvas;
    private final Dialogs dialogs;
    private final Versions versions;
    private final VersionChoice choice;
    private final CompareView view;
    private final CheckBox clearing;
    private final BiConsumer<Opened, Opened> report;
    private final BooleanProperty returnable = new SimpleBooleanProperty();
    private final BooleanProperty offered = new SimpleBooleanProperty();
    private final BooleanProperty hasImpact = new SimpleBooleanProperty();
    private final ObjectProperty<Freshness> freshness = new SimpleObjectProperty<>(Freshness.CURRENT);
    private final PendingMark pending = new PendingMark(freshness);
    private final DifferenceList byConsequence =
            new DifferenceList("by-consequence", "By impact", Lines::byConsequence, true, this::choose, foot(), pending);
    private final DifferenceList byObject =
            new DifferenceList("by-object", "By object", Lines::byObject, false, this::choose, foot(), pending);
    private final DifferenceList byLine =
            new DifferenceList("by-file-line", "By file line", Lines::byFileLine, false, this::choose, foot(), pending);
    private final List<DifferenceList> lists = List.of(byConsequence, byObject, byLine);
    private final SummaryTable table = new SummaryTable();
    private final SummaryPanel summary = new SummaryPanel(table, foot(), pending);
    private final ComparisonSlide slide;
    private final EventHandler<KeyEvent> keys = this::pressed;
    private Optional<Compared> compared = Optional.empty();
    /// the same with all that an import offers, also what the user leaves
    private Optional<Compared> whole = Optional.empty();
    private Optional<ObjectChange> chosen = Optional.empty();
    /// empty: still to come, or nothing differs
    private Optional<VariantSummary> variants = Optional.empty();
    private Consumer<Panel> openPanel = _ -> {};
    private boolean on;
    private boolean isProposal;

    private Optional<Offer> offer = Optional.empty();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /// An imported design, which nothing is taken from before the user says so.
    private record Offer(String name, Decisions decisions, Runnable taken) {
    }

    /// What of the window a comparison needs.
    ///
    /// @param checker by which a design is judged
    /// @param save    asks for a file and writes a script to it
    /// @param report  asks for a file and writes there what has changed since the first design
    public record Window(WindowFrame frame, CanvasView canvas, Dialogs dialogs, ObservableValue<Theme> theme,
            Function<Design, Checker> checker,
            Consumer<PreviewPanel.Save> save, BiConsumer<Opened, Opened> report) {
    }

    public CompareMode(DesignSession session, DesignStore store, Tasks tasks, Actions actions, Window window) {
        this.session = session;
        task = new ComparisonTask(tasks, new ComparisonTask.Listener(this::showImpact, this::leave, this::failed));
        this.actions = actions;
        checker = window.checker();
        frame = window.frame();
        canvas = window.canvas();
        dialogs = window.dialogs();
        report = window.report();
        versions = new Versions(store, dialogs);
        choice = new VersionChoice(store, versions, this::isOn, () -> compare(true));
        slide = new ComparisonSlide(window.theme());
        ScriptPane script = new ScriptPane(dialogs, this::choose, window.save());
        clearing = script.clearing();
        clearing.setOnAction(_ -> compare(false));
        view = new CompareView(window.theme(), choice, script, new CompareView.Requests(this::choose, this::looked, this::leave), pending);
        computeWhenShown(script);
        session.listen((_, _) -> {
            if (isProposal) {
                leave();
            } else if (on && (choice.isOnScreen(choice.before()) || choice.isOnScreen(choice.now()))) {
                compare(false);
            }
        });
    }

    private void computeWhenShown(ScriptPane script) {
        ComparisonTask.Part<?> scriptPart = task.addPart("Creating the script", ComparedScript::of, found -> {
            script.show(found);
            script.mark(chosen);
        });
        script.openProperty().subscribe(scriptPart::setShown);
        ComparisonTask.Part<?> summaryPart = task.addPart("Summarising", Comparison::summary, found -> {
            variants = found;
            fillSummary();
        });
        Runnable follow = () -> summaryPart.setShown(table.getScene() != null || slide.getScene() != null);
        table.sceneProperty().subscribe((_, _) -> follow.run());
        slide.sceneProperty().subscribe((_, _) -> {
            follow.run();
            fillSlide();
        });
    }

    private void looked() {
        if (on) {
            canvas.lend(Optional.of(view.lens()));
        }
    }

    private HBox foot() {
        Button takeBack = Buttons.of("Revert selected", "mdi2u-undo", this::takeBack);
        takeBack.setId("take-back");
        takeBack.disableProperty().bind(returnable.not());
        takeBack.visibleProperty().bind(offered.not());
        takeBack.managedProperty().bind(offered.not());
        Button report = Buttons.of("Create report…", "mdi2f-file-document-outline", this::report);
        report.setId("compare-report");
        report.disableProperty().bind(hasImpact.not());
        HBox foot = new HBox(takeBack, report, new Spacer(), Labels.of("F8: next difference", "muted"));
        foot.getStyleClass().add("compare-foot");
        return foot;
    }

    /// Of the later design, with what has changed.
    private void report() {
        compared.ifPresent(result -> report.accept(result.earlier().file(), result.later().file()));
    }

    public void bind() {
        actions.bind(Command.COMPARE, Handler.toggle(() -> on, () -> {
            if (on) {
                leave();
            } else {
                versions.saved().or(versions::imported).or(versions::ask).ifPresent(before -> compare(before, versions.screen()));
            }
        }));
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public Optional<String> titleSuffix() {
        return Optional.of("Compare");
    }

    @Override
    public boolean isBusy() {
        return task.isBusy();
    }

    public ObservableValue<Freshness> freshness() {
        return freshness;
    }

    @Override
    public Optional<Region> page() {
        return compared.map(_ -> slide);
    }

    /// Opens the tab with the goals of both designs.
    public void showSummary() {
        openPanel.accept(summary);
        summary.takeFocus();
    }

    /// Shows what differs between the design's file as it is now and the window.
    public void compareWithFile() {
        versions.saved().ifPresent(saved -> {
            compareWith(saved);
            openPanel.accept(byConsequence);
        });
    }

    /// Shows what an import would change, and makes those changes that are wanted when the user says so.
    ///
    /// @param name    of what was imported
    /// @param merged  the present design with what was imported
    /// @param remarks what is worth knowing about the file
    /// @param taken   runs when the user says so
    public void offer(String name, Design merged, List<String> remarks, Runnable taken) {
        leave();
        Version imported = new Version(name + ", imported", () -> Opened.fresh(merged, List.of()));
        offer = Optional.of(new Offer(name, new Decisions(this::preview), taken));
        view.ask(Optional.of(new CompareView.Question(
                "Import " + name + " into this design? Data that the import does not contain, such as racks and power, is kept.",
                new Remarks(remarks), "Import", "mdi2i-import", this::takeOver)));
        lists.forEach(list -> list.decide(offer.map(Offer::decisions)));
        versions.add(imported);
        compare(versions.screen(), imported);
        versions.remove(imported);
    }

    /// Shows what an edit would change, and commits all of it as one step when the user agrees.
    public void propose(Edit edit, Remarks remarks) {
        leave();
        Design changed = edit.apply(session.design());
        Version proposed = new Version("changed design", () -> Opened.fresh(changed, List.of()));
        isProposal = true;
        view.ask(Optional.of(new CompareView.Question(edit.label() + "?", remarks, "Apply", "mdi2c-check", () -> {
            leave();
            session.commit(edit);
        })));
        versions.add(proposed);
        compare(versions.screen(), proposed);
        versions.remove(proposed);
    }

    /// Drawing, consequences and script are those of what has been chosen.
    private void preview() {
        offer.ifPresent(wanted -> whole.ifPresent(all -> {
            Design design = wanted.decisions().apply(all.comparison());
            run(() -> all.earlier().file(), () -> Opened.fresh(design, List.of()), knownFacts(), result -> showDifferences(result, false));
        }));
    }

    private void takeOver() {
        offer.ifPresent(wanted -> whole.ifPresent(result -> {
            Design design = wanted.decisions().apply(result.comparison());
            leave();
            wanted.taken().run();
            session.restore(Edit.of("Import " + wanted.name(), _ -> design));
            session.markImported();
        }));
    }

    /// Shows what somebody else has changed, or edits that are not saved yet.
    ///
    /// @param other what the window is compared with
    public void compareWith(Version other) {
        compare(other, versions.screen());
    }

    @Override
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    private void tell() {
        listeners.forEach(Runnable::run);
    }

    /// What differs, in words; empty while nothing is compared.
    @Override
    public List<StatusItems.Line> status() {
        return compared.filter(_ -> on).map(Tally::lines).orElse(List.of());
    }

    private void compare(Version before, Version now) {
        enter();
        choice.select(before, now);
        compare(true);
    }

    /// @param fresh whether other designs are compared than before
    private void compare(boolean fresh) {
        KnownFacts known = knownFacts();
        if (fresh) {
            clearing.setSelected(false);
            clear();
            tell();
        }
        run(choice.source(choice.before()), choice.source(choice.now()), known, result -> {
            whole = Optional.of(result);
            showDifferences(result, fresh);
            offer.filter(wanted -> wanted.decisions().keepsAny()).ifPresent(_ -> preview());
        });
    }

    /// Removes the result of two other designs from all parts.
    private void clear() {
        compared = Optional.empty();
        whole = Optional.empty();
        variants = Optional.empty();
        hasImpact.set(false);
        freshness.set(Freshness.CURRENT);
        returnable.set(false);
        view.clear();
        table.clear();
        slide.clear();
        lists.forEach(DifferenceList::clear);
    }

    /// Returns the facts of the window, and those of the comparison that it shows.
    private KnownFacts knownFacts() {
        return new KnownFacts(session.recentFacts()).and(compared.map(result -> result.comparison().facts()).orElse(KnownFacts.NONE));
    }

    private void run(Version.Source before, Version.Source now, KnownFacts known, Consumer<Compared> then) {
        view.begin();
        hasImpact.set(false);
        freshness.set(compared.isPresent() ? Freshness.PENDING : Freshness.CURRENT);
        boolean clearsSettings = clearing.isSelected();
        task.start(_ -> {
            Opened later = now.read();
            return Compared.of(before.read(), later, checker.apply(later.design()), clearsSettings, known);
        }, then);
    }

    private void failed(Exception failure) {
        leave();
        dialogs.tell("The designs cannot be compared.", FileProblems.of(failure));
    }

    private void showDifferences(Compared result, boolean fresh) {
        compared = Optional.of(result);
        variants = Optional.empty();
        freshness.set(Freshness.CURRENT);
        view.show(result, choice.sides(), fresh);
        fillSummary();
        lists.forEach(list -> list.show(list == byConsequence ? result : whole.orElse(result)));
        if (fresh) {
            panels().stream().filter(CompareMode::isShown).forEach(Panel::takeFocus);
        }
        mark(chosen.flatMap(result::again));
        tell();
    }

    private void showImpact(Compared result) {
        compared = Optional.of(result);
        hasImpact.set(true);
        byConsequence.show(result);
        mark(chosen);
        tell();
    }

    private void fillSummary() {
        compared.ifPresent(result -> table.show(result.comparison().all(), variants, choice.sides()));
        fillSlide();
    }

    private void fillSlide() {
        compared.filter(_ -> slide.getScene() != null).ifPresent(result -> slide.show(result, variants, choice.sides()));
    }

    private List<Panel> panels() {
        return List.of(summary, byConsequence, byObject, byLine);
    }

    private static boolean isShown(Panel panel) {
        return panel.content().getScene() != null;
    }

    private void choose(ObjectChange change) {
        if (isShown(summary)) {
            openPanel.accept(byConsequence);
            byConsequence.takeFocus();
        }
        mark(Optional.of(change));
    }

    /// The innermost element of which something is to be said.
    private void choose(Collection<ElementId> elements) {
        List<ObjectChange> changes = compared.map(Compared::comparison).map(Comparison::all).orElse(List.of());
        elements.stream().flatMap(id -> changes.stream().filter(change -> ChangeLines.key(change).equals(id))).findFirst()
                .ifPresent(this::choose);
    }

    private void mark(Optional<ObjectChange> change) {
        chosen = change;
        view.mark(change);
        lists.forEach(list -> list.mark(change));
        returnable.set(change.isPresent() && choice.isOnScreen(choice.now()));
        offered.set(offer.isPresent() || isProposal);
    }

    private void step(int step) {
        List<ObjectChange> all = byConsequence.inOrder();
        if (!all.isEmpty()) {
            int at = chosen.map(all::indexOf).orElse(-1);
            choose(all.get(at < 0 ? step > 0 ? 0 : all.size() - 1 : Math.floorMod(at + step, all.size())));
        }
    }

    private void takeBack() {
        chosen.ifPresent(change -> compared.ifPresent(result -> {
            List<ObjectChange> all = byConsequence.inOrder();
            int next = all.indexOf(change) + 1;
            chosen = next < all.size() ? Optional.of(all.get(next)) : Optional.empty();
            session.restore(result.comparison().takingBack(change));
            session.markImported();
        }));
    }

    private void enter() {
        if (!on) {
            actions.find(Command.WHAT_IF_MODE).filter(whatIf -> whatIf.onProperty().get()).ifPresent(whatIf -> whatIf.run());
            on = true;
            view.foldScript();
            openPanel = frame.lend(view, panels(), WIDTH);
            if (offer.isPresent() || isProposal) {
                // The answer depends on the single differences.
                openPanel.accept(byConsequence);
            }
            frame.getScene().addEventFilter(KeyEvent.KEY_PRESSED, keys);
            actions.allow(this, this::isAllowed);
            actions.refresh();
        }
    }

    /// Shows the canvas again.
    public void leave() {
        if (on) {
            on = false;
            task.cancel();
            chosen = Optional.empty();
            clear();
            offer = Optional.empty();
            isProposal = false;
            view.ask(Optional.empty());
            lists.forEach(list -> list.decide(Optional.empty()));
            frame.getScene().removeEventFilter(KeyEvent.KEY_PRESSED, keys);
            frame.takeBack();
            canvas.lend(Optional.empty());
            actions.allow(this, _ -> true);
            actions.refresh();
            tell();
        }
    }

    /// What works on the canvas has to wait, and with an import whatever else changes the design.
    private boolean isAllowed(Command command) {
        return command.topic() != Topic.INSERT && command.topic() != Topic.ARRANGE && command.topic() != Topic.WHAT_IF
                && command.submenu() != Command.Submenu.OVERLAY && switch (command) {
                    case PASTE_COMMANDS, MAKE_CLONE, MAKE_PROMOTABLE, MAKE_SINGLE, MAKE_VM, MAKE_HOST -> false;
                    case CUT, PASTE, DUPLICATE, DUPLICATE_SEVERAL, RENAME, DELETE, APPLY_FIX, FIT_SELECTION -> false;
                    case UNDO, REDO -> offer.isEmpty();
                    default -> true;
                };
    }

    private void pressed(KeyEvent event) {
        switch (event.getCode()) {
            case F8 -> step(event.isShiftDown() ? -1 : 1);
            case ESCAPE -> leave();
            default -> {
                return;
            }
        }
        event.consume();
    }
}
