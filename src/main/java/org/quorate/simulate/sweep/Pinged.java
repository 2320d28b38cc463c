package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;

/// An address that the cluster pings. It is no part of the design, and yet a single failure: its silence looks to every node like the
/// loss of the node's own network.
///
/// @param by   the resources that ask it
/// @param lost what has nowhere to run while it alone is silent
public record Pinged(String address, List<String> by, List<String> lost) {

    private static final String HOSTS = "host_list";

    public Pinged {
        by = List.copyOf(by);
        lost = List.copyOf(lost);
    }

    public static List<Pinged> of(Facts facts) {
        List<Primitive> pings = facts.primitives(AgentTrait.PING).toList();
        return pings.stream().flatMap(Pinged::hosts).distinct().map(address -> {
            List<Primitive> asking = pings.stream().filter(ping -> hosts(ping).anyMatch(address::equals)).toList();
            Topology silent = facts.topology()
                    .withElements(facts.topology().elements().with(asking.stream().map(ping -> without(ping, address)).toList()));
            List<String> lost = new ArrayList<>(idle(Facts.of(silent)));
            lost.removeAll(idle(facts));
            return new Pinged(address, asking.stream().map(Primitive::name).toList(), lost);
        }).toList();
    }

    private static Stream<String> hosts(Primitive ping) {
        return ping.parameter(HOSTS).stream().flatMap(list -> Stream.of(list.strip().split("\\s+"))).filter(host -> !host.isEmpty());
    }

    /// The agent counts the hosts that answer, so one that is silent is as one that is not asked.
    private static Primitive without(Primitive ping, String address) {
        String others = hosts(ping).filter(host -> !host.equals(address)).collect(Collectors.joining(" "));
        return ping.withInstanceAttributes(NvSet.with(ping.instanceAttributes(), HOSTS, Optional.of(Value.of(others))));
    }

    private static List<String> idle(Facts facts) {
        return Placement.estimate(facts).idle().stream().map(Idle::resource).toList();
    }
}
