package org.quorate.app.edit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.impact.ImpactDialog;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.OwnStep;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Notices;
import org.quorate.compose.Offer;
import org.quorate.compose.copying.Contents;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.impact.Impact;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Undo, redo, delete, cut, copy, paste.
public final class EditCommands {

    private static final String WITH_CONTENTS = "Delete with contents";
    private static final String NOT_COPIED = "not-copied";
    private static final String NOT_MOVED = "not-moved";
    private static final String GONE = "gone-since-the-cut";
    private static final String DELETED = "deleted";

    private final DesignClipboard clipboard = new DesignClipboard();
    private static final int NAMED_COMMENTS = 6;

    private Supplier<Comments> comments = () -> Comments.NONE;
    private Comments commentsAtCut = Comments.NONE;
    private final Unpasted unpasted;
    private final DesignSession session;
    private final Selection selection;
    private final Dialogs dialogs;
    private final Notices notices;
    private final UnaryOperator<Set<ElementId>> drawnInside;
    private final Supplier<Design> toCopy;
    private final Function<Offer, Optional<String>> paste;
    private final Supplier<Optional<Edit>> link;
    private Optional<Path> file = Optional.empty();

    /// @param drawnInside what is drawn inside of these on the canvas
    /// @param toCopy  the design with the positions that are shown inside the selection
    /// @param paste   puts what is pasted where the user points, or says why not
    /// @param link    removes the link that is selected there
    public EditCommands(DesignSession session, Selection selection, Dialogs dialogs, Notices notices,
                        UnaryOperator<Set<ElementId>> drawnInside, Supplier<Design> toCopy, Function<Offer, Optional<String>> paste,
                        Supplier<Optional<Edit>> link) {
        this.paste = paste;
        this.session = session;
        this.selection = selection;
        this.dialogs = dialogs;
        this.notices = notices;
        this.drawnInside = drawnInside;
        this.toCopy = toCopy;
        this.link = link;
        unpasted = new Unpasted(session, clipboard, dialogs, notices);
    }

    private void travel(Runnable step) {
        step.run();
        selection.restore();
    }

    /// @param pastedCluster imports a text as a cluster, or else runs its second argument
    public void bind(Actions actions, BiConsumer<String, Runnable> pastedCluster) {
        actions.bind(Command.UNDO, Handler.when(() -> session.undoLabel().isPresent(), () -> travel(session::undo))
                .named(() -> session.undoLabel().map(label -> "Undo " + label)));
        actions.bind(Command.REDO, Handler.when(() -> session.redoLabel().isPresent(), () -> travel(session::redo))
                .named(() -> session.redoLabel().map(label -> "Redo " + label)));
        actions.bind(Command.DELETE, Handler.when(() -> !selection.isEmpty(), this::delete));
        actions.bind(Command.CUT, Handler.when(() -> !selection.isEmpty(), this::cut));
        actions.bind(Command.COPY, Handler.when(() -> !selection.isEmpty(), this::copy));
        actions.bind(Command.PASTE, () -> pastedCluster.accept(Objects.requireNonNullElse(Clipboard.getSystemClipboard().getString(), ""), () -> {
            if (CommandsDialog.clipboardCommands().isPresent()) {
                actions.run(Command.PASTE_COMMANDS);
            } else {
                paste();
            }
        }));
        actions.bind(Command.PROPERTIES, selection::clear);
        session.listen((_, _) -> List.of(NOT_COPIED, NOT_MOVED, GONE, DELETED).forEach(notices::close));
    }

    /// Hears that the design was saved or another one opened. What was cut can still be moved in a file that is read again.
    public void isKeptIn(Optional<Path> now) {
        if (session.isUntouched()) {
            notices.close(NOT_COPIED);
            if (now.isEmpty() || !now.equals(file)) {
                clipboard.leftDesign();
                unpasted.leftDesign();
            } else {
                unpasted.reloaded();
            }
        }
        file = now;
    }

    /// @param ofFile those of the text that the design came from
    public void hasComments(Supplier<Comments> ofFile) {
        comments = ofFile;
    }

    /// The design that still had what is cut, whose names and addresses wait for it.
    public Design beforeCut() {
        return clipboard.beforeCut();
    }

    /// Puts back what was cut and has not been pasted since; the edit can be applied on any thread.
    public Optional<Edit> unpasted() {
        return unpasted.edit();
    }

    /// Asks about what was cut and has not been pasted, before its design is left.
    ///
    /// @return whether it may be left
    public boolean mayDropCut() {
        return unpasted.mayLeave();
    }

    private void copy() {
        clipboard.put(toCopy.get(), selection.ids(), drawnInside);
        unpasted.tell();
    }

    /// Has the selection duplicated, and tells which of the services and machines in it the duplicate lacks.
    public void duplicate(Runnable duplication) {
        Design before = session.design();
        Set<ElementId> copied = Copying.clip(before, selection.ids()).topology().elements().ids();
        Set<ElementId> inside = drawnInside.apply(copied);
        List<String> left = before.topology().elements().stream().filter(each -> inside.contains(each.id()) && !copied.contains(each.id()))
                .filter(each -> each instanceof VirtualMachine
                        || each instanceof Primitive primitive && !before.topology().isFenceDevice(primitive)
                        && primitive.machine().isEmpty())
                .map(Element::name).toList();
        duplication.run();
        if (!left.isEmpty()) {
            notices.offer(NOT_COPIED, "Not copied: %s. The cluster places these resources; select them too to copy them.".formatted(Names.listed(left, 3)),
                    Map.of("OK", () -> { }));
        }
    }

