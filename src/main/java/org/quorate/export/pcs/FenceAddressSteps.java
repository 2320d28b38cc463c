package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Primitive;
import org.quorate.text.Names;

/// The manual steps for the new address of a BMC or PDU. It has only one, so its fence devices fail between that change and the push.
/// The address changes first: the push restarts the devices, and a failed start would ban them from all nodes.
final class FenceAddressSteps {

    /// A fence device whose address the script changes.
    private record Redirected(String device, String oldAddress) {
    }

    private FenceAddressSteps() {
    }

    static List<ManualStep> between(Facts before, Facts after, HardwareMatch hardware) {
        Map<String, List<Redirected>> redirected = redirected(before, after);
        Map<String, PhysicalElement> earlierUnits = units(before);
        List<ManualStep> steps = new ArrayList<>();
        for (Map.Entry<String, PhysicalElement> entry : units(after).entrySet()) {
            PhysicalElement unit = entry.getValue();
            Optional<PhysicalElement> earlier = hardware.earlier(unit);
            List<Redirected> devices = redirected.getOrDefault(entry.getKey(), List.of());
            // A cluster's files have the old address only in the device. That of another unit means that the device changes its target.
            Optional<String> ofDevices =
                    devices.stream().map(Redirected::oldAddress).filter(address -> !earlierUnits.containsKey(address)).findFirst();
            Optional<String> ofUnit = earlier.flatMap(FenceAddressSteps::address).filter(address -> !address.equals(entry.getKey()));
            Optional<String> old = ofUnit.or(() -> ofDevices);
            if (earlier.isPresent() && old.isPresent()) {
                // The change may only correct a wrong address in the devices.
                String exception = ofUnit.isEmpty() ? " Skip this step if it has the new address already." : "";
                steps.addAll(steps(unit, old.get(), entry.getKey(), devices.stream().map(Redirected::device).toList(), exception));
            }
        }
        return steps;
    }

    private static List<ManualStep> steps(PhysicalElement unit, String old, String now, List<String> devices, String exception) {
        String change =
                "Change the address of %s %s from %s to %s".formatted(unit instanceof Pdu ? "PDU" : "the BMC of", unit.name(), old, now);
        if (devices.isEmpty()) {
            return List.of(ManualStep.before(change + ".").about(unit.id()));
        }
        String names = Names.listed(devices, 3);
        String cleanup = "pcs stonith cleanup" + (devices.size() == 1 ? " " + ShellQuoting.word(devices.getFirst()) : "");
        return List.of(
                ManualStep.before("%s, just before the push. It has only one address, so %s cannot fence until the push has finished.%s"
                        .formatted(change, names, exception)).about(unit.id()),
                ManualStep.after("Clear the failures of %s, and check that pcs stonith status shows no stopped device: %s"
                        .formatted(names, cleanup)).about(unit.id()));
    }

    /// By the new address.
    private static Map<String, List<Redirected>> redirected(Facts before, Facts after) {
        Map<String, List<Redirected>> redirected = new HashMap<>();
        for (Primitive device : after.topology().fenceDevices().toList()) {
            Optional<String> now = FenceDevice.addressOf(device).map(Addresses::plain);
            Optional<String> old =
                    before.topology().named(Primitive.class, device.name()).flatMap(FenceDevice::addressOf).map(Addresses::plain);
            if (now.isPresent() && old.filter(Addresses::isNumeric).isPresent() && !old.equals(now)) {
                redirected.computeIfAbsent(now.get(), _ -> new ArrayList<>()).add(new Redirected(device.name(), old.get()));
            }
        }
        return redirected;
    }

    private static Map<String, PhysicalElement> units(Facts facts) {
        Map<String, PhysicalElement> units = new LinkedHashMap<>();
        for (PhysicalElement element : facts.topology().all(PhysicalElement.class).toList()) {
            address(element).ifPresent(address -> units.putIfAbsent(address, element));
        }
        return units;
    }

    private static Optional<String> address(PhysicalElement element) {
        Optional<String> address = switch (element) {
            case Host host -> host.controller().flatMap(ManagementController::address);
            case Pdu pdu -> pdu.address();
            default -> Optional.empty();
        };
        return address.map(Addresses::plain);
    }
}
