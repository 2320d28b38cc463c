package org.quorate.app.edit;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import javafx.scene.input.Clipboard;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Copied;
import org.quorate.compose.Offer;
import org.quorate.compose.copying.Copying;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Reinstatement;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Elements on the system's clipboard, as the text of a design: they can be pasted into another window, and into a file.
final class DesignClipboard {

    private String written = "";
    private Optional<Cut> cut = Optional.empty();

    /// @param drawnInside what the canvas shows inside of elements
    void put(Design design, Collection<ElementId> ids, UnaryOperator<Set<ElementId>> drawnInside) {
        Design clip = Copying.clip(design, ids);
        written = DesignText.print(clip, Comments.NONE) + UncopiedReferences.comments(design, clip, drawnInside.apply(clip.topology().elements().ids()));
        cut = Optional.empty();
        Copied.text(written);
    }

    /// What was put here last has been taken out of its design.
    void wasCut(Cut last) {
        cut = Optional.of(last);
    }

    Optional<Cut> cut() {
        return cut;
    }

    /// Whether a paste would bring it.
    boolean holds(Cut one) {
        return cut.filter(last -> last == one && written.equals(Clipboard.getSystemClipboard().getString())).isPresent();
    }

    /// In another design, what was cut is pasted like a copy.
    void leftDesign() {
        cut = Optional.empty();
    }

    /// Pasting what was cut is a move: what referred to the elements comes back with them.
    ///
    /// @return empty when nothing on the clipboard fits the design
    Optional<Offer> into(Design design) {
        return move(design).or(() -> clip(Clipboard.getSystemClipboard().getString()).flatMap(clip -> Copying.paste(design, clip)));
    }

    /// Whether pasting leaves nothing behind.
    boolean isMove(Design design) {
        return move(design).isPresent();
    }

    private Optional<Offer> move(Design design) {
        return cut.filter(this::holds)
                .flatMap(last -> Reinstatement.of(last.before(), last.after(), design)
                        .map(back -> new Offer("Paste cut objects", Edit.of("Paste cut objects", _ -> back), last.ids())));
    }

    /// The design that still had what was cut; an empty one when nothing is.
    Design beforeCut() {
        return cut.map(Cut::before).orElse(Design.EMPTY);
    }

    /// How many went with what was cut.
    int scenarios() {
        return cut.map(last -> last.before().scenarios().size() - last.after().scenarios().size()).orElse(0);
    }

    /// What keeps its names in another design looks the same, also where it has got other addresses.
    Optional<String> takenAddresses(Design design) {
        List<String> taken = clip(Clipboard.getSystemClipboard().getString()).map(clip -> Copying.readdressed(design, clip)).orElse(List.of());
        return taken.isEmpty() ? Optional.empty() : Optional.of("%s %s already in use, so the copy has the next free %s."
                .formatted(Names.listed(taken, 3), Count.form(taken.size(), "is", "are"), Count.form(taken.size(), "address", "addresses")));
    }

    /// Where some names stay, the others are easily overlooked.
    Optional<String> takenNames(Design design) {
        return clip(Clipboard.getSystemClipboard().getString()).map(clip -> Copying.newNames(design, clip)).filter(names -> !names.isEmpty())
                .map(names -> "New names: %s.".formatted(Names.listed(names.entrySet().stream().map(name -> name.getValue() + " for " + name.getKey()).toList(), 6)));
    }

    /// Feeds of another design are not this one's, whatever their letter.
    Optional<String> guessedFeeds(Design design) {
        return clip(Clipboard.getSystemClipboard().getString()).map(clip -> Copying.guessedFeeds(design, clip)).filter(feeds -> !feeds.isEmpty())
                .map(feeds -> "Power feeds were matched by letter: %s.".formatted(Names.listed(feeds, 4)));
    }

    /// Why nothing on the clipboard fits.
    String misfit() {
        return clip(Clipboard.getSystemClipboard().getString()).flatMap(clip -> clip.topology().elements().stream().findFirst())
                .map(element -> element.name() + " was not pasted. A design can have only one object of this type.")
                .orElse("The clipboard contains no design objects.");
    }

    /// What did not come along with that which has been pasted into a design.
    Optional<String> notCopied(Design before, Design design) {
        return Optional.ofNullable(Clipboard.getSystemClipboard().getString())
                .flatMap(text -> UncopiedReferences.sentence(text, design, clip(text).map(clip -> Copying.leftOut(before, clip)).orElse(List.of())));
    }

    /// What the moved elements had to do with, and the design has lost meanwhile.
    Optional<String> goneSinceTheCut(Design design) {
        return UncopiedReferences.listed(written, design, List.of()).map("Deleted since the cut, so the pasted objects no longer refer to: %s."::formatted);
    }

    /// Whether what was cut is still missing, and can come back only as a copy, since one of its names has been given to something else.
    boolean hasLostItsName(Design design) {
        return cut.filter(last -> holds(last)
                && last.ids().stream().noneMatch(design.topology().elements()::contains)
                && Reinstatement.of(last.before(), last.after(), design).isEmpty()).isPresent();
    }

    /// @return empty when something else is on the clipboard
    private static Optional<Design> clip(@Nullable String text) {
        if (text == null || !DesignText.looksLikeDesign(text)) {
            return Optional.empty();
        }
        try {
            return Optional.of(DesignText.parsePart("the clipboard", text).design());
        } catch (UnusableFileException otherText) {
            return Optional.empty();
        }
    }
}