    private void cut() {
        Design before = session.design();
        List<ElementId> ids = List.copyOf(selection.ids());
        copy();
        commentsAtCut = comments.get();
        if (!session.commit(Edit.remove("Cut " + Deletion.of(before, ids).what(), List.copyOf(Contents.with(before, ids))))) {
            return;
        }
        Cut cut = new Cut(ids, before, session.design());
        clipboard.wasCut(cut);
        unpasted.add(cut);
        int scenarios = clipboard.scenarios();
        if (scenarios > 0) {
            notices.say("The cut also removes " + Count.of(scenarios, "scenario") + " until you paste into this design.");
        }
    }

    private void paste() {
        boolean lostItsName = clipboard.hasLostItsName(session.design());
        String lost = "Another object now has this name, so the object was pasted as a copy, without its references%s. Undo restores the original."
                .formatted(clipboard.scenarios() == 0 ? "" : " and without its " + Count.of(clipboard.scenarios(), "scenario"));
        if (lostItsName) {
            clipboard.cut().ifPresent(unpasted::remove);
            clipboard.leftDesign();
        }
        Optional<Offer> offer = clipboard.into(session.design());
        if (offer.isEmpty()) {
            notices.say(clipboard.misfit());
            return;
        }
        boolean isMove = clipboard.isMove(session.design());
        Design before = session.design();
        Optional<String> refusal = paste.apply(offer.get());
        if (isMove) {
            refusal.ifPresent(reason -> notices.offer(NOT_MOVED, "Pasted at the original location. " + reason + ".", Map.of("OK", () -> { })));
            clipboard.goneSinceTheCut(session.design()).ifPresent(text -> notices.offer(GONE, text, Map.of("OK", () -> { })));
            tellOfLostComments();
        }
        Stream.of(Optional.of(lost).filter(_ -> lostItsName), clipboard.takenAddresses(before), clipboard.takenNames(before), clipboard.guessedFeeds(before),
                        clipboard.notCopied(before, session.design()))
                .flatMap(Optional::stream).filter(_ -> !isMove)
                .reduce((one, other) -> one + " " + other).ifPresent(text -> notices.offer(NOT_COPIED, text, Map.of("OK", () -> { })));
    }

    /// Comments come back out of the text that was opened, and a reload replaces that.
    private void tellOfLostComments() {
        List<String> lost = new ArrayList<>(commentsAtCut.lines());
        comments.get().lines().forEach(lost::remove);
        if (!lost.isEmpty()) {
            String text = String.join("\n", lost);
            notices.offer(NOT_COPIED, "The file was reloaded since the cut, so these comments were not restored:\n"
                    + String.join("\n", lost.subList(0, Math.min(lost.size(), NAMED_COMMENTS))) + (lost.size() > NAMED_COMMENTS ? "\n…" : ""),
                    Map.of("Copy comments", () -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text))));
        }
    }

    /// A selected link goes, and the objects at its ends stay.
    private void delete() {
        Optional<Edit> removal = link.get();
        if (removal.isPresent()) {
            Optional<Impact> impact = new ImpactDialog(session, dialogs).ask(removal.get(), List.of());
            if (impact.isPresent() && !session.commit(impact.get().edit())) {
                notices.say("This diagram line cannot be deleted: it shows a setting of the objects it connects. Edit those objects in the inspector.");
            }
            return;
        }
        Design design = session.design();
        Deletion deletion = Deletion.of(design, selection.ids());
        Contents contents = Contents.of(design, deletion.chosen());
        Optional<String> question = Deletion.question(contents);
        if (question.isEmpty()) {
            Impact impact = impact(deletion, deletion.edit());
            if (!deletion.isWorthAsking() || dialogs.confirm(deletion.question(), effects(impact), deletion.verb())) {
                delete(deletion, session.isAt(design) ? impact : impact(deletion, deletion.edit()));
            }
            return;
        }
        String placesOnly = Deletion.placesOnly(contents);
        Edit whole = Edit.remove(deletion.edit().label(), List.copyOf(Contents.with(design, deletion.chosen())));
        Impact ofWhole = impact(deletion, whole);
        String answer = dialogs.choose(question.get(), effects(ofWhole), List.of(WITH_CONTENTS, placesOnly, "Cancel"));
        if (answer.equals(WITH_CONTENTS)) {
            delete(deletion, session.isAt(design) ? ofWhole : impact(deletion, whole));
        } else if (answer.equals(placesOnly)) {
            delete(deletion, impact(deletion, Edit.of(deletion.edit().label(), contents.moveOut().then(deletion.edit()).change())));
        }
    }

    private Impact impact(Deletion deletion, Edit edit) {
        return Impact.of(session.design(), session.facts(), edit, deletion.chosen());
    }

    private static String effects(Impact impact) {
        List<String> sentences = new ArrayList<>(impact.effects());
        sentences.add(impact.question().isPresent() ? "The next question lets you change some of this" : "You can undo this");
        return ImpactDialog.text(sentences);
    }

    private void delete(Deletion deletion, Impact unanswered) {
        Optional<Impact> impact = new ImpactDialog(session, dialogs).ask(deletion.edit().label(), unanswered);
        if (impact.isEmpty()) {
            return;
        }
        Design before = session.design();
        OwnStep done = OwnStep.commit(session, impact.get().edit());
        List<String> effects = impact.get().effects(session.design(), session.facts());
        if (!effects.isEmpty() && !session.isAt(before)) {
            Map<String, Runnable> answers = new LinkedHashMap<>();
            answers.put("Undo", done::takeBack);
            answers.put("OK", () -> { });
            notices.offer(DELETED, deletion.what() + " deleted. " + ImpactDialog.text(effects), answers);
        }
    }
}
