package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Design;
import org.quorate.text.Names;

/// Ends maintenance and unmanaged states that are in the way of a change. Pacemaker does not stop an unmanaged resource. After its node
/// has left, that resource would run twice.
final class ManagingSteps {

    private ManagingSteps() {
    }

    /// @param leaving the nodes of any kind that the change removes
    static List<ManualStep> of(Design before, Design after, List<String> leaving) {
        List<ManualStep> steps = new ArrayList<>();
        String nodes = Names.listed(leaving, leaving.size());
        for (OperatorSettings.Unmanaged setting : OperatorSettings.unmanaged(after.topology(), before.topology())) {
            SettingOwner owner = setting.owner();
            if (setting.isRemoved()) {
                String what = owner.kind() == SettingOwner.Kind.NODE ? "End the maintenance of %s, or its resources keep running"
                        : "Let Pacemaker manage %s, or it keeps running";
                steps.add(ManualStep.before(what.formatted(owner.name()) + " after the removal: " + setting.command()));
            } else if (!leaving.isEmpty() && owner.kind() == SettingOwner.Kind.CLUSTER) {
                steps.add(ManualStep.before("End maintenance mode, so that resources can leave %s: %s".formatted(nodes, setting
                        .command())));
            } else if (!leaving.isEmpty() && owner.kind() == SettingOwner.Kind.RESOURCE) {
                steps.add(ManualStep.before("If pcs status shows %s on %s, let Pacemaker manage it, so that it can leave: %s"
                        .formatted(owner.name(), nodes, setting.command())));
            }
        }
        return steps;
    }
}
