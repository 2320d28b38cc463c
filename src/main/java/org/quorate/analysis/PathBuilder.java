package org.quorate.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.NetworkPath.End;
import org.quorate.analysis.PathAssumption.Kind;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Follows the cables between two ends, and records an assumption wherever they are missing.
final class PathBuilder {

    private final Topology topology;
    private final End from;
    private final End to;
    private final List<Segment> segments = new ArrayList<>();
    private final List<Part> blocking = new ArrayList<>();
    private final List<PathAssumption> assumptions = new ArrayList<>();

    /// @param isPlaced whether the ends were placed, so that a remaining resource is stopped
    PathBuilder(Topology topology, End from, End to, boolean isPlaced) {
        this.topology = topology;
        this.from = from;
        this.to = to;
        for (Endpoint end : List.of(from.endpoint(), to.endpoint())) {
            if (end.resource().isPresent() && isPlaced) {
                blocking.add(Part.of(end.resource().get().id()));
            } else if (end.resource().isPresent()) {
                assume(Kind.NOT_PLACED, end.name());
            }
        }
    }

    NetworkPath build(SwitchGraph switches, SiteGraph sites) {
        if (staysInHost()) {
            return new NetworkPath(from, to, virtualParts(from), segments, virtualParts(to).reversed(), blocking, assumptions);
        }
        addCableToOtherSite(sites, from);
        if (isRouted()) {
            assume(Kind.ROUTED, to.endpoint().name());
            boolean usesSiteLink = usesSiteLink(sites);
            from.attachment()
                    .ifPresent(own -> addUplinks(switches, own.network(), position(own), Optional.of(own.network()), usesSiteLink));
            addSiteLinks(sites);
            to.attachment().ifPresent(own -> addUplinks(switches, own.network(), Optional.of(own.network()), position(own), usesSiteLink));
        } else {
            to.attachment().ifPresent(
                    own -> addUplinks(switches, own.network(), from.attachment().flatMap(PathBuilder::position), position(own), false));
            addSiteLinks(sites);
        }
        addCableToOtherSite(sites, to);
        return new NetworkPath(from, to, cabledParts(from), segments, cabledParts(to).reversed(), blocking, assumptions);
    }

    /// A qnetd host without a location is assumed to be in a further site, with a link to each.
    private boolean usesSiteLink(SiteGraph sites) {
        if (site(to).isEmpty()) {
            return to.endpoint().needs().stream().anyMatch(part -> topology.find(part.element(), QuorumDevice.class).isPresent());
        }
        return site(from).filter(first -> !first.equals(site(to).orElseThrow()))
                .flatMap(first -> sites.between(first, site(to).orElseThrow(), List.of())).isPresent();
    }

    private boolean isRouted() {
        return from.network().isPresent() && !from.network().equals(to.network());
    }

    /// A host reaches its VMs without a cable. So do VMs on one host and network.
    private boolean staysInHost() {
        Optional<ElementId> host = from.endpoint().host();
        return host.isPresent() && host.equals(to.endpoint().host()) && (!isRouted() || virtualPorts(from).isEmpty());
    }

    private static List<Part> virtualPorts(End end) {
        return end.attachment().stream().flatMap(own -> own.ports().stream())
                .filter(port -> !end.endpoint().host().equals(Optional.of(port.element()))).toList();
    }

    private static List<Part> virtualParts(End end) {
        return Stream.concat(end.endpoint().needs().stream(), virtualPorts(end).stream()).toList();
    }

    /// Returns the parts from an endpoint to its network.
    private List<Part> cabledParts(End end) {
        List<Part> parts = new ArrayList<>(end.endpoint().needs());
        if (end.attachment().isEmpty()) {
            assume(Kind.NO_PORT, end.endpoint().name());
            return parts;
        }
        Attachment own = end.attachment().get();
        parts.addAll(own.ports());
        own.through().map(Part::of).ifPresent(parts::add);
        if (!hasKnownSwitch(own.network())) {
            parts.add(Part.switches(own.network()));
        }
        parts.add(Part.of(own.network()));
        if (position(own).isEmpty()) {
            assume(Kind.NO_SWITCH, end.endpoint().name());
        } else if (!virtualPorts(end).isEmpty()) {
            topology.find(end.endpoint().host(), Host.class).filter(host -> PortSwitches.lacksPort(host, own.network()))
                    .ifPresent(host -> assume(Kind.NO_PORT, host.name()));
        }
        topology.find(own.through(), Switch.class).filter(device -> !device.carries(own.network()))
                .ifPresent(device -> blocking.add(Part.of(device.id())));
        return parts;
    }

    /// An end without a switch may share that of the other end. Otherwise it needs any switch that lists the network.
    private boolean hasKnownSwitch(ElementId network) {
        return Stream.of(from, to).flatMap(end -> end.attachment().stream())
                .anyMatch(each -> each.network().equals(network) && each.through().isPresent());
    }

    /// Returns the vertex of an attachment in the [SwitchGraph].
    private static Optional<ElementId> position(Attachment attachment) {
        return attachment.isOutside() ? Optional.of(attachment.network()) : attachment.through();
    }

    private void addUplinks(SwitchGraph switches, ElementId network, Optional<ElementId> first, Optional<ElementId> last,
            boolean withinSites) {
        if (switches.hasUplinks() && first.isPresent() && last.isPresent() && !first.equals(last)) {
            switches.between(network, first.get(), last.get(), withinSites).ifPresentOrElse(segments::add,
                    () -> assume(Kind.NO_UPLINK, pair(first.get(), last.get())));
        }
    }

    private void addSiteLinks(SiteGraph sites) {
        Optional<ElementId> first = site(from);
        Optional<ElementId> last = site(to);
        if (first.isEmpty() || last.isEmpty() || first.equals(last)) {
            return;
        }
        List<ElementId> networks = Stream.concat(to.network().stream(), from.network().stream()).distinct().toList();
        Optional<Segment> segment = sites.between(first.get(), last.get(), networks);
        boolean mayUseOtherNetworks = from.network().isEmpty() || to.network().isEmpty();
        if (mayUseOtherNetworks && segment.filter(each -> each.chain(_ -> true).isEmpty()).isPresent()) {
            segment = sites.between(first.get(), last.get(), List.of());
        }
        segment.ifPresentOrElse(segments::add, () -> assume(Kind.NO_SITE_LINK, pair(first.get(), last.get())));
    }

    /// A port on a switch in another site needs the links between the two sites.
    private void addCableToOtherSite(SiteGraph sites, End end) {
        Optional<ElementId> own = end.endpoint().site();
        Optional<ElementId> other = siteOfSwitch(end);
        if (own.isPresent() && other.isPresent() && !own.equals(other)) {
            sites.between(own.get(), other.get(), end.network().stream().toList()).ifPresent(segments::add);
        }
    }

    private Optional<ElementId> siteOfSwitch(End end) {
        return end.attachment().flatMap(Attachment::through).flatMap(device -> PlaceTree.of(topology).site(device));
    }

    private Optional<ElementId> site(End end) {
        return end.endpoint().site().or(() -> siteOfSwitch(end));
    }

    private String pair(ElementId one, ElementId other) {
        return Stream.of(one, other).map(id -> topology.find(id).map(Element::name).orElse(id.value())).sorted()
                .collect(Collectors.joining(" and "));
    }

    private void assume(Kind kind, String subject) {
        assumptions.add(new PathAssumption(kind, subject));
    }
}
