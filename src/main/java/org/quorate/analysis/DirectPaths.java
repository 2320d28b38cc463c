package org.quorate.analysis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.NetworkPath.End;
import org.quorate.model.DirectCable;
import org.quorate.model.Topology;

/// Decides which traffic a [DirectCable] carries: only that between its two ports, in their network. A host forwards nothing.
record DirectPaths(Topology topology) {

    /// Returns the cable in the physical port of an end.
    Optional<DirectCable> cable(End end) {
        return end.attachment().map(Attachment::ports).filter(ports -> !ports.isEmpty())
                .flatMap(ports -> ports.getLast().directCableIn(topology));
    }

    /// Whether neither end has a direct cable, or the cable leads to the other end.
    boolean canJoin(End from, End to) {
        Optional<DirectCable> near = cable(from);
        Optional<DirectCable> far = cable(to);
        if (near.isEmpty() && far.isEmpty()) {
            return true;
        }
        if (!from.network().equals(to.network())) {
            return false;
        }
        return near.equals(far) || isNotPlaced(near.isEmpty() ? from : to) || isTestOfOwnPort(from, to);
    }

    /// A managed VM or floating IP address is assumed to run on a connected host until it is placed.
    private static boolean isNotPlaced(End end) {
        return end.endpoint().resource().isPresent() && end.endpoint().host().isEmpty();
    }

    private static boolean isTestOfOwnPort(End from, End to) {
        return to.endpoint().needs().isEmpty()
                && to.attachment().flatMap(Attachment::through).filter(peer -> through(from).contains(Part.of(peer))).isPresent();
    }

    private static List<Part> through(End end) {
        return end.attachment().flatMap(Attachment::through).map(Part::of).stream().toList();
    }

    /// Returns the parts from an endpoint to the far port of its cable.
    List<Part> parts(End end) {
        Stream<Part> own = Stream.concat(end.endpoint().needs().stream(), end.attachment().stream().flatMap(each -> each.ports().stream()));
        Stream<Part> ports = cable(end).stream().flatMap(cable -> cable.ends().stream()).map(Part::port);
        // The test of an interface has no endpoint that needs the other host.
        Stream<Part> peer = end.endpoint().needs().isEmpty() ? through(end).stream() : Stream.empty();
        return Stream.of(own, ports, end.network().map(Part::of).stream(), peer).flatMap(each -> each).distinct().toList();
    }
}
