package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.model.Primitive;

/// Distinguishes hardware that shares an address, such as virtual BMCs or PDUs behind port forwarding.
public final class FenceEndpoint {

    private FenceEndpoint() {
    }

    /// The network port, unless it is the agent's default.
    public static Optional<String> port(Primitive device) {
        return unlessDefault(device, "ipport");
    }

    /// The settings that select one BMC at an address. Two devices reach the same BMC if these and their addresses are equal.
    public static List<String> bmcSelector(Primitive device) {
        Primitive read = ParameterSpelling.normalised(device);
        Optional<String> plug = read.parameter("plug").or(() -> read.parameter("port")).map(value -> "plug=" + value);
        Stream<String> others = Stream.of("ipport", "target", "systems_uri")
                .flatMap(name -> unlessDefault(read, name).map(value -> name + "=" + value).stream());
        return Stream.concat(others, plug.stream()).toList();
    }

    private static Optional<String> unlessDefault(Primitive device, String name) {
        return device.parameter(name).map(String::strip).filter(value -> !value.isEmpty() && !value.equals(preset(device, name)));
    }

    private static String preset(Primitive device, String name) {
        return AgentCatalogue.bundled().find(device.agent()).flatMap(agent -> agent.parameter(name)).flatMap(Parameter::preset).orElse("");
    }
}
