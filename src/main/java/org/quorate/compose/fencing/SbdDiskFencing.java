package org.quorate.compose.fencing;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;

/// Makes SBD disks the last fencing level of nodes, as "Set up fencing" does. The disks replace diskless SBD.
public final class SbdDiskFencing {

    private SbdDiskFencing() {
    }

    /// @param disks the device paths of all disks
    /// @param names the nodes, including those that SBD already fences
    public static Design added(Design design, List<String> disks, List<String> names) {
        Facts facts = Facts.of(design.topology());
        List<Node> nodes = names.stream().flatMap(name -> facts.nodes().find(name).stream()).toList();
        // A setup gives a level only to those nodes for which it is new.
        List<Node> fenced = nodes.stream().filter(facts.fencing()::isByDisk).toList();
        List<Node> others = nodes.stream().filter(node -> !fenced.contains(node)).toList();
        Design changed = design;
        for (List<Node> group : List.of(fenced, others)) {
            changed = group.isEmpty() ? changed : setUp(changed, disks, group);
        }
        return disks.size() > 1 ? withoutMonitors(changed) : changed;
    }

    /// The monitor of the fence device fails with any one disk, although sbd can still fence with the others (FEN-54).
    private static Design withoutMonitors(Design design) {
        Design changed = design;
        for (FenceDevice device : Facts.of(design.topology()).fencing().devices()) {
            if (device.agent() == FenceAgent.SBD) {
                changed = Changes.element(changed, device.primitive().id(), Primitive.class, SbdDiskFencing::withoutMonitor);
            }
        }
        return changed;
    }

    private static Primitive withoutMonitor(Primitive device) {
        List<Operation> others = device.operationSet().list().stream().filter(each -> !each.name().equals("monitor")).toList();
        return device.withOperationSet(device.operationSet().withList(others));
    }

    private static Design setUp(Design design, List<String> disks, List<Node> nodes) {
        FencingSetup setup = FencingSetup.of(design, Facts.of(design.topology())).forNodes(nodes).with(FencingSetup.Consent.OVERRIDE);
        // Without any fence device, a setup proposes a first level. It would stay empty.
        if (design.topology().fenceDevices().findAny().isEmpty() && sbdLevel(setup).isEmpty() && !setup.levels().isEmpty()) {
            setup = setup.removing(0);
        }
        if (sbdLevel(setup).isEmpty()) {
            setup = setup.adding(FencingMethod.SBD_DISK);
        }
        return setup.with(sbdLevel(setup).orElseThrow(), PlannedLevel.Setting.DISKS, String.join(",", disks)).result().design();
    }

    private static OptionalInt sbdLevel(FencingSetup setup) {
        return IntStream.range(0, setup.levels().size()).filter(index -> setup.levels().get(index).method().isSbd()).findFirst();
    }
}
