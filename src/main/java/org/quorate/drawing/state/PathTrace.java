package org.quorate.drawing.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// One path of a flow, reduced to the objects that the Hardware view draws. A path that is cut ends at the failed part.
///
/// @param reason why the path is cut; empty text: none is shown
public record PathTrace(List<Stop> stops, Route.Status status, String reason) {

    /// @param port the port or BMC whose cable the path uses
    public record Stop(ElementId element, Optional<Part> port) {}

    public PathTrace {
        stops = List.copyOf(stops);
    }

    /// Returns every alternative of a route.
    public static List<PathTrace> of(Route route, Route.State state, String reason, Facts facts) {
        boolean isCut = state.status() == Route.Status.CUT;
        List<PathTrace> traces = new ArrayList<>();
        for (NetworkPath path : route.paths()) {
            Route.Status open = path.assumptions().isEmpty() ? Route.Status.WORKS : Route.Status.ASSUMED;
            if (isCut || path.isCabled()) {
                for (List<Part> chain : path.chains()) {
                    traces.add(new PathTrace(stopsOf(path, chain, state.cutBy(), facts), isCut ? Route.Status.CUT : open, reason));
                }
            }
        }
        return traces.stream().filter(trace -> !trace.stops.isEmpty()).distinct().toList();
    }

    private static List<Stop> stopsOf(NetworkPath path, List<Part> chain, List<Part> cutBy, Facts facts) {
        // Clients are not drawn, so their path starts at the node.
        boolean isReversed = path.from().endpoint().needs().isEmpty();
        NetworkPath.End near = isReversed ? path.to() : path.from();
        NetworkPath.End far = isReversed ? path.from() : path.to();
        NetworkPath.End side = near;
        List<Stop> stops = new ArrayList<>();
        for (Part part : inCableOrder(isReversed ? chain.reversed() : chain, near, facts)) {
            Element element = facts.topology().find(part.element()).orElse(null);
            boolean isEnd = endsAt(part, cutBy, facts);
            Stop stop = new Stop(part.element(), portOf(side, facts).filter(port -> port.element().equals(part.element())));
            if (element instanceof Network && isEnd && side.network().equals(Optional.of(part.element()))) {
                // A network that is down cuts the path at the port, before its switch.
                side.attachment().flatMap(Attachment::through).ifPresent(device -> stops.remove(new Stop(device, Optional.empty())));
            }
            if (isEnd) {
                stops.remove(stop);
            }
            boolean isPassed = element instanceof Site || element instanceof Rack
                    || (element instanceof Network && !isEnd && hasSwitch(path, part.element()));
            if (element != null && !isPassed && !stops.contains(stop)) {
                stops.add(stop);
            }
            if (isEnd) {
                break;
            }
            if (element instanceof Network) {
                side = far;
            }
        }
        return stops;
    }

    private static boolean hasSwitch(NetworkPath path, ElementId network) {
        return Stream.of(path.from(), path.to()).flatMap(end -> end.attachment().stream())
                .anyMatch(each -> each.network().equals(network) && each.through().isPresent());
    }

    /// The ports of storage, PDUs and BMCs cannot fail, so an attachment does not list them.
    private static Optional<Part> portOf(NetworkPath.End end, Facts facts) {
        Attachment attachment = end.attachment().orElse(null);
        if (attachment == null || end.endpoint().needs().isEmpty()) {
            return Optional.empty();
        }
        if (!attachment.ports().isEmpty()) {
            return Optional.of(attachment.ports().getLast());
        }
        for (Part part : end.endpoint().needs()) {
            if (part.aspect() == Part.Aspect.CONTROLLER) {
                return Optional.of(part);
            }
            List<Port> ports = facts.topology().find(part.element()).filter(owner -> !(owner instanceof Machine)).map(Ports::of)
                    .orElse(List.of());
            for (int i = 0; i < ports.size(); i++) {
                if (ports.get(i).network().equals(attachment.network()) && ports.get(i).through().equals(attachment.through())) {
                    return Optional.of(Part.port(part.element(), i + 1));
                }
            }
        }
        return Optional.empty();
    }

    /// A port whose switch is not known is cut by the last switch of its network.
    private static boolean endsAt(Part part, List<Part> cutBy, Facts facts) {
        return cutBy.contains(part) || (part.aspect() == Part.Aspect.SWITCHES
                && facts.portSwitches().carriers(part.element()).stream().map(Part::of).anyMatch(cutBy::contains));
    }

    /// A chain can list site links after the switches beyond them. This moves them before the first such switch.
    private static List<Part> inCableOrder(List<Part> chain, NetworkPath.End near, Facts facts) {
        PlaceTree places = PlaceTree.of(facts.topology());
        Predicate<Part> isLink = part -> facts.topology().find(part.element(), SiteLink.class).isPresent();
        Predicate<Part> isBeyond = part -> facts.topology().find(part.element(), Switch.class).isPresent()
                && places.site(part.element()).isPresent() && !places.site(part.element()).equals(near.endpoint().site());
        List<Part> before = chain.stream().takeWhile(isBeyond.negate()).toList();
        return before.stream().anyMatch(isLink) ? chain
                : Stream.of(before, chain.stream().filter(isLink).toList(), chain).flatMap(List::stream).distinct().toList();
    }
}
