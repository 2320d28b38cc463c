package org.quorate.analysis.hardware;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.Topology;

/// Something that can fail: an element, or a part of one that has no id of its own.
///
/// @param number which of several, from 1 (links: from 0, as corosync counts them); 0 where there is only one
public record Part(ElementId element, Aspect aspect, int number) {

    /// What of an element is meant.
    public enum Aspect {
        /// the element itself
        WHOLE(""),
        /// a host's management controller
        CONTROLLER("bmc"),
        /// a power supply of a host, switch or storage
        SUPPLY("psu"),
        /// a machine's connection to a network. The first port of a [DirectCable] stands for that cable
        PORT("port"),
        /// a corosync link at a cluster node's end
        LINK("link"),
        /// whether a host has power and a place to stand: nothing that fails by itself
        POWER("power"),
        /// whether a network has a switch left: nothing that fails by itself
        SWITCHES("switches"),
        /// the API of a cloud, which is not an element of the design: see [Platform#api]
        API("api"),
        /// a cable between two sites, as a part of its first switch: see [SiteCable]
        CABLE("cable"),
        /// the way from a site with such cables to clients and other networks
        GATEWAY("gateway");

        private final String word;

        Aspect(String word) {
            this.word = word;
        }

        /// The word behind the element's name: `host1/psu2`.
        public String word() {
            return word;
        }
    }

    public static Part of(ElementId element) {
        return new Part(element, Aspect.WHOLE, 0);
    }

    public static Part controller(ElementId host) {
        return new Part(host, Aspect.CONTROLLER, 0);
    }

    public static Part supply(ElementId element, int number) {
        return new Part(element, Aspect.SUPPLY, number);
    }

    public static Part port(ElementId machine, int number) {
        return new Part(machine, Aspect.PORT, number);
    }

    public static Part port(DirectCable.End end) {
        return port(end.host().id(), end.number());
    }

    public static Part link(ElementId node, int number) {
        return new Part(node, Aspect.LINK, number);
    }

    public static Part cable(ElementId firstSwitch, int number) {
        return new Part(firstSwitch, Aspect.CABLE, number);
    }

    public static Part gateway(ElementId site) {
        return new Part(site, Aspect.GATEWAY, 0);
    }

    public static Part power(ElementId host) {
        return new Part(host, Aspect.POWER, 0);
    }

    public static Part switches(ElementId network) {
        return new Part(network, Aspect.SWITCHES, 0);
    }

    /// Whether it can fail by itself, and is not only a consequence.
    public boolean canFail() {
        return aspect != Aspect.POWER && aspect != Aspect.SWITCHES;
    }

    /// What stands behind the element's name: empty, `/bmc`, `/psu2`.
    public String suffix() {
        return switch (aspect) {
            case WHOLE, API -> "";
            case CONTROLLER, POWER, SWITCHES, GATEWAY -> "/" + aspect.word();
            case SUPPLY, PORT, LINK, CABLE -> "/" + aspect.word() + number;
        };
    }

    /// Returns its name without the type of its object: `n1/psu2`, `cable:sw-1/sw-3`.
    public String nameIn(Topology topology) {
        String own = topology.find(element).map(Element::name).orElse(element.value()) + suffix();
        return cableName(topology).orElse(own);
    }

    public Optional<DirectCable> directCableIn(Topology topology) {
        return aspect == Aspect.PORT ? DirectCable.at(topology, element, number) : Optional.empty();
    }

    /// Empty: it is no cable.
    public Optional<String> cableName(Topology topology) {
        return aspect == Aspect.CABLE ? SiteCables.of(topology).find(element, number).map(SiteCable::name)
                : isDirectCable(topology) ? directCableIn(topology).map(cable -> cable.name(topology)) : Optional.empty();
    }

    /// Whether it is the port that stands for a direct cable.
    public boolean isDirectCable(Topology topology) {
        return directCableIn(topology).filter(cable -> equals(port(cable.first()))).isPresent();
    }

    /// Paths look up many parts, and the quick compiler does not inline a record's generated `equals` and `hashCode`.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Part part && aspect == part.aspect && number == part.number && element.equals(part.element);
    }

    @Override
    public int hashCode() {
        return (element.hashCode() * 31 + aspect.ordinal()) * 31 + number;
    }
}
