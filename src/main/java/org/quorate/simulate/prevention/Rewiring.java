package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.FenceWiring;
import org.quorate.analysis.Node;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// What a node's new outlets mean for its fencing: the devices of the new PDUs take the places of those of the old ones; where a new PDU
/// has no device, the level goes.
public final class Rewiring {

    private final Node node;
    private final Map<ElementId, Optional<ElementId>> units = new LinkedHashMap<>();

    public Rewiring(Node node) {
        this.node = node;
    }

    /// @param unit empty: no PDU takes its place
    public void replace(ElementId old, Optional<ElementId> unit) {
        units.put(old, unit);
    }

    /// @param design in which the node's host has its new supplies
    public Design in(Design design) {
        Facts facts = Facts.of(design.topology());
        Map<String, Optional<String>> devices = new LinkedHashMap<>();
        units.forEach((old, unit) -> device(facts, old).filter(device -> device.reach(node.name()) == FenceDevice.Reach.YES)
                .ifPresent(device -> devices.put(device.name(), unit.flatMap(id -> device(facts, id)).map(FenceDevice::name))));
        Design wired = design;
        for (String old : devices.keySet()) {
            wired = targets(wired, old, Optional.empty());
        }
        for (ElementId unit : units.values().stream().flatMap(Optional::stream).distinct().toList()) {
            Optional<FenceDevice> device = device(facts, unit).filter(each -> devices.containsValue(Optional.of(each.name())));
            wired = device.isPresent() ? switched(wired, unit, device.get()) : wired;
        }
        for (FencingLevel level : facts.fencing().levels(node.name())) {
            wired = level.target() instanceof FencingLevel.NodeTarget ? level(wired, level, devices) : wired;
        }
        // A PDU device without a host map would claim every node.
        List<ElementId> emptied = Facts.of(wired.topology()).fencing().devices().stream()
                .filter(device -> devices.containsKey(device.name()) && !device.listed()).map(device -> device.primitive().id()).toList();
        return emptied.isEmpty() ? wired : Edit.remove("", emptied).apply(wired);
    }

    private static Optional<FenceDevice> device(Facts facts, ElementId pdu) {
        FenceWiring wiring = facts.fencePaths().wiring();
        return facts.fencing().devices().stream().filter(device -> device.agent() == org.quorate.analysis.FenceAgent.OUTLET
                && wiring.pdu(device).map(Pdu::id).filter(pdu::equals).isPresent()).findFirst();
    }

    private static Design level(Design design, FencingLevel level, Map<String, Optional<String>> devices) {
        List<String> names = new ArrayList<>();
        level.devices().forEach(name -> devices.getOrDefault(name, Optional.of(name)).ifPresent(names::add));
        return names.size() < level.devices().size() ? Edit.remove("", List.of(level.id())).apply(design)
                : Changes.element(design, level.id(), FencingLevel.class, each -> each.withDevices(names.stream().distinct().toList()));
    }

    /// Where another node is fenced by switching off just these PDUs, this one gets that level too, if its own levels have room for it.
    /// A level that switches only some of them gets the rest.
    /// Without levels it gets none: the first one would put its other devices out of use.
    ///
    /// @param pdus all that the node's host draws from
    public Design likeOthers(Design design, List<ElementId> pdus) {
        Facts facts = Facts.of(design.topology());
        Map<ElementId, FenceDevice> devices = new LinkedHashMap<>();
        pdus.forEach(pdu -> device(facts, pdu).ifPresent(device -> devices.put(pdu, device)));
        Set<String> names = devices.values().stream().map(FenceDevice::name).collect(Collectors.toSet());
        List<FencingLevel> own = facts.fencing().levels(node.name());
        if (!devices.keySet().containsAll(pdus) || own.isEmpty() || own.stream().anyMatch(level -> !(level.target() instanceof FencingLevel.NodeTarget))) {
            return design;
        }
        List<FencingLevel> begun = own.stream().filter(level -> level.devices().stream().anyMatch(names::contains)).toList();
        Optional<Design> levelled = begun.isEmpty()
                ? design.topology().all(FencingLevel.class)
                        .filter(level -> Set.copyOf(level.devices()).equals(names) && own.stream().noneMatch(each -> each.index().equals(level.index())))
                        .findFirst().map(level -> Levels.at(design, node, own.getFirst().target(), level.index(), level.devices()))
                : begun.stream().filter(level -> names.containsAll(level.devices()) && level.devices().size() < names.size()).findFirst()
                        .map(level -> Edit.put("", level.withDevices(devices.values().stream().map(FenceDevice::name).toList())).apply(design));
        Design wired = levelled.orElse(design);
        for (Map.Entry<ElementId, FenceDevice> each : devices.entrySet()) {
            wired = levelled.isPresent() ? switched(wired, each.getKey(), each.getValue()) : wired;
        }
        return wired;
    }

