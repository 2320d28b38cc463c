package org.quorate.compose.fencing;

import java.util.Optional;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.DeviceParameters;
import org.quorate.model.Primitive;

/// Reads and writes the settings of a level in the parameters of a fence device.
final class DeviceSettings {

    private DeviceSettings() {
    }

    static Optional<String> read(Primitive device, Setting setting) {
        return switch (setting) {
            case AGENT -> Optional.of(device.agent().type());
            case USER -> DeviceParameters.user(device);
            case SECRET -> DeviceParameters.secret(device);
            case DISKS -> device.parameter("devices");
            case TIMEOUT -> Optional.empty();
        };
    }

    static Optional<String> preset(FencingMethod method, Setting setting) {
        DeviceLogin login = switch (method) {
            case IPMI -> DeviceLogin.BMC;
            case PDU -> DeviceLogin.PDU;
            default -> DeviceLogin.HYPERVISOR;
        };
        return switch (setting) {
            case AGENT -> Optional.of(method.defaultAgent());
            case USER -> Optional.of(login.user());
            case SECRET -> Optional.of(login.secret());
            case DISKS, TIMEOUT -> Optional.empty();
        };
    }

    static Primitive write(Primitive device, Setting setting, String value) {
        return switch (setting) {
            case AGENT -> DeviceParameters.withAgent(device, value);
            case USER -> DeviceParameters.withUser(device, value);
            case SECRET -> DeviceParameters.withSecret(device, value);
            case DISKS -> DeviceParameters.with(device, "devices", String.join(",", value.split("[,;\\s]+")));
            case TIMEOUT -> device;
        };
    }
}
