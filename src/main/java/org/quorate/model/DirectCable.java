package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A cable from a port of one host to a port of another. Each of the two ports names the other host in [Port#through]. If two hosts
/// have several such cables in one network, their ports are paired in order.
///
/// @param first the end at the host with the lower id
public record DirectCable(End first, End second, ElementId network) {

    /// A port of a host.
    ///
    /// @param number the position of the port, from 1
    public record End(Host host, int number) {

        public Port port() {
            return host.ports().get(number - 1);
        }
    }

    /// Returns each cable of a design once.
    public static List<DirectCable> all(Topology topology) {
        return ends(topology).stream().flatMap(end -> at(topology, end).filter(cable -> cable.first().equals(end)).stream()).toList();
    }

    /// Returns the cable in a port of a host, counted from 1.
    public static Optional<DirectCable> at(Topology topology, ElementId host, int port) {
        return topology.find(host, Host.class).filter(found -> port >= 1 && port <= found.ports().size())
                .flatMap(found -> at(topology, new End(found, port)));
    }

    private static Optional<DirectCable> at(Topology topology, End near) {
        ElementId network = near.port().network();
        Host peer = topology.find(near.port().through(), Host.class).orElse(null);
        if (peer == null || peer.id().equals(near.host().id())) {
            return Optional.empty();
        }
        int position = towards(near.host(), peer.id(), network).indexOf(near);
        boolean isFirst = near.host().id().compareTo(peer.id()) < 0;
        return towards(peer, near.host().id(), network).stream().skip(position).findFirst()
                .map(far -> isFirst ? new DirectCable(near, far, network) : new DirectCable(far, near, network));
    }

    /// Whether a port names a host instead of a switch.
    public static boolean isIn(Topology topology, Port port) {
        return topology.find(port.through(), Host.class).isPresent();
    }

    /// Returns the ports that name a host which has no port to match.
    public static List<End> looseEnds(Topology topology) {
        return ends(topology).stream().filter(end -> at(topology, end).isEmpty()).toList();
    }

    /// Returns the ports that name another object than a switch.
    private static List<End> ends(Topology topology) {
        List<End> ends = new ArrayList<>();
        for (Host host : topology.all(Host.class).toList()) {
            ports(host).stream().filter(end -> end.port().through().flatMap(topology::find).filter(Machine.class::isInstance).isPresent())
                    .forEach(ends::add);
        }
        return ends;
    }

    private static List<End> towards(Host host, ElementId peer, ElementId network) {
        return ports(host).stream().filter(end -> end.port().network().equals(network) && end.port().through().equals(Optional.of(peer)))
                .toList();
    }

    private static List<End> ports(Host host) {
        return IntStream.rangeClosed(1, host.ports().size()).mapToObj(number -> new End(host, number)).toList();
    }

    public List<End> ends() {
        return List.of(first, second);
    }

    /// Returns `between node1 and node2`, and the port if the hosts have several cables.
    public String phrase() {
        String hosts = "between %s and %s".formatted(first.host().name(), second.host().name());
        return parallel().size() == 1 ? hosts : "%s (port %d of %s)".formatted(hosts, first.number(), first.host().name());
    }

    private List<Port> parallel() {
        return first.host().ports().stream().filter(port -> port.through().equals(first.port().through())).toList();
    }

    /// Returns its name in events: `cable:node1/node2`. Beside other cables between these hosts, the name ends with its network and
    /// then, if necessary, with the number of its first port.
    public String name(Topology topology) {
        List<String> names = names(first, second, topology);
        long inNetwork = parallel().stream().filter(port -> port.network().equals(network)).count();
        return parallel().size() == 1 ? names.getFirst() : inNetwork == 1 ? names.get(1) : names.getLast();
    }

    /// Accepts the hosts in either order, and a name of any length, so that a saved event outlasts a further cable.
    public boolean isCalled(String name, Topology topology) {
        return names(first, second, topology).contains(name) || names(second, first, topology).contains(name);
    }

    private List<String> names(End one, End other, Topology topology) {
        String hosts = SiteCable.PREFIX + one.host().name() + "/" + other.host().name();
        String inNetwork = hosts + "/" + topology.find(network).map(Element::name).orElse(network.value());
        return List.of(hosts, inNetwork, inNetwork + "/" + one.number());
    }

    /// Returns the end that is not at this host.
    public End farFrom(ElementId host) {
        return first.host().id().equals(host) ? second : first;
    }
}