    /// The PDU's device switches the host's outlets.
    private Design switched(Design design, ElementId unit, FenceDevice device) {
        Host host = numbered(design, design.topology().find(node.machine(), Host.class).orElseThrow(), unit);
        String outlets = host.supplies().stream().filter(supply -> supply.source().equals(Optional.of(unit)))
                .flatMap(supply -> supply.outlet().stream()).collect(Collectors.joining(","));
        return targets(Edit.put("", host).apply(design), device.name(), Optional.of(outlets));
    }

    /// The host's supplies at a PDU get the outlets after the last one that is in use.
    public static Host numbered(Design design, Host host, ElementId unit) {
        int last = lastOutlet(design, unit);
        List<PowerSupply> supplies = new ArrayList<>();
        for (PowerSupply supply : host.supplies()) {
            boolean open = supply.source().equals(Optional.of(unit)) && supply.outlet().isEmpty();
            supplies.add(open ? new PowerSupply(supply.source(), Optional.of(Integer.toString(++last))) : supply);
        }
        return host.withSupplies(supplies);
    }

    /// The highest number of an outlet that something draws from or that the PDU's device switches; 0 where none is known.
    public static int lastOutlet(Design design, ElementId unit) {
        Stream<String> drawn = design.topology().all(Equipment.class).flatMap(each -> each.supplies().stream())
                .filter(supply -> supply.source().equals(Optional.of(unit))).flatMap(supply -> supply.outlet().stream());
        Stream<String> switched = device(Facts.of(design.topology()), unit).stream()
                .flatMap(device -> device.ports().values().stream()).flatMap(List::stream);
        return Stream.concat(drawn, switched).filter(port -> port.matches("\\d{1,4}")).mapToInt(Integer::parseInt).max().orElse(0);
    }

    /// @param outlets those of the node; empty: the device fences it no longer
    private Design targets(Design design, String device, Optional<String> outlets) {
        return design.topology().named(Primitive.class, device).map(primitive -> Edit.put("", mapped(primitive, outlets)).apply(design)).orElse(design);
    }

    /// `node1:1;node2:2`, or the list of names where there is no map
    private Primitive mapped(Primitive device, Optional<String> outlets) {
        boolean byMap = device.parameter("pcmk_host_map").isPresent() || device.parameter("pcmk_host_list").isEmpty();
        String parameter = byMap ? "pcmk_host_map" : "pcmk_host_list";
        List<String> others = Stream.of(device.parameter(parameter).orElse("").split(byMap ? "[;\\s]+" : "[,;\\s]+"))
                .filter(entry -> !entry.isEmpty() && !entry.split("[:=]", 2)[0].equalsIgnoreCase(node.name())).collect(Collectors.toCollection(ArrayList::new));
        outlets.ifPresent(own -> others.add(byMap ? node.name() + ":" + own : node.name()));
        String text = String.join(byMap ? ";" : ",", others);
        return device.withInstanceAttributes(
                NvSet.with(device.instanceAttributes(), parameter, Optional.of(text).filter(each -> !each.isEmpty()).map(Value::of)));
    }
}
