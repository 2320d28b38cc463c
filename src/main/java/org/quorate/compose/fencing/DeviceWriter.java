package org.quorate.compose.fencing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Fencing;
import org.quorate.analysis.Node;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.model.ElementId;
import org.quorate.model.FenceDevices;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.HostLists;

/// Provides the fence devices of a level for a node. Reuses existing devices, and changes only the values that the user has changed.
final class DeviceWriter {

    private static final String HOST_LIST = "pcmk_host_list";
    private static final String HOST_MAP = "pcmk_host_map";

    private final FencingSetup setup;
    private final ExistingFencing existing;
    private final FencingDraft draft;
    private final HardwareWriter hardware;

    /// The names of new devices that several nodes share, by method and PDU name or address.
    private final Map<List<Object>, String> created = new HashMap<>();

    DeviceWriter(FencingSetup setup, FencingDraft draft, HardwareWriter hardware) {
        this.setup = setup;
        this.draft = draft;
        this.hardware = hardware;
        existing = setup.existing();
    }

    /// The level must be complete for the node.
    List<String> provide(PlannedLevel level, Node node) {
        List<String> present = existing.of(node).devices(level.method());
        boolean stays = !present.isEmpty() && !setup.isEdited(level, node);
        return switch (level.method()) {
            case IPMI -> stays && existing.bmcDevice(node)
                    .filter(device -> device.address().isPresent() || setup.values(node).bmc().isEmpty()).isPresent()
                            ? present : List.of(bmc(level, node));
            case PDU -> setup.values(node).outlets().isEmpty() ? present
                    : setup.values(node).pdus().stream().map(pdu -> pdu(level, node, pdu)).toList();
            case HYPERVISOR -> stays ? present : List.of(hypervisor(level, node));
            case SCSI, SBD_DISK -> present.isEmpty() ? List.of(shared(level, node)) : present;
            case WATCHDOG -> present.isEmpty() ? List.of(Fencing.WATCHDOG) : present;
            case OTHER -> present;
        };
    }

    private String bmc(PlannedLevel level, Node node) {
        String address = setup.values(node).bmc();
        Optional<FenceDevice> own = existing.bmcDevice(node).filter(device -> List.of(node).containsAll(existing.users(device.name())));
        own.ifPresent(device -> setAddress(device, address));
        return own.map(FenceDevice::name).orElseGet(() -> {
            String name = draft.freeName("fence-" + node.name());
            return add(level,
                    FenceDevices.byController(draft.freeId(Primitive.class, name), name, node.name(), Optional.of(address), List.of()));
        });
    }

    private String pdu(PlannedLevel level, Node node, String pdu) {
        List<FenceDevice> devices = existing.pduDevices(pdu);
        String address = setup.pduAddress(pdu);
        devices.stream().filter(device -> device.address().isEmpty() || !address.equals(existing.pduAddress(pdu)))
                .forEach(device -> setAddress(device, address));
        Optional<FenceDevice> reused = devices.stream().filter(device -> device.targets().contains(node.name())).findFirst()
                .or(() -> devices.stream().filter(device -> ExistingFencing.fixedPort(device).isEmpty()).findFirst());
        String name = reused.map(FenceDevice::name).orElseGet(() -> create(level, pdu, "fence-" + pdu, address, hardware.pdu(pdu)));
        List<String> numbers = setup.values(node).numbers(pdu);
        if (!numbers.equals(existing.values(node).numbers(pdu))
                || reused.filter(device -> !ExistingFencing.ports(device, node).isEmpty()).isEmpty()) {
            setPorts(name, node, String.join(",", numbers));
        }
        return name;
    }

    private String hypervisor(PlannedLevel level, Node node) {
        String address = level.needsAddress() ? setup.values(node).hypervisor() : "";
        Optional<FenceDevice> reused = existing.devices(node, FencingMethod.HYPERVISOR)
                .filter(device -> device.address().orElse("").equals(address) || existing.users(device.name()).stream()
                        .allMatch(user -> setup.nodes().contains(user) && setup.values(user).hypervisor().equals(address)))
                .findFirst()
                .or(() -> existing.devices(FencingMethod.HYPERVISOR)
                        .filter(device -> device.address().orElse("").equals(address) && ExistingFencing.fixedPort(device).isEmpty())
                        .findFirst());
        reused.ifPresent(device -> setAddress(device, address));
        // A host map ends the query for targets, so the other nodes must be listed.
        reused.filter(device -> !device.listed() && !setup.values(node).vm().equals(node.name()))
                .ifPresent(device -> existing.users(device.name()).forEach(user -> list(device.name(), user)));
        String name = reused.map(FenceDevice::name).orElseGet(() -> create(level, address, "fence-hypervisor", address, Optional.empty()));
        if (reused.filter(device -> setup.values(node).vm().equals(existing.values(node).vm()) && existing.of(node).uses(device.name())
                || !device.listed() && setup.values(node).vm().equals(node.name())).isEmpty()) {
            setPorts(name, node, setup.values(node).vm().replaceAll("[ :=;,]", "\\\\$0"));
        }
        return name;
    }

