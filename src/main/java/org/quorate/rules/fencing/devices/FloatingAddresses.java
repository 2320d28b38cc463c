package org.quorate.rules.fencing.devices;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.ServerAddress;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.Primitive;

/// Finds the resources that move the addresses and DNS names in a fence device's parameters.
@NullMarked
final class FloatingAddresses {

    private static final Pattern SEPARATOR = Pattern.compile("[\\s,;=]+");

    private final Map<String, Primitive> owners = new HashMap<>();

    private FloatingAddresses(Facts facts) {
        for (Primitive resource : facts.topology().all(Primitive.class).toList()) {
            AgentBehaviour agent = facts.agent(resource);
            // a cloned loopback address is on every node
            boolean isCloned = facts.resources().cloneOf(resource.name()).isPresent();
            Stream.concat(isCloned ? agent.owned(Asset.ADDRESS) : agent.provided(Asset.ADDRESS), agent.value(Verb.ROUTES).stream())
                    .forEach(address -> owners.putIfAbsent(key(address), resource));
        }
        facts.primitives(AgentTrait.DNS).forEach(resource -> addName(resource, facts.agent(resource)));
    }

    static FloatingAddresses of(Facts facts) {
        return facts.keep(FloatingAddresses.class, () -> new FloatingAddresses(facts));
    }

    /// A parameter can hold an address on its own, with a port or login, in a URL, or in a list.
    List<Primitive> usedBy(FenceDevice device) {
        Stream<String> values = device.primitive().instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> !pair.name().startsWith("pcmk_")).flatMap(pair -> pair.text().stream());
        Stream<ServerAddress> servers = values.flatMap(SEPARATOR::splitAsStream).flatMap(word -> ServerAddress.parse(word).stream());
        return servers.flatMap(server -> owner(server.host()).stream()).distinct().toList();
    }

    /// Without an address, an agent that routes clients publishes the address of its own node.
    private void addName(Primitive resource, AgentBehaviour agent) {
        Optional<String> address = agent.value(Verb.PUBLISHES, "address");
        Optional<Primitive> owner =
                address.isEmpty() && agent.is(AgentTrait.ADDRESS) ? Optional.of(resource) : address.flatMap(this::owner);
        agent.value(Verb.PUBLISHES, "name").ifPresent(name -> owner.ifPresent(each -> owners.putIfAbsent(key(name), each)));
    }

    private Optional<Primitive> owner(String host) {
        return Optional.ofNullable(owners.get(key(host)));
    }

    /// Omits the final dot of an absolute DNS name.
    private static String key(String host) {
        return Addresses.plain(host.endsWith(".") ? host.substring(0, host.length() - 1) : host);
    }
}
