package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.Site;

/// Context menu actions of an object. Each action applies one palette item to the object.
public final class ContextActions {

    private final Draft draft;
    private final Element element;

    /// @param words `Add BMC fence device`
    public record Deed(PaletteItem item, String words) {
    }

    private ContextActions(Draft draft, Element element) {
        this.draft = draft;
        this.element = element;
    }

    public static List<Deed> of(Design design, Facts facts, ElementId id) {
        return design.topology().find(id).stream().flatMap(element -> new ContextActions(new Draft(design, facts), element).usual())
                .filter(deed -> !PaletteDrop.of(design, facts, deed.item(), Optional.of(id)).choices().isEmpty()).toList();
    }

    private Stream<Deed> usual() {
        return switch (element) {
            case Site _ -> Stream.of(new Deed(PaletteItem.RACK, "Add rack"), new Deed(PaletteItem.CLUSTER_NODE, "Add cluster node"));
            case Rack _ -> Stream.of(new Deed(PaletteItem.CLUSTER_NODE, "Add cluster node"),
                    new Deed(PaletteItem.REMOTE_NODE, "Add remote node"),
                    new Deed(PaletteItem.PDU, "Add PDU"));
            case Pdu _ -> Stream.of(new Deed(PaletteItem.FENCE_DEVICE, "Add PDU fence device"));
            case Machine machine when draft.role(machine) == MachineRole.OUTSIDE ->
                    Stream.of(new Deed(PaletteItem.CLUSTER_NODE, "Use as cluster node"),
                            new Deed(PaletteItem.REMOTE_NODE, "Use as remote node"));
            case Machine machine ->
                    Stream.concat(fencing(machine), Stream.of(new Deed(PaletteItem.GUEST_NODE, "Add guest node"),
                            new Deed(PaletteItem.MANAGED_VM, "Add managed VM"),
                            new Deed(PaletteItem.SERVICE, "Add service…")));
            default -> Stream.empty();
        };
    }

    /// where nothing fences it in that way yet
    private Stream<Deed> fencing(Machine machine) {
        FenceAgent agent = machine instanceof Host ? FenceAgent.CONTROLLER : FenceAgent.HYPERVISOR;
        Optional<Node> open = draft.nodeOn(machine).filter(node -> draft.facts().fencing().devices().stream()
                .noneMatch(device -> device.agent() == agent && device.targets().contains(node.name())));
        return open.stream().map(_ -> new Deed(PaletteItem.FENCE_DEVICE,
                machine instanceof Host ? "Add BMC fence device" : "Add hypervisor fence device"));
    }
}
