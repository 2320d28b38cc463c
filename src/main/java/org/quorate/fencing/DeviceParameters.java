package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.model.AgentName;
import org.quorate.model.CibBoolean;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;

/// Reads and writes the connection parameters of a fence device, under the names that its agent accepts.
public final class DeviceParameters {

    private static final List<String> ADDRESS = List.of("ip", "ipaddr", "ipaddress");
    private static final List<String> USER = List.of("username", "login", "userid");
    private static final List<String> PASSWORD = List.of("password", "passwd");
    private static final String COMMUNITY = "community";
    /// Each item lists the parameters that select IPMI 2.0 or HTTPS. Current BMCs and hypervisors refuse the older protocols.
    private static final List<List<String>> PROTOCOLS = List.of(List.of("lanplus"), List.of("ssl", "ssl_secure", "ssl_insecure"));

    private DeviceParameters() {
    }

    public static Optional<String> user(Primitive device) {
        return device.parameter(nameIn(device, USER));
    }

    /// The name of the secret. A password in plain text is never returned.
    public static Optional<String> secret(Primitive device) {
        return device.instanceAttributes().stream().flatMap(set -> set.pair(secretParameter(device)).stream())
                .flatMap(pair -> pair.value() instanceof Value.Secret(String name) ? Stream.of(name) : Stream.empty()).findFirst();
    }

    public static Primitive withAddress(Primitive device, String address) {
        return with(device, nameIn(device, ADDRESS), address);
    }

    public static Primitive withUser(Primitive device, String user) {
        return with(device, nameIn(device, USER), user);
    }

    public static Primitive withSecret(Primitive device, String secret) {
        return with(device, secretParameter(device), Optional.of(new Value.Secret(secret)));
    }

    /// @param value empty: the parameter is removed
    public static Primitive with(Primitive device, String parameter, String value) {
        if (device.parameter(parameter).orElse("").equals(value)) {
            return device;
        }
        return with(device, parameter, value.isEmpty() ? Optional.empty() : Optional.of(Value.of(value)));
    }

    private static Primitive with(Primitive device, String parameter, Optional<Value> value) {
        return device.withInstanceAttributes(NvSet.with(device.instanceAttributes(), parameter, value));
    }

    /// Whether an agent has an address parameter.
    public static boolean takesAddress(AgentName agent) {
        return ADDRESS.stream().anyMatch(name -> declared(agent, name).isPresent());
    }

    /// Selects IPMI 2.0 or HTTPS, where the agent needs a parameter for that.
    public static Primitive withProtocol(Primitive device) {
        Primitive changed = device;
        for (List<String> names : PROTOCOLS) {
            boolean isOffByDefault = declared(device.agent(), names.getFirst())
                    .filter(parameter -> parameter.preset().filter(CibBoolean::isTrue).isEmpty()).isPresent();
            if (isOffByDefault && names.stream().noneMatch(name -> NvSet.names(device.instanceAttributes(), name))) {
                changed = with(changed, names.getFirst(), "1");
            }
        }
        return changed;
    }

    /// SNMP agents pass a user and a password only with version 3.
    static boolean usesCommunity(Primitive device) {
        return declared(device.agent(), COMMUNITY).isPresent() && !device.parameter("snmp_version").equals(Optional.of("3"));
    }

    private static String secretParameter(Primitive device) {
        return usesCommunity(device) ? COMMUNITY : nameIn(device, PASSWORD);
    }

    /// The name that the device already uses, or else the first one that its agent declares.
    private static String nameIn(Primitive device, List<String> names) {
        return names.stream().filter(name -> NvSet.names(device.instanceAttributes(), name)).findFirst()
                .or(() -> names.stream().filter(name -> declared(device.agent(), name).isPresent()).findFirst()).orElse(names.getFirst());
    }

    private static Optional<Parameter> declared(AgentName agent, String parameter) {
        return AgentCatalogue.bundled().find(agent).flatMap(metadata -> metadata.parameter(parameter));
    }
}
