package org.quorate.compose.copying;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.naming.CopyNames;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.FencingDraft;
import org.quorate.fencing.Outlets;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Numbers;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.simulate.fencing.PowerSources;

/// Gives the duplicate of a node the fencing methods of its peer, in the same order.
final class PeerFencing {

    private final Draft original;
    private final Node peer;
    private final Draft copied;
    private final Node node;
    private final FencingDraft draft;
    private final List<Assumed> assumed = new ArrayList<>();

    /// @param copied has the new node, with its outlets
    PeerFencing(Draft original, Node peer, Draft copied, Node node) {
        this.original = original;
        this.peer = peer;
        this.copied = copied;
        this.node = node;
        List<ElementId> levels = copied.all(FencingLevel.class).map(Element::id).filter(this::isNew).toList();
        draft = new FencingDraft(Edit.remove("", levels).apply(copied.design()));
    }

    private boolean isNew(ElementId id) {
        return !original.topology().elements().contains(id);
    }

    /// Returns an edit that replaces the design.
    Edit edit() {
        Fencing fencing = original.facts().fencing();
        Map<String, List<String>> counterparts = new HashMap<>(Map.of(Fencing.WATCHDOG, List.of(Fencing.WATCHDOG)));
        List<FenceDevice> devices = fencing.covering(peer.name()).toList();
        devices.forEach(device -> counterparts.put(device.name(), counterparts(device)));
        for (FencingLevel level : fencing.levels(peer.name())) {
            List<List<String>> names = level.devices().stream().map(name -> counterparts.getOrDefault(name, List.of())).toList();
            boolean isInherited = !(level.target() instanceof FencingLevel.NodeTarget) && copied.facts().fencing().levels(node.name())
                    .contains(level);
            if (!isInherited && names.stream().noneMatch(List::isEmpty)) {
                draft.addLevel(node.name(), new FencingLevel.NodeTarget(node.name()), Numbers.integer(level.index()).orElseThrow(),
                        names.stream().flatMap(List::stream).distinct().toList());
            }
        }
        boolean usesPdus = devices.stream().anyMatch(device -> device.agent() == FenceAgent.OUTLET);
        Design fenced = usesPdus ? new FencingBuilder(draft.design()).addOutlets(List.of(node)).build() : draft.design();
        Design complete = FencingBuilder.complete(original.design(), fenced);
        return Edit.of("", _ -> complete).assuming(assumed);
    }

    /// Returns the devices that do for the new node what a device does for the peer; none if a value is unknown.
    private List<String> counterparts(FenceDevice device) {
        return switch (device.agent()) {
            case CONTROLLER -> bmcDevice(device).stream().toList();
            case OUTLET -> pduDevices();
            case WATCHDOG -> List.of(device.name());
            default -> sharedDevice(device).stream().toList();
        };
    }

    private Host host() {
        return copied.topology().find(node.machine(), Host.class).orElseThrow();
    }

    private List<String> pduDevices() {
        PowerSources sources = new PowerSources(copied.facts());
        List<Pdu> pdus = Outlets.pdusOf(host(), copied.topology());
        List<String> names = pdus.stream().flatMap(pdu -> sources.device(pdu.id()).stream()).map(FenceDevice::name).toList();
        return names.size() == pdus.size() ? names : List.of();
    }

    private Optional<String> sharedDevice(FenceDevice device) {
        FenceTargets targets = FenceTargets.of(draft.device(device.name()).orElseThrow(), device.description());
        if (!targets.isClosed() || duplicate(device).isPresent()) {
            return duplicate(device).map(Element::name).or(() -> Optional.of(device.name()));
        }
        Optional<Primitive> extended = targets.add(node.name());
        extended.ifPresent(draft::put);
        return extended.map(Element::name);
    }

    private Optional<Primitive> duplicate(FenceDevice device) {
        return copied.topology().fenceDevices().filter(each -> isNew(each.id()) && each.agent().equals(device.primitive().agent()))
                .findFirst();
    }

    private Optional<String> bmcDevice(FenceDevice model) {
        Optional<String> address = model.address().map(this::nextAddress);
        if (address.isEmpty()) {
            return Optional.empty();
        }
        assumed.add(new Assumed("BMC address", "%s for %s".formatted(address.get(), node.name()), List.of(node.name())));
        Optional<ManagementController> bmc = host().controller();
        draft.put(host().withController(bmc.map(each -> each.withAddress(address))));
        String name = duplicate(model).map(Element::name).orElseGet(() -> draft.freeName(FenceDevices.nameFor(node.name())));
        ElementId id = duplicate(model).map(Element::id).orElseGet(() -> draft.freeId(Primitive.class, name));
        draft.put(FenceDevices.copy(id, name, FenceTargets.of(model.primitive(), model.description()), node.name(), address.get()));
        return Optional.of(name);
    }

    /// Continues a row of IP addresses or of host names.
    private String nextAddress(String ofPeer) {
        String named = CopyNames.speakingOf(ofPeer, peer.name(), node.name());
        return copied.fresh().address(List.of(ofPeer)).orElse(named.equals(ofPeer) ? node.name() + "-bmc" : named);
    }
}
