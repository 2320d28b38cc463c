package org.quorate.simulate.fencing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.FencingDraft;
import org.quorate.fencing.Outlets;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Plugs power cords into free outlets, and keeps PDU fencing able to cut all cords of each host.
public final class PowerCords {

    private final Design design;
    private final Facts facts;
    private final PowerSources sources;
    private final Map<ElementId, Equipment> changed = new LinkedHashMap<>();
    private final List<Assumed> assumed = new ArrayList<>();

    /// @param facts of the design
    public PowerCords(Design design, Facts facts) {
        this.design = design;
        this.facts = facts;
        sources = new PowerSources(facts);
    }

    /// Connects a power supply. It gets an outlet if the object has known outlets, or is fenced through a PDU.
    ///
    /// @param supply from 0; the number of supplies adds one
    public PowerCords plug(Equipment equipment, int supply, ElementId source) {
        boolean hasOutlets = equipment.supplies().stream().anyMatch(each -> each.outlet().isPresent());
        return plug(equipment, supply, source, hasOutlets || pduDevice(equipment).isPresent());
    }

    /// Gives each power supply of a new object an outlet on its PDU.
    public PowerCords numberOutlets(Equipment equipment) {
        for (int supply = 0; supply < equipment.supplies().size(); supply++) {
            PowerSupply present = equipment.supplies().get(supply);
            if (present.source().isPresent() && present.outlet().isEmpty()) {
                plug(equipment, supply, present.source().get(), true);
            }
        }
        return this;
    }

    private PowerCords plug(Equipment equipment, int supply, ElementId source, boolean needsOutlet) {
        List<PowerSupply> supplies = new ArrayList<>(changed.getOrDefault(equipment.id(), equipment).supplies());
        List<String> usual = supplies.stream().flatMap(each -> each.outlet().stream()).toList();
        Optional<Pdu> pdu = design.topology().find(source, Pdu.class).filter(_ -> needsOutlet);
        PowerSupply plugged = new PowerSupply(Optional.of(source), pdu.flatMap(each -> sources.freeOutlet(each, usual)));
        sources.occupy(plugged);
        if (plugged.outlet().isPresent()) {
            String unit = pdu.orElseThrow().name();
            String outlet = "%s of %s for %s".formatted(plugged.outlet().get(), unit, equipment.name());
            assumed.add(new Assumed(Assumed.OUTLET, outlet, List.of(unit, equipment.name())));
        }
        if (supply < supplies.size()) {
            supplies.set(supply, plugged);
        } else {
            supplies.add(plugged);
        }
        changed.put(equipment.id(), equipment.withSupplies(supplies));
        return this;
    }

    /// Returns the outlets that were chosen.
    public List<Assumed> assumed() {
        return List.copyOf(assumed);
    }

    /// Returns a PDU device that fences the node of a host.
    private Optional<FenceDevice> pduDevice(Equipment equipment) {
        return facts.nodes().on(equipment.id()).flatMap(node -> facts.fencing().covering(node.name())
                .filter(device -> device.agent() == FenceAgent.OUTLET && device.reach(node.name()) == FenceDevice.Reach.YES).findFirst());
    }

    public Design build() {
        Design plugged = Edit.put("", List.copyOf(changed.values())).apply(design);
        Map<Node, Host> fenced = new LinkedHashMap<>();
        for (Equipment equipment : changed.values()) {
            if (equipment instanceof Host host && pduDevice(host).isPresent()) {
                fenced.put(facts.nodes().on(host.id()).orElseThrow(), host);
            }
        }
        return fenced.isEmpty() ? plugged : FencingBuilder.complete(design, followed(withDevices(plugged, fenced), fenced));
    }

    /// Gives each PDU without a fence device a copy of the device that already fences one of its hosts.
    private Design withDevices(Design plugged, Map<Node, Host> fenced) {
        FencingDraft draft = new FencingDraft(plugged);
        for (Pdu pdu : plugged.topology().all(Pdu.class).toList()) {
            Map<String, List<String>> outlets = new LinkedHashMap<>();
            fenced.forEach((node, host) -> outlets.put(node.name(), Outlets.on(pdu, host)));
            outlets.values().removeIf(List::isEmpty);
            if (outlets.isEmpty() || sources.device(pdu.id()).isPresent()) {
                continue;
            }
            Node first = facts.nodes().find(outlets.keySet().iterator().next()).orElseThrow();
            FenceDevice model = pduDevice(Objects.requireNonNull(fenced.get(first))).orElseThrow();
            String name = draft.freeName(FenceDevices.nameFor(pdu.name()));
            Primitive copy = FenceDevices.copy(draft.freeId(Primitive.class, name), name,
                    FenceTargets.of(model.primitive(), model.description()), first.name(), pdu.address().orElse(""));
            Primitive.Wiring wiring = new Primitive.Wiring(Optional.of(pdu.id()), Optional.empty(), Optional.empty());
            draft.put(FenceTargets.of(copy, model.description()).set(outlets).withWiring(Optional.of(wiring)));
        }
        return draft.design();
    }

    private Design followed(Design plugged, Map<Node, Host> fenced) {
        Facts now = Facts.of(plugged.topology());
        FencingDraft draft = new FencingDraft(plugged);
        OutletFencing fencing = new OutletFencing(now, id -> draft.device(plugged.topology().find(id).orElseThrow().name()).orElseThrow(),
                draft::put);
        fenced.forEach((node, host) -> fencing.follow(node.name(), design.topology().find(host.id(), Host.class).orElseThrow(), host));
        followInSharedLevels(now, fenced.keySet(), draft);
        // Without a level, Pacemaker would use only one of the PDUs.
        List<Node> withoutLevels = fenced.keySet().stream().filter(node -> now.fencing().levels(node.name()).isEmpty()).toList();
        return withoutLevels.isEmpty() ? draft.design() : new FencingBuilder(draft.design()).addOutlets(withoutLevels).build();
    }

    /// Updates a PDU level that targets a pattern or an attribute, if all its nodes have the same PDUs.
    private static void followInSharedLevels(Facts now, Set<Node> nodes, FencingDraft draft) {
        PowerSources sources = new PowerSources(now);
        List<FencingLevel> shared = nodes.stream().flatMap(node -> now.fencing().levels(node.name()).stream()).distinct()
                .filter(level -> !(level.target() instanceof FencingLevel.NodeTarget) && isOfPdus(level, now)).toList();
        for (FencingLevel level : shared) {
            List<List<Pdu>> pdus = now.nodes().all().stream().filter(node -> now.fencing().levels(node.name()).contains(level))
                    .flatMap(node -> now.topology().find(node.machine(), Host.class).stream())
                    .map(host -> Outlets.pdusOf(host, now.topology())).distinct().toList();
            if (pdus.size() == 1 && !pdus.getFirst().isEmpty()) {
                draft.put(level.withDevices(
                        pdus.getFirst().stream().flatMap(pdu -> sources.device(pdu.id()).stream()).map(FenceDevice::name).toList()));
            }
        }
    }

    private static boolean isOfPdus(FencingLevel level, Facts facts) {
        return level.devices().stream()
                .allMatch(name -> facts.fencing().device(name).filter(device -> device.agent() == FenceAgent.OUTLET).isPresent());
    }
}
