package org.quorate.simulate.whatif.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.PathLimits;

/// The effects of cut paths on the cluster.
///
/// @param stranded       the primitives that have a path on no eligible node
/// @param lostRemotes    the remote nodes whose connection fails
/// @param failedMonitors by instance, the monitor that detects a cut path
/// @param changedTests   the connectivity tests whose result the last events have changed
/// @param cutLinks       the replication links that have no path
/// @param causes         by primitive, the cut routes that decide where it runs
/// @param failedConnects by remote node, the first attempt to connect that fails
public record PathEffects(PathLimits limits, Set<String> stranded, Set<String> lostRemotes, Map<String, Operation> failedMonitors,
        List<TestChange> changedTests, Set<Replication.Link> cutLinks, Map<String, Supplier<String>> causes,
        Map<String, FailedConnect> failedConnects) {

    public static final PathEffects NONE = of(PathLimits.NONE);

    /// A new value of the attribute that a connectivity test sets on a node.
    ///
    /// @param silent the number of its targets that do not answer
    public record TestChange(Primitive test, String node, String attribute, String value, int silent, int targets) {}

    public PathEffects {
        stranded = Set.copyOf(stranded);
        lostRemotes = Set.copyOf(lostRemotes);
        failedMonitors = Map.copyOf(failedMonitors);
        changedTests = List.copyOf(changedTests);
        cutLinks = Set.copyOf(cutLinks);
        causes = Map.copyOf(causes);
        failedConnects = Map.copyOf(failedConnects);
    }

    public static PathEffects of(PathLimits limits) {
        return new PathEffects(limits, Set.of(), Set.of(), Map.of(), List.of(), Set.of(), Map.of(), Map.of());
    }

    /// Returns the chain from a primitive to the part that cuts its path. A sweep never needs the text.
    public Optional<String> cause(String primitive) {
        return Optional.ofNullable(causes.get(primitive)).map(Supplier::get);
    }
}
