package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Names;

/// Ends maintenance and unmanaged states that are in the way of a change. Pacemaker does not stop an unmanaged resource. After its node
/// has left, that resource would run twice.
final class ManagingSteps {

    private final List<ManualStep> steps = new ArrayList<>();
    private final Set<String> endedKeys = new HashSet<>();

    ManagingSteps(Design before, Design after, Optional<Observed> status) {
        List<OperatorSettings.Unmanaged> settings = OperatorSettings.unmanaged(after.topology(), before.topology());
        if (settings.isEmpty()) {
            return;
        }
        Facts facts = Facts.of(before.topology(), status);
        Nodes remaining = Facts.of(after.topology()).nodes();
        List<String> leaving = facts.nodes().all().stream().map(Node::name).filter(name -> remaining.find(name).isEmpty()).toList();
        String nodes = Names.listed(leaving, leaving.size());
        for (OperatorSettings.Unmanaged setting : settings) {
            SettingOwner owner = setting.owner();
            if (setting.isRemoved()) {
                String what = owner.kind() == SettingOwner.Kind.NODE ? "End the maintenance of %s, or its resources keep running"
                        : "Let Pacemaker manage %s, or it keeps running";
                end(setting, what.formatted(owner.name()) + " after the removal");
            } else if (!leaving.isEmpty() && owner.kind() == SettingOwner.Kind.CLUSTER) {
                end(setting, "End maintenance mode, so that resources can leave " + nodes);
            } else if (!leaving.isEmpty()) {
                held(owner, facts).ifPresent(resource -> endIfOn(leaving, resource, setting, facts));
            }
        }
    }

    /// Returns the resource that must not move while a setting lasts. The VM of a guest node would take the unmanaged services along.
    private static Optional<String> held(SettingOwner owner, Facts facts) {
        if (owner.kind() == SettingOwner.Kind.RESOURCE) {
            return Optional.of(owner.name());
        }
        return facts.topology().all(Primitive.class).filter(vm -> vm.guestNode().equals(Optional.of(owner.name()))).map(Primitive::name)
                .findFirst();
    }

    /// Without a status, the administrator must look where the resource runs.
    private void endIfOn(List<String> leaving, String resource, OperatorSettings.Unmanaged setting, Facts facts) {
        String nodes = Names.listed(leaving, leaving.size());
        boolean isOfNode = setting.owner().kind() == SettingOwner.Kind.NODE;
        String owner = setting.owner().name();
        Optional<Boolean> leaves = FoundState.of(facts).map(found -> runsOn(resource, leaving, facts, found.placement()));
        if (leaves.isEmpty()) {
            String remedy = isOfNode ? "end the maintenance of %s, so that the VM".formatted(owner) : "let Pacemaker manage it, so that it";
            steps.add(ManualStep.before("If pcs status shows %s on %s, %s can leave: %s".formatted(resource, nodes, remedy, setting
                    .command())));
        } else if (leaves.get()) {
            String form = isOfNode ? "End the maintenance of %s, so that its VM can leave %s"
                    : "Let Pacemaker manage %s, so that it can leave %s";
            end(setting, form.formatted(owner, nodes));
        }
    }

    List<ManualStep> all() {
        return steps;
    }

    /// Returns the keys of the settings that the steps end in any case.
    Set<String> endedKeys() {
        return endedKeys;
    }

    private void end(OperatorSettings.Unmanaged setting, String instruction) {
        steps.add(ManualStep.before(instruction + ": " + setting.command()));
        endedKeys.add(setting.key());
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
