package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Observed;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Names;

/// Ends maintenance and unmanaged states that are in the way of a change. Pacemaker does not stop an unmanaged resource. After its node
/// has left, that resource would run twice.
final class ManagingSteps {

    private ManagingSteps() {
    }

    /// @param leaving the nodes of any kind that the change removes
    static List<ManualStep> of(Design before, Design after, Optional<Observed> status, List<String> leaving) {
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
                Facts facts = Facts.of(before.topology(), status);
                Optional<Boolean> leaves = FoundState.of(facts).map(found -> runsOn(owner.name(), leaving, facts, found.placement()));
                String form = leaves.isPresent() ? "Let Pacemaker manage %s, so that it can leave %s: %s"
                        : "If pcs status shows %s on %s, let Pacemaker manage it, so that it can leave: %s";
                if (leaves.orElse(true)) {
                    steps.add(ManualStep.before(form.formatted(owner.name(), nodes, setting.command())));
                }
            }
        }
        return steps;
    }

    /// Whether a part of a resource runs on one of the nodes, or in a guest node there.
    private static boolean runsOn(String resource, List<String> nodes, Facts facts, Placement placement) {
        Set<String> places = new HashSet<>(nodes);
        facts.topology().all(Primitive.class).filter(vm -> placement.node(vm.name()).filter(nodes::contains).isPresent())
                .forEach(vm -> vm.guestNode().ifPresent(places::add));
        List<String> parts = facts.resources().find(resource).stream().flatMap(facts.resources()::primitives).map(Primitive::name).toList();
        return placement.nodes().entrySet().stream().anyMatch(
                placed -> parts.contains(Assignment.resource(placed.getKey())) && placed.getValue().filter(places::contains).isPresent());
    }
}
