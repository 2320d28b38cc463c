package org.quorate.analysis.paths;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Topology;

/// One way for a flow: from one attachment of the source to one attachment of a destination.
public final class NetworkPath {

    /// @param attachment empty: not known
    public record End(Endpoint endpoint, Optional<Attachment> attachment) {

        public Optional<String> address() {
            return endpoint.address().or(() -> attachment.flatMap(Attachment::address));
        }

        public Optional<ElementId> network() {
            return attachment.map(Attachment::network);
        }

        /// Returns the site where its traffic enters the network. Its own cable may have carried it there from another site.
        public Optional<ElementId> entrySite(Topology topology) {
            return attachment.flatMap(Attachment::through).flatMap(device -> PlaceTree.of(topology).site(device)).or(endpoint::site);
        }

        /// Returns the direct cable in its physical port.
        Optional<DirectCable> directCable(Topology topology) {
            return attachment.map(Attachment::ports).filter(ports -> !ports.isEmpty())
                    .flatMap(ports -> ports.getLast().directCableIn(topology));
        }

        /// Whether neither end has a direct cable, or that cable joins them in its network. A host forwards nothing.
        boolean fitsCableOf(End to, Topology topology) {
            Optional<DirectCable> near = directCable(topology);
            Optional<DirectCable> far = to.directCable(topology);
            if (near.equals(far)) {
                return near.isEmpty() || network().equals(to.network());
            }
            // A managed VM or floating IP address is assumed to run on a connected host until it is placed.
            Endpoint other = near.isEmpty() ? endpoint : to.endpoint;
            boolean isUnplaced = other.resource().isPresent() && other.host().isEmpty();
            boolean testsOwnPort = to.endpoint.needs().isEmpty() && through().isPresent() && through().equals(to.through());
            return network().equals(to.network()) && (isUnplaced || testsOwnPort);
        }

        /// Returns its switch, or the host at the other end of its direct cable.
        Optional<ElementId> through() {
            return attachment.flatMap(Attachment::through);
        }

        Stream<String> names() {
            return endpoint.withAttachments(attachment.stream().toList()).names();
        }
    }

    private final End from;
    private final End to;
    private final List<Part> near;
    private final List<Segment> segments;
    private final List<Part> far;
    private final List<Part> blocking;
    private final List<PathAssumption> assumptions;

    /// @param near     the parts before the segments
    /// @param far      the parts after them
    /// @param blocking the parts that cut it without failing: a switch that lacks the network, or a stopped resource
    NetworkPath(End from, End to, List<Part> near, List<Segment> segments, List<Part> far, List<Part> blocking,
            List<PathAssumption> assumptions) {
        this.from = from;
        this.to = to;
        this.near = near;
        this.segments = segments;
        this.far = far;
        this.blocking = blocking;
        this.assumptions = List.copyOf(assumptions);
    }

    public End from() {
        return from;
    }

    public End to() {
        return to;
    }

    public List<PathAssumption> assumptions() {
        return assumptions;
    }

    /// Returns its parts from source to destination, once for each alternative between switches and between sites.
    public List<List<Part>> chains() {
        List<List<Part>> chains = List.of(near);
        for (Segment segment : segments) {
            chains = chains.stream().flatMap(start -> segment.alternatives().stream().map(next -> joined(start, next))).toList();
        }
        return chains.stream().map(start -> joined(start, far)).distinct().toList();
    }

    /// Returns the parts that it may use between the switches of its ends.
    public Stream<Part> between() {
        return segments.stream().flatMap(segment -> segment.parts().stream());
    }

    /// Whether it is open while nothing has failed.
    public boolean isCabled() {
        return isOpen(_ -> true);
    }

    /// Whether it is open while the parts of an outage are down.
    public boolean survives(Outage outage) {
        return isOpen(outage::forwards);
    }

    void forEachUsualPart(Consumer<Part> action) {
        near.forEach(action);
        segments.forEach(segment -> segment.shortest().forEach(action));
        far.forEach(action);
    }

    public boolean isOpen(Predicate<Part> works) {
        return blocking.isEmpty() && all(near, works) && all(far, works) && all(segments, segment -> segment.isOpen(works));
    }

    /// Returns the parts that cut it. An endpoint that is down comes before the cables, and those near the source come first.
    List<Part> cutBy(Predicate<Part> works) {
        Stream<List<Part>> causes = Stream.of(firstDown(to.endpoint().needs().reversed(), works), blocking, firstDown(near, works));
        Stream<List<Part>> beyond = Stream.concat(segments.stream().map(each -> each.cutBy(works)), Stream.of(firstDown(far, works)));
        return Stream.concat(causes, beyond).filter(parts -> !parts.isEmpty()).findFirst().orElse(List.of());
    }

    private static List<Part> firstDown(List<Part> parts, Predicate<Part> works) {
        return parts.stream().filter(works.negate()).limit(1).toList();
    }

    static <T> boolean all(List<T> items, Predicate<T> test) {
        for (T item : items) {
            if (!test.test(item)) {
                return false;
            }
        }
        return true;
    }

    private static List<Part> joined(List<Part> first, List<Part> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
