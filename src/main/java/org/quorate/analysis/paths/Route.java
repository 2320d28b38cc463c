package org.quorate.analysis.paths;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.analysis.hardware.Part;

/// All paths of one flow. One open path is enough.
public final class Route {

    public enum Status {
        WORKS, ASSUMED, CUT
    }

    /// @param cutBy       the parts that cut the paths, if all are cut
    /// @param unreachable the event that cuts them, if any
    /// @param assumptions those of the best open path
    public record State(Status status, List<Part> cutBy, Optional<Unreachable> unreachable, List<PathAssumption> assumptions) {}

    private final Flow flow;
    private final List<NetworkPath> paths;
    private final FaultTree tree;
    /// the parts of one chain that works while nothing has failed
    private final BitSet usual = new BitSet();
    private final boolean isOpenWithoutFailure;

    Route(Flow flow, List<NetworkPath> paths, FaultTree tree) {
        this.flow = flow;
        this.paths = List.copyOf(paths);
        this.tree = tree;
        Optional<NetworkPath> open = paths.stream().filter(path -> path.isOpen(_ -> true)).findFirst();
        open.ifPresent(path -> path.forEachUsualPart(part -> tree.number(part).ifPresent(usual::set)));
        isOpenWithoutFailure = open.isPresent();
    }

    public Flow flow() {
        return flow;
    }

    public List<NetworkPath> paths() {
        return paths;
    }

    /// Returns the alternative chains of parts that work while nothing has failed.
    public List<List<Part>> chains() {
        return paths.stream().filter(path -> path.isOpen(_ -> true)).flatMap(path -> path.chains().stream()).toList();
    }

    /// Whether a path works or is assumed to. This is fast for an outage that spares its usual path.
    public boolean isOpen(Outage outage) {
        if (!outage.includesAny(usual) && outage.unreachable().isEmpty()) {
            return isOpenWithoutFailure;
        }
        for (NetworkPath path : paths) {
            if (isOpen(path, outage)) {
                return true;
            }
        }
        return false;
    }

    public State state(Outage outage) {
        Optional<List<PathAssumption>> best = paths.stream().filter(path -> isOpen(path, outage)).map(NetworkPath::assumptions)
                .min(Comparator.comparingInt(List::size));
        if (best.isPresent()) {
            return new State(best.get().isEmpty() ? Status.WORKS : Status.ASSUMED, List.of(), Optional.empty(), best.get());
        }
        List<Part> cutBy = paths.stream().flatMap(path -> path.cutBy(outage::forwards).stream())
                .map(part -> part.canFail() ? part : outage.cause(part).orElse(part)).distinct().toList();
        return new State(Status.CUT, cutBy, paths.stream().flatMap(path -> unreachable(path, outage).stream()).findFirst(), List.of());
    }

    /// Returns the parts that alone cut the flow while its source keeps running, including racks and power.
    public List<Part> singlePoints() {
        if (!isOpenWithoutFailure) {
            return List.of();
        }
        List<Part> source = paths.getFirst().from().endpoint().needs();
        return tree.withInputs(usual).stream().filter(Part::canFail).filter(part -> {
            Outage outage = tree.outage(part);
            return source.stream().allMatch(outage::forwards) && !isOpen(outage);
        }).toList();
    }

    /// Returns the numbers of the parts on its usual path. Only an outage that includes one of them can cut the flow.
    public IntStream used() {
        return usual.stream();
    }

    private boolean isOpen(NetworkPath path, Outage outage) {
        return path.isOpen(outage::forwards) && unreachable(path, outage).isEmpty();
    }

    private Optional<Unreachable> unreachable(NetworkPath path, Outage outage) {
        boolean isMutual = flow.purpose() == Flow.Purpose.MEMBERSHIP;
        for (Unreachable each : outage.unreachable()) {
            if (each.cuts(path.from(), path.to()) || (isMutual && each.cuts(path.to(), path.from()))) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
