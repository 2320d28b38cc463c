package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.InitialDefaults;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.SbdValues;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.OperatorSetting;
import org.quorate.export.pcs.OperatorSettings;
import org.quorate.export.pcs.ScsiDeviceUpdates;
import org.quorate.export.pcs.StepList;
import org.quorate.model.Design;

/// The differences between two designs, and the script and manual steps that apply them. It simulates nothing.
public final class ScriptedChange {

    private final Design before;
    private final Design after;
    private final List<OperatorSetting> kept;
    private final List<OperatorSetting> endedBySteps;
    private final Optional<Observed> status;
    private final UnaryOperator<Design> described;
    private final Design deployed;
    private final List<ObjectChange> changes;
    private final Lazy<ScsiDeviceUpdates> diskUpdates;
    private final Lazy<List<ObjectChange>> applied = new Lazy<>(this::withoutKeptSettings);

    /// @param kept      the settings of operators that the script leaves in the cluster
    /// @param status    of the cluster that has the earlier design
    /// @param described adds the user's own agents to a design
    public ScriptedChange(Design earlier, Design later, List<OperatorSetting> kept, Optional<Observed> status, UnaryOperator<
            Design> described) {
        before = SbdValues.withTieBreakerOf(later, earlier);
        after = SbdValues.withTieBreakerOf(earlier, later);
        this.kept = kept;
        this.status = status;
        this.described = described;
        diskUpdates = new Lazy<>(() -> ScsiDeviceUpdates.between(before.topology(), after.topology(), status));
        endedBySteps = OperatorSettings.endedBySteps(kept, described.apply(before), after, status);
        Design byPcs = SbdValues.withTieBreakerAfter(before, after);
        Design withState = after.withTopology(
                RuntimeValues.withNamedStateOf(RuntimeValues.withUnchangedState(byPcs.topology(), before.topology()), before.topology()));
        deployed = InitialDefaults.afterChangeOf(before, OperatorSettings.keep(kept(), withState));
        changes = Differences.between(described.apply(before), described.apply(withState));
    }

    Design before() {
        return before;
    }

    Design after() {
        return after;
    }

    /// Returns the settings of operators that neither the script nor a step ends.
    List<OperatorSetting> kept() {
        return kept.stream().filter(setting -> !endedBySteps.contains(setting)).toList();
    }

    /// Returns the earlier design as the script finds it, after the steps that let Pacemaker manage what must move.
    Design prepared() {
        return OperatorSettings.hide(endedBySteps, before);
    }

    /// Returns the later design with what scripts keep of the earlier one: these settings, and the state that agents have written.
    Design deployed() {
        return deployed;
    }

    List<ObjectChange> changes() {
        return changes;
    }

    List<ObjectChange> applied() {
        return applied.get();
    }

    private List<ObjectChange> withoutKeptSettings() {
        if (kept.isEmpty()) {
            return changes;
        }
        Set<ObjectKey> listed = changes.stream().map(ObjectChange::key).collect(Collectors.toSet());
        return Differences.between(described.apply(before), described.apply(deployed)).stream()
                .filter(change -> listed.contains(change.key())).toList();
    }

    ScsiDeviceUpdates diskUpdates() {
        return diskUpdates.get();
    }

    ExportResult script(Design earlier, Design later, ExportOptions options) {
        return ChangeScript.of(described.apply(earlier), described.apply(later), changes, kept, status, options);
    }

    /// Returns the manual steps, with the functions of the script between them.
    public StepList steps() {
        return applied().isEmpty() ? StepList.NONE
                : ChangeScript.steps(described.apply(before), described.apply(OperatorSettings.keep(kept, after)), applied(), status);
    }
}
