package org.quorate.compose.fencing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.model.AgentName;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// Reads and writes the settings of a level in the parameters of a fence device.
final class DeviceSettings {

    private static final List<String> USER = List.of("username", "login");
    private static final List<String> PASSWORD = List.of("password", "passwd");
    private static final List<String> COMMUNITY = List.of("community");

    private DeviceSettings() {
    }

    /// A password in plain text is never returned.
    static Optional<String> read(Primitive device, Setting setting) {
        return switch (setting) {
            case AGENT -> Optional.of(device.agent().type());
            case USER -> device.parameter(present(device, USER));
            case SECRET -> device.instanceAttributes().stream().flatMap(set -> set.pair(secretParameter(device)).stream())
                    .flatMap(pair -> pair.value() instanceof Value.Secret(String name) ? Stream.of(name) : Stream.empty()).findFirst();
            case DISKS -> device.parameter("devices");
            case TIMEOUT -> Optional.empty();
        };
    }

    static Optional<String> preset(FencingMethod method, Setting setting) {
        return switch (setting) {
            case AGENT -> Optional.of(method.defaultAgent());
            case USER -> Optional.of("fencing");
            case SECRET -> Optional.of(
                    method == FencingMethod.IPMI ? "bmc-password" : method == FencingMethod.PDU ? "pdu-community" : "hypervisor-password");
            case DISKS, TIMEOUT -> Optional.empty();
        };
    }

    static Primitive write(Primitive device, Setting setting, String value) {
        return switch (setting) {
            case AGENT -> withAgent(device, AgentName.stonith(value));
            case USER -> with(device, present(device, USER), value);
            case SECRET -> device.withInstanceAttributes(
                    NvSet.with(device.instanceAttributes(), secretParameter(device), Optional.of(new Value.Secret(value))));
            case DISKS -> with(device, "devices", String.join(",", value.split("[,;\\s]+")));
            case TIMEOUT -> device;
        };
    }

    /// @param value empty: the parameter is removed
    static Primitive with(Primitive device, String parameter, String value) {
        return device.parameter(parameter).orElse("").equals(value) ? device : device.withInstanceAttributes(
                NvSet.with(device.instanceAttributes(), parameter, Optional.of(value).filter(text -> !text.isEmpty()).map(Value::of)));
    }

    /// Removes the parameters that only the previous agent accepts.
    private static Primitive withAgent(Primitive device, AgentName agent) {
        List<NvSet> sets = device.instanceAttributes();
        for (String name : sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).toList()) {
            if (accepts(device.agent(), name) && !accepts(agent, name)) {
                sets = NvSet.with(sets, name, Optional.empty());
            }
        }
        return device.withAgent(agent).withInstanceAttributes(sets);
    }

    private static boolean accepts(AgentName agent, String parameter) {
        return AgentCatalogue.bundled().find(agent).flatMap(metadata -> metadata.parameter(parameter)).isPresent();
    }

    private static String secretParameter(Primitive device) {
        return present(device, accepts(device.agent(), COMMUNITY.getFirst()) ? COMMUNITY : PASSWORD);
    }

    /// The name that the device already uses, or else the current one.
    private static String present(Primitive device, List<String> names) {
        return names.stream().filter(name -> NvSet.names(device.instanceAttributes(), name)).findFirst().orElse(names.getFirst());
    }
}
