package org.quorate.app.mode.compare;

import java.util.List;
import org.quorate.app.widget.words.XmlMask;
import org.quorate.cib.WithheldValues;
import org.quorate.diff.Comparison;
import org.quorate.diff.Hazard;
import org.quorate.export.ExportResult;
import org.quorate.model.Design;

/// The script that leads from the earlier design to the later one, with its warnings. Immutable, made in the background.
///
/// @param written what is left out of it is work for hands
/// @param shown   the same with passwords hidden
record ComparedScript(ExportResult written, ExportResult shown, List<String> interruptions, List<String> errors, List<Hazard> hazards) {

    private static final ExportResult NOTHING = new ExportResult("", List.of(), List.of());

    static ComparedScript of(Comparison comparison) {
        boolean needsScript = comparison.needsScript();
        ExportResult written = needsScript ? comparison.script() : NOTHING;
        ExportResult shown = ChangeLines.linked(needsScript ? withoutPasswords(comparison, written) : NOTHING, comparison);
        return new ComparedScript(written, shown, comparison.interruptions(), comparison.errors(), comparison.hazards());
    }

    private static ExportResult withoutPasswords(Comparison comparison, ExportResult script) {
        Design before = WithheldValues.withoutPasswords(comparison.before(), XmlMask.HIDDEN);
        Design after = WithheldValues.withoutPasswords(comparison.after(), XmlMask.HIDDEN);
        return before == comparison.before() && after == comparison.after() ? script
                : comparison.script(before, after, comparison.scriptOptions());
    }
}
