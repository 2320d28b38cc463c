package org.quorate.app.mode.compare;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.Facts;
import org.quorate.app.files.Found;
import org.quorate.app.files.Opened;
import org.quorate.cib.Secrets;
import org.quorate.diff.Comparison;
import org.quorate.diff.KnownFacts;
import org.quorate.diff.Reasons;
import org.quorate.drawing.DiffDrawings;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.RemovedNodes;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.rules.Checker;
import org.quorate.simulate.StartState;

/// Two designs with all that is known of their differences so far. Immutable, made in the background.
///
/// @param comparison simulates on demand, so the JavaFX thread may ask it only for the differences until the impact is there
/// @param impact     empty: still to come
/// @param reasons    empty: still to come
record Compared(FileLines earlier, FileLines later, Comparison comparison, DiffDrawings pictures, Optional<Impact> impact,
        Optional<Reasons> reasons) {

    static Compared of(Opened earlier, Opened later, Checker checker) {
        return of(earlier, later, checker, false, KnownFacts.NONE);
    }

    /// Finds the differences, and simulates no failure.
    ///
    /// @param clearsSettings whether the script ends the settings that operators have made in a cluster's files
    static Compared of(Opened earlier, Opened later, Checker checker, boolean clearsSettings, KnownFacts known) {
        Secrets secrets = new Secrets();
        Design old = earlier.comparableWith(later, secrets);
        Design now = later.comparableWith(earlier, secrets);
        Design before = earlier.found().flatMap(Found::status).filter(_ -> later.found().isEmpty())
                .map(status -> RemovedNodes.withEntriesFrom(status, old)).orElse(old);
        Design wanted = later.found().isPresent() ? RuntimeValues.imported(now, before) : now;
        Design after = earlier.found().isPresent() ? RuntimeValues.deployed(wanted, before) : wanted;
        Comparison comparison = earlier.found().isPresent() && !clearsSettings
                ? Comparison.keepingSettings(before, after, earlier.status(), checker, known)
                : Comparison.of(before, after, earlier.status(), checker, known);
        List<ElementId> changed = comparison.all().stream().flatMap(change -> change.element().stream()).toList();
        KnownFacts all = comparison.facts().and(known);
        DiffDrawings pictures = DiffDrawings.of(scene(checker.described(before), comparison, all),
                scene(checker.described(after), comparison, all), changed, new BundledFonts());
        return new Compared(FileLines.of(earlier), FileLines.of(later), comparison, pictures, Optional.empty(), Optional.empty());
    }

    private static Scene scene(Design design, Comparison comparison, KnownFacts known) {
        Facts facts = known.of(design.topology(), comparison.status());
        return Scene.of(design, facts, StartState.of(facts).present());
    }

    /// Checks both designs, and simulates their failures.
    Compared withImpact() {
        return new Compared(earlier, later, comparison, pictures, Optional.of(Impact.of(comparison)), reasons);
    }

    Compared with(Reasons found) {
        return new Compared(earlier, later, comparison, pictures, impact, Optional.of(found));
    }

    /// The difference with the same object as an earlier one.
    Optional<ObjectChange> again(ObjectChange earlier) {
        return comparison.all().stream().filter(change -> change.key().equals(earlier.key())).findFirst();
    }
}
