package org.quorate.compose.fencing;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.FencingDraft;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// Provides the fence devices of a level for a node. Reuses existing devices, and changes only the values that the user has changed.
final class DeviceWriter {

    private static final List<String> TUNING = Stream.of("reboot", "off", "on", "monitor", "status", "list")
            .flatMap(action -> Stream.of("pcmk_" + action + "_timeout", "pcmk_" + action + "_retries")).toList();

    private final FencingSetup setup;
    private final ExistingFencing existing;
    private final FencingDraft draft;
    private final HardwareWriter hardware;

    /// The names of new devices that several nodes share, by method and PDU name or address.
    private final Map<List<Object>, String> created = new HashMap<>();
    /// The ports of each added node, by device name.
    private final Map<String, Map<String, List<String>>> newTargets = new LinkedHashMap<>();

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
            case SCSI, SBD_DISK, KDUMP -> present.isEmpty() ? List.of(shared(level, node)) : present;
            case WATCHDOG -> present.isEmpty() ? List.of(Fencing.WATCHDOG) : present;
            case OTHER -> present;
        };
    }

    private String bmc(PlannedLevel level, Node node) {
        String address = setup.values(node).bmc();
        Optional<FenceDevice> own = existing.bmcDevice(node).filter(device -> List.of(node).containsAll(existing.users(device.name())));
        own.ifPresent(device -> setAddress(device, address));
        return own.map(FenceDevice::name).orElseGet(() -> {
            String name = add(level, node.name(), address, Optional.empty());
            target(name, node, List.of());
            return name;
        });
    }

    private String pdu(PlannedLevel level, Node node, String pdu) {
        List<FenceDevice> devices = existing.pduDevices(pdu);
        String address = setup.pduAddress(pdu);
        devices.stream().filter(device -> device.address().isEmpty() || !address.equals(existing.pduAddress(pdu)))
                .forEach(device -> setAddress(device, address));
        Optional<FenceDevice> reused = devices.stream().filter(device -> device.targets().contains(node.name())).findFirst()
                .or(() -> devices.stream().filter(device -> ExistingFencing.fixedPort(device).isEmpty()).findFirst());
        String name = reused.map(FenceDevice::name).orElseGet(() -> create(level, pdu, pdu, address, hardware.pdu(pdu)));
        List<String> numbers = setup.values(node).numbers(pdu);
        if (!numbers.equals(existing.values(node).numbers(pdu))
                || reused.filter(device -> !ExistingFencing.ports(device, node).isEmpty()).isEmpty()) {
            setPorts(name, node, numbers);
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
        String name = reused.map(FenceDevice::name).orElseGet(() -> create(level, address, "hypervisor", address, Optional.empty()));
        if (reused.filter(device -> setup.values(node).vm().equals(existing.values(node).vm()) && existing.of(node).uses(device.name())
                || !device.listed() && setup.values(node).vm().equals(node.name())).isEmpty()) {
            setPorts(name, node, List.of(setup.values(node).vm()));
        }
        return name;
    }

    /// One device for all nodes.
    private String shared(PlannedLevel level, Node node) {
        String subject = switch (level.method()) {
            case SCSI -> "scsi";
            case KDUMP -> "kdump";
            default -> "sbd";
        };
        Optional<FenceDevice> reused = existing.devices(level.method())
                .filter(device -> device.ports().isEmpty() && device.key().isEmpty())
                .filter(device -> level.method() != FencingMethod.KDUMP || device.primitive().parameter("nodename").isEmpty()).findFirst();
        String name = reused.map(FenceDevice::name).orElseGet(() -> create(level, "", subject, "", Optional.empty()));
        if (reused.map(FenceDevice::listed).orElse(true)) {
            target(name, node, List.of());
        }
        return name;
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

    private String create(PlannedLevel level, String unit, String subject, String address, Optional<ElementId> pdu) {
        return created.computeIfAbsent(List.of(level.method(), unit), _ -> add(level, subject, address, pdu));
    }

    private String add(PlannedLevel level, String subject, String address, Optional<ElementId> pdu) {
        String name = draft.freeName(FenceDevices.nameFor(subject));
        String agent = level.method().logsIn() ? value(level, Setting.AGENT).orElseThrow() : level.method().defaultAgent();
        Primitive device = FenceDevices.create(draft.freeId(Primitive.class, name), name, agent, Optional.of(address), pdu);
        for (Setting setting : level.used()) {
            Optional<String> value = value(level, setting);
            if (value.isPresent()) {
                device = DeviceSettings.write(device, setting, value.get());
            }
        }
        draft.put(withTuningOfPeers(device, level));
        return name;
    }

    /// Adds the retries and timeouts on which all existing devices with the same method and agent agree.
    private Primitive withTuningOfPeers(Primitive device, PlannedLevel level) {
        List<Primitive> peers = existing.devices(level.method()).map(FenceDevice::primitive)
                .filter(peer -> peer.agent().equals(device.agent())).toList();
        Primitive tuned = device;
        for (String parameter : TUNING) {
            List<Optional<String>> values = peers.stream().map(peer -> peer.parameter(parameter)).distinct().toList();
            if (values.size() == 1 && values.getFirst().isPresent() && device.parameter(parameter).isEmpty()) {
                tuned = DeviceParameters.with(tuned, parameter, values.getFirst().get());
            }
        }
        return tuned;
    }

    /// Where the existing devices differ, a new device takes the agent and user of the first, and a secret with the default name.
    private Optional<String> value(PlannedLevel level, Setting setting) {
        return level.get(setting)
                .or(() -> existing.devices(level.method()).filter(_ -> setting != Setting.SECRET)
                        .flatMap(other -> DeviceSettings.read(other.primitive(), setting).stream()).findFirst())
                .or(() -> DeviceSettings.preset(level.method(), setting));
    }

    private void setAddress(FenceDevice device, String address) {
        if (!address.isEmpty() && !device.address().equals(Optional.of(address))) {
            draft.changeDevice(device.name(), each -> DeviceParameters.with(each, device.addressParameter(), address));
        }
    }

    private void setPorts(String name, Node node, List<String> ports) {
        existing.facts().fencing().device(name).flatMap(ExistingFencing::fixedPort).ifPresentOrElse(
                fixed -> draft.changeDevice(name, device -> DeviceParameters.with(device, fixed, String.join(",", ports))),
                () -> target(name, node, ports));
    }

    private void target(String name, Node node, List<String> ports) {
        newTargets.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(node.name(), ports);
    }

    /// Writes the targets of all provided devices.
    void writeTargets() {
        newTargets.forEach((name, added) -> draft.changeDevice(name, device -> {
            FenceTargets targets = targets(device);
            Map<String, List<String>> all = new LinkedHashMap<>();
            // A first list ends the query for targets, so it must have the nodes that the device found by their names.
            if (!targets.isClosed() && FencingMethod.of(existing.facts().agent(device)) != FencingMethod.PDU) {
                existing.users(name).forEach(user -> all.put(user.name(), List.of()));
            }
            all.putAll(added);
            return targets.extend(all);
        }));
    }

    FenceTargets targets(Primitive device) {
        return FenceTargets.of(device, existing.facts().agents().describe(device.agent()));
    }
}
