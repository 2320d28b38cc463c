package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.OwnAddresses;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

final class Res60PingAsksOutside extends BuiltInRule {

    Res60PingAsksOutside() {
        super(declare("RES-60"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> pings =
                facts.primitives(AgentTrait.PING)
                        .toList();
        return pings.stream().flatMap(ping -> {
            List<String> hosts = ping.parameter("host_list").filter(list -> !list.isBlank())
                    .map(list -> List.of(list.strip().split("\\s+"))).orElse(List.of());
            return hosts.isEmpty() ? Stream.empty() : Stream.concat(inward(facts, ping, hosts).stream(), slow(facts, ping, hosts).limit(1));
        });
    }

    private static Optional<Problem> inward(Facts facts, Primitive ping, List<String> hosts) {
        return !hosts.stream().allMatch(host -> OwnAddresses.of(facts).holder(host).isPresent()) ? Optional.empty()
                : Optional.of(Problem.of("%s pings only the cluster's own addresses (%s)."
                        .formatted(ping.name(), Names.listed(hosts, 3)), ping.id())
                        .withCase("inward").at("host_list")
                        .because(
                                "An isolated node still answers its own ping, and a healthy node appears isolated when its peer is down."));
    }

    /// Without fping the agent asks one host after the other: a packet each second, and then the timeout. Where it has no timeout, it
    /// makes one that fits.
    private static Stream<Problem> slow(Facts facts, Primitive ping, List<String> hosts) {
        int attempts = ping.parameter("attempts").flatMap(Numbers::integer).orElse(3);
        return ping.parameter("timeout").flatMap(Numbers::integer).stream().map(timeout -> hosts.size() * (attempts - 1L + timeout) * 1000)
                .flatMap(needed -> Actions.monitors(ping).flatMap(monitor -> facts.actions().timeout(ping, monitor).stream())
                        .filter(given -> given <= needed)
                        .map(given -> Problem.of("%s needs up to %s when no host answers, but its monitor timeout is %s."
                                .formatted(ping.name(),
                                        Durations.seconds(needed), Durations.seconds(given)), ping.id()).withCase("slow").at("timeout")
                                .because("The monitor then times out instead of reporting the lost connectivity.")));
    }
}
