package org.quorate.compose.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.model.ElementId;
import org.quorate.model.FenceDevices;
import org.quorate.model.Primitive;

/// Reads and writes the login of IPMI fence devices, for editors outside the fencing dialog.
public final class BmcDevices {

    private BmcDevices() {
    }

    public static Optional<String> user(Primitive device) {
        return DeviceSettings.read(device, Setting.USER);
    }

    /// @param user empty: the parameter is removed
    public static Primitive withUser(Primitive device, String user) {
        return DeviceSettings.write(device, Setting.USER, user);
    }

    /// A device with the agent and the secret of an existing one, or else with the defaults of the dialog.
    public static Primitive create(ElementId id, String name, String node, String address, Optional<Primitive> like) {
        Primitive device = FenceDevices.byController(id, name, node, Optional.of(address), List.of());
        for (Setting setting : List.of(Setting.AGENT, Setting.SECRET)) {
            device = DeviceSettings.write(device, setting, like.flatMap(other -> DeviceSettings.read(other, setting))
                    .or(() -> DeviceSettings.preset(FencingMethod.IPMI, setting)).orElseThrow());
        }
        return device;
    }
}
