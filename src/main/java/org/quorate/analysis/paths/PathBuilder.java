package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.PortSwitches;
import org.quorate.analysis.paths.NetworkPath.End;
import org.quorate.analysis.paths.PathAssumption.Kind;
import org.quorate.analysis.paths.SwitchGraph.Exit;
import org.quorate.analysis.paths.SwitchGraph.Trip;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SiteCables;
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
    /// Whether the segments between switches already lead from the site of one end to that of the other.
    private boolean hasCrossedSites;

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
        Optional<DirectCable> cable = from.directCable(topology).or(() -> to.directCable(topology));
        if (cable.isPresent()) {
            if (!from.fitsCableOf(to, topology)) {
                blocking.add(Part.of(cable.get().network()));
            }
            return new NetworkPath(from, to, directParts(from), segments, directParts(to).reversed(), blocking, assumptions);
        }
        addCableToOtherSite(sites, from);
        if (isRouted()) {
            assume(Kind.ROUTED, to.endpoint().name());
            Trip trip = trip(true, usesSiteLink(sites));
            from.network().ifPresent(network -> addUplinks(switches, network, position(switches, from), Optional.of(network), trip));
            int middle = segments.size();
            to.network().ifPresent(network -> addUplinks(switches, network, Optional.of(network), position(switches, to), trip));
            addSiteLinks(switches, sites, middle);
        } else {
            Trip trip = trip(false, false);
            to.network().ifPresent(network -> addUplinks(switches, network, position(switches, from), position(switches, to), trip));
            addSiteLinks(switches, sites, segments.size());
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

    /// Returns the parts from an endpoint to the far port of its direct cable.
    private List<Part> directParts(End end) {
        List<Part> parts = new ArrayList<>(end.endpoint().needs());
        end.attachment().ifPresent(own -> parts.addAll(own.ports()));
        end.directCable(topology).ifPresent(cable -> cable.ends().forEach(each -> parts.add(Part.port(each))));
        end.network().map(Part::of).ifPresent(parts::add);
        if (end.endpoint().needs().isEmpty()) {
            // The test of an interface ends at the other host.
            end.through().map(Part::of).ifPresent(parts::add);
        }
        return parts.stream().distinct().toList();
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

    /// An unknown switch is somewhere in the site of its end, which matters if cables join that site to another.
    private static Optional<ElementId> position(SwitchGraph switches, End end) {
        return end.attachment()
                .flatMap(own -> position(own).or(() -> end.endpoint().site().filter(switches.cablesOf(own.network())::reach)));
    }

    private Trip trip(boolean isRouted, boolean withinSites) {
        return new Trip(site(from), site(to), isRouted, withinSites);
    }

    private void addUplinks(SwitchGraph switches, ElementId network, Optional<ElementId> first, Optional<ElementId> last, Trip trip) {
        if (!switches.hasUplinks() || first.isEmpty() || last.isEmpty()) {
            return;
        }
        if (!first.equals(last)) {
            switches.between(network, first.get(), last.get(), trip).ifPresentOrElse(segments::add,
                    () -> assume(Kind.NO_UPLINK, pair(first.get(), last.get())));
        }
        SiteCables cables = switches.cablesOf(network);
        for (ElementId end : List.of(first.get(), last.get())) {
            for (ElementId site : PlaceTree.of(topology).site(end).filter(cables::reach).stream().toList()) {
                Exit exit = switches.exit(network, site, trip);
                hasCrossedSites |= exit == Exit.NONE || exit == Exit.ANY_LINK;
                if (exit == Exit.GATEWAY && cables.isGatewayAssumed(site)) {
                    assume(Kind.NO_GATEWAY, name(site));
                }
            }
        }
    }

    /// Adds the direct links between the sites of the ends, or else their cables, or else a chain through other sites.
    private void addSiteLinks(SwitchGraph switches, SiteGraph sites, int index) {
        Optional<ElementId> first = site(from);
        Optional<ElementId> last = site(to);
        if (first.isEmpty() || last.isEmpty() || first.equals(last) || hasCrossedSites) {
            return;
        }
        List<ElementId> networks = Stream.concat(to.network().stream(), from.network().stream()).distinct().toList();
        Optional<Segment> cables =
                sites.direct(first.get(), last.get()).isEmpty() ? switches.overCables(first.get(), last.get(), networks) : Optional.empty();
        if (cables.isPresent()) {
            segments.add(index, cables.get());
            return;
        }
        Optional<Segment> segment = sites.between(first.get(), last.get(), networks);
        boolean mayUseOtherNetworks = from.network().isEmpty() || to.network().isEmpty();
        if (mayUseOtherNetworks && segment.filter(each -> each.chain(_ -> true).isEmpty()).isPresent()) {
            segment = sites.between(first.get(), last.get(), List.of());
        }
        segment.or(() -> sites.overLinksAndCables(first.get(), last.get(), networks))
                .ifPresentOrElse(links -> segments.add(index, links), () -> assume(Kind.NO_SITE_LINK, pair(first.get(), last.get())));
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
        return end.entrySite(topology);
    }

    private String pair(ElementId one, ElementId other) {
        return Stream.of(one, other).map(this::name).sorted()
                .collect(Collectors.joining(" and "));
    }

    private String name(ElementId id) {
        return Part.of(id).nameIn(topology);
    }

    private void assume(Kind kind, String subject) {
        PathAssumption assumption = new PathAssumption(kind, subject);
        if (kind != Kind.NO_GATEWAY || !assumptions.contains(assumption)) {
            assumptions.add(assumption);
        }
    }
}
