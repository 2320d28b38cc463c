package org.quorate.app.mode.compare;

import java.util.List;
import org.quorate.app.panel.preview.OpenSecrets;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.ResourceMove;
import org.quorate.diff.Survival;
import org.quorate.export.ExportResult;
import org.quorate.model.Design;

/// The results of a [Comparison] that need checks and simulations. Immutable, made in the background.
///
/// @param interrupted the number of resources that the moves interrupt
/// @param isCutShort  whether a limit has ended the search, so that a regression can be missing
record Impact(List<Consequence> consequences, List<Survival> survival, List<ResourceMove> moves, long interrupted, List<Hazard> hazards,
        boolean isCutShort, Script script) {

    private static final ExportResult NOTHING = new ExportResult("", List.of(), List.of());

    /// The script that leads from the earlier design to the later one, with its warnings.
    ///
    /// @param written what is left out of it is work for hands
    /// @param shown   the same with passwords hidden
    record Script(ExportResult written, ExportResult shown, List<String> interruptions, List<String> errors) {
    }

    static Impact of(Comparison comparison) {
        return new Impact(comparison.consequences(), comparison.survival(), comparison.moves(), comparison.interrupted(),
                comparison.hazards(), !comparison.cutShort().isEmpty(), scriptOf(comparison));
    }

    private static Script scriptOf(Comparison comparison) {
        boolean needsScript = comparison.needsScript();
        ExportResult written = needsScript ? comparison.script() : NOTHING;
        ExportResult shown = ChangeLines.linked(needsScript ? withoutPasswords(comparison, written) : NOTHING, comparison);
        return new Script(written, shown, comparison.interruptions(), comparison.errors());
    }

    private static ExportResult withoutPasswords(Comparison comparison, ExportResult script) {
        Design before = OpenSecrets.hidden(comparison.before());
        Design after = OpenSecrets.hidden(comparison.after());
        return before == comparison.before() && after == comparison.after() ? script
                : comparison.script(before, after, comparison.scriptOptions());
    }
}
