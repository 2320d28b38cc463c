package org.quorate.app.mode.compare;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.RuntimeValues;
import org.quorate.app.files.Opened;
import org.quorate.app.panel.preview.OpenSecrets;
import org.quorate.diff.Comparison;
import org.quorate.diff.Reasons;
import org.quorate.drawing.DiffDrawings;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.export.ExportResult;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.rules.Checker;

/// Two designs with all that is shown of their differences. Immutable, made in the background.
///
/// @param script  that leads from one to the other; what is left out of it is work for hands
/// @param shown   the same with passwords hidden
/// @param reasons empty: still to come
record Compared(FileLines earlier, FileLines later, Comparison comparison, DiffDrawings pictures, ExportResult script,
        ExportResult shown, Optional<Reasons> reasons) {

    private static final ExportResult NOTHING = new ExportResult("", List.of(), List.of());

    static Compared of(Opened earlier, Opened later, Checker checker) {
        return of(earlier, later, checker, false);
    }

    /// @param clearsSettings whether the script ends the settings that operators have made in a cluster's files
    static Compared of(Opened earlier, Opened later, Checker checker, boolean clearsSettings) {
        Design before = earlier.design();
        Design wanted = later.found().isPresent() ? RuntimeValues.imported(later.design(), before) : later.design();
        Design after = earlier.found().isPresent() ? RuntimeValues.deployed(wanted, before) : wanted;
        Comparison comparison = earlier.found().isPresent() && !clearsSettings
                ? Comparison.keepingSettings(before, after, earlier.status(), checker)
                : Comparison.of(before, after, earlier.status(), checker);
        // This starts the simulations, which must not run on the application thread.
        comparison.consequences();
        comparison.summary();
        List<ElementId> changed = comparison.all().stream().flatMap(change -> change.element().stream()).toList();
        boolean needsScript = comparison.needsScript();
        ExportResult script = needsScript ? comparison.script() : NOTHING;
        return new Compared(FileLines.of(earlier), FileLines.of(later), comparison,
                DiffDrawings.of(Scene.of(checker.described(before), comparison.status()),
                        Scene.of(checker.described(after), comparison.status()), changed, new BundledFonts()),
                script,
                ChangeLines.linked(needsScript ? shown(comparison, script) : NOTHING, comparison), Optional.empty());
    }

    private static ExportResult shown(Comparison comparison, ExportResult script) {
        Design before = OpenSecrets.hidden(comparison.before());
        Design after = OpenSecrets.hidden(comparison.after());
        return before == comparison.before() && after == comparison.after() ? script
                : comparison.script(before, after, comparison.scriptOptions());
    }

    Compared with(Reasons found) {
        return new Compared(earlier, later, comparison, pictures, script, shown, Optional.of(found));
    }

    /// The difference with the same object as an earlier one.
    Optional<ObjectChange> again(ObjectChange earlier) {
        return comparison.all().stream().filter(change -> change.key().equals(earlier.key())).findFirst();
    }
}