    /// One device for all nodes.
    private String shared(PlannedLevel level, Node node) {
        boolean scsi = level.method() == FencingMethod.SCSI;
        Optional<FenceDevice> reused =
                existing.devices(level.method()).filter(device -> device.ports().isEmpty() && device.key().isEmpty()).findFirst();
        String name =
                reused.map(FenceDevice::name).orElseGet(() -> create(level, "", scsi ? "fence-scsi" : "fence-sbd", "", Optional.empty()));
        if (reused.isEmpty() && scsi) {
            draft.changeDevice(name, device -> device
                    .withMetaAttributes(NvSet.with(device.metaAttributes(), "provides", Optional.of(Value.of("unfencing")))));
        }
        if (reused.map(FenceDevice::listed).orElse(true)) {
            list(name, node);
        }
        return name;
    }

    /// Makes the watchdog device cover some nodes. A new device also lists the nodes that the watchdog covered without it.
    void watch(List<Node> nodes) {
        Optional<FenceDevice> present = existing.facts().fencing().device(Fencing.WATCHDOG);
        if (present.isEmpty()) {
            draft.put(FenceDevices.of(draft.freeId(Primitive.class, Fencing.WATCHDOG), Fencing.WATCHDOG,
                    FencingMethod.WATCHDOG.defaultAgent(), List.of(), Optional.empty()));
            existing.users(Fencing.WATCHDOG).forEach(node -> list(Fencing.WATCHDOG, node));
        }
        if (present.map(FenceDevice::listed).orElse(true)) {
            nodes.forEach(node -> list(Fencing.WATCHDOG, node));
        }
    }

    /// Writes the settings that the user has changed to a device that existed before.
    void update(PlannedLevel level, PlannedLevel read, String name) {
        if (existing.facts().fencing().device(name).isEmpty() || level.method() == FencingMethod.WATCHDOG) {
            return;
        }
        boolean otherAgent = !level.get(Setting.AGENT).equals(read.get(Setting.AGENT));
        for (Setting setting : level.used()) {
            draft.changeDevice(name, device -> level.get(setting)
                    .filter(value -> !read.get(setting).equals(Optional.of(value))
                            || otherAgent && DeviceSettings.read(device, setting).isEmpty())
                    .map(value -> DeviceSettings.write(device, setting, value)).orElse(device));
        }
    }

    private String create(PlannedLevel level, String unit, String wantedName, String address, Optional<ElementId> pdu) {
        return created.computeIfAbsent(List.of(level.method(), unit), _ -> {
            String name = draft.freeName(wantedName);
            return add(level, FenceDevices.of(draft.freeId(Primitive.class, name), name, level.agent().type(),
                    address.isEmpty() ? List.of() : List.of(Nv.of("ip", address)), pdu));
        });
    }

    /// Where the existing devices differ, a new device takes the agent and user of the first, and a secret with the default name.
    private String add(PlannedLevel level, Primitive bare) {
        Primitive device = bare;
        for (Setting setting : level.used()) {
            Optional<String> value = level.get(setting)
                    .or(() -> existing.devices(level.method()).filter(_ -> setting != Setting.SECRET)
                            .flatMap(other -> DeviceSettings.read(other.primitive(), setting).stream()).findFirst())
                    .or(() -> DeviceSettings.preset(level.method(), setting));
            if (value.isPresent()) {
                device = DeviceSettings.write(device, setting, value.get());
            }
        }
        draft.put(device);
        return device.name();
    }

    private void setAddress(FenceDevice device, String address) {
        if (!address.isEmpty() && !device.address().equals(Optional.of(address))) {
            draft.changeDevice(device.name(), each -> DeviceSettings.with(each, device.addressParameter(), address));
        }
    }

    private void setPorts(String name, Node node, String ports) {
        Optional<String> fixed = existing.facts().fencing().device(name).flatMap(ExistingFencing::fixedPort);
        if (fixed.isPresent()) {
            draft.changeDevice(name, device -> DeviceSettings.with(device, fixed.get(), ports));
            return;
        }
        String map = HostLists.mapWith(parameter(name, HOST_MAP), node.name(), ports);
        draft.changeDevice(name, device -> DeviceSettings.with(device, HOST_MAP, map));
    }

    private void list(String name, Node node) {
        String list = parameter(name, HOST_LIST);
        if (Stream.of(list.split("[\\s,;]+")).noneMatch(node.name()::equalsIgnoreCase)) {
            draft.changeDevice(name,
                    device -> DeviceSettings.with(device, HOST_LIST, list.isBlank() ? node.name() : list + "," + node.name()));
        }
    }

    /// The value in the draft, or else the one that the device inherits from a template or a shared set.
    private String parameter(String device, String name) {
        return draft.device(device).flatMap(own -> own.parameter(name))
                .or(() -> existing.facts().fencing().device(device).flatMap(effective -> effective.primitive().parameter(name))).orElse("");
    }
}
