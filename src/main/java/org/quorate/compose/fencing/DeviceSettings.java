package org.quorate.compose.fencing;

import java.util.Optional;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.values.Durations;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.compose.services.AgentChange;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceDevices;
import org.quorate.model.Primitive;

/// Reads and writes the settings of a level in the parameters of a fence device.
final class DeviceSettings {

    /// The default of the agent, in seconds.
    private static final String KDUMP_WAIT = "60";
    private static final int KDUMP_MARGIN_SECONDS = 15;

    private DeviceSettings() {
    }

    static Optional<String> read(Primitive device, Setting setting) {
        return switch (setting) {
            case AGENT -> Optional.of(device.agent().type());
            case USER -> DeviceParameters.user(device);
            case SECRET -> DeviceParameters.secret(device);
            case DISKS -> device.parameter("devices");
            case TIMEOUT -> isKdump(device) ? device.parameter("timeout").or(() -> Optional.of(KDUMP_WAIT)) : Optional.empty();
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
            case DISKS -> Optional.empty();
            case TIMEOUT -> Optional.of(KDUMP_WAIT).filter(_ -> method == FencingMethod.KDUMP);
        };
    }

    static Primitive write(Primitive device, Setting setting, String value) {
        return switch (setting) {
            case AGENT -> AgentChange.of(device, FenceDevices.agent(value));
            case USER -> DeviceParameters.withUser(device, value);
            case SECRET -> DeviceParameters.withSecret(device, value);
            case DISKS -> DeviceParameters.with(device, "devices", String.join(",", value.split("[,;\\s]+")));
            case TIMEOUT -> isKdump(device) ? withKdumpWait(device, value) : device;
        };
    }

    private static boolean isKdump(Primitive device) {
        return FenceAgent.of(device.agent().type()) == FenceAgent.KDUMP;
    }

    /// Pacemaker must wait longer than the agent. It uses the timeout of `off`, because the agent cannot reboot.
    private static Primitive withKdumpWait(Primitive device, String seconds) {
        Primitive waiting = DeviceParameters.with(device, "timeout", seconds);
        return Durations.millis(seconds).map(millis -> (millis / 1000 + KDUMP_MARGIN_SECONDS) + "s")
                .map(limit -> DeviceParameters.with(waiting, "pcmk_off_timeout", limit)).orElse(waiting);
    }
}
