package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Links;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.advice.cure.Candidate.Effort;

/// Another way between cluster nodes that no longer hear each other: one more corosync link, over a network that they have anyway or over one of
/// its own.
///
/// Source: corosync.conf(5), `linknumber`: up to eight links, with knet only
final class AddLink implements Cure {

    private static final int MOST = 8;

    @Override
    public List<Candidate> against(Trouble trouble) {
        boolean parted = trouble.outcomes().stream().anyMatch(outcome -> outcome.partitions().size() > 1);
        return !parted ? List.of() : links(trouble).toList();
    }

    private static Stream<Candidate> links(Trouble trouble) {
        Links links = trouble.facts().links();
        int number = links.count();
        if (number == 0 || number >= MOST || !links.isKnet()) {
            return Stream.of();
        }
        List<Candidate> candidates = new ArrayList<>();
        trouble.topology().all(Network.class).filter(network -> isShared(network, trouble)).map(network -> new NewLink(number, network))
                .filter(link -> link.fits(trouble.topology())).map(link -> Candidate.of("Add Corosync link %d on network %s".formatted(number, link.network().name()),
                        Optional.of(link.network().id()), effort(link.network()), link::in)).forEach(candidates::add);
        Network own = new Network(NaturalId.free(trouble.topology().elements(), Network.class, "new-network"), "new-network", Network.Purpose.CLUSTER, Optional.empty(), false);
        candidates.add(Candidate.of("Add Corosync link %d on a separate network and switch".formatted(number), Optional.empty(), Effort.EQUIPMENT,
                design -> new NewLink(number, own).in(NewLink.drawn(design, own, new Installation(trouble))))
                .needing("Replace the proposed addresses of the new link with your own."));
        return candidates.stream();
    }

    /// Corosync is sensitive to latency, so moving a cable is better than sharing a network with clients or storage.
    private static Effort effort(Network network) {
        return network.purpose() == Network.Purpose.CLUSTER ? Effort.CONFIGURATION : Effort.EQUIPMENT;
    }

    /// every cluster node is on it, and no link uses it
    private static boolean isShared(Network network, Trouble trouble) {
        Links links = trouble.facts().links();
        boolean used = IntStream.range(0, links.count()).anyMatch(number -> links.network(number).equals(Optional.of(network.id())));
        return !used && trouble.facts().nodes().clusterNodes().stream().allMatch(node -> isOn(network, node, trouble));
    }

    private static boolean isOn(Network network, Node node, Trouble trouble) {
        Optional<Machine> machine = trouble.facts().links().plugged(node.machine());
        List<Port> ports = machine.map(Machine::ports).orElse(List.of());
        return IntStream.range(0, ports.size()).anyMatch(i -> ports.get(i).network().equals(network.id())
                && (!trouble.outage().works(node) || trouble.outage().works(Part.port(machine.orElseThrow().id(), i + 1))));
    }
}
