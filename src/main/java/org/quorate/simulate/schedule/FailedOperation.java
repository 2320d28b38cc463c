package org.quorate.simulate.schedule;

import java.time.Instant;
import java.util.Optional;

/// A failed operation in the history of a cluster status. Failures that have expired or are ignored do not count.
///
/// @param resource  the configured resource: a primitive, or a bundle
/// @param operation such as `start`, `stop` or `monitor`; `probe` for the first monitor
/// @param isCurrent false if the resource has since been stopped or started on that node, and no remote node is unclean because of it
/// @param fences    whether the response to the failure is to fence the node
/// @param result    such as `timed out`, with the reason that the agent has given; empty for a generic error
public record FailedOperation(String resource, String operation, String node, boolean isCurrent, boolean fences, String result,
        Optional<Instant> time) {}
