package org.quorate.simulate.schedule;

/// A failed operation in the history of a cluster status. Failures that have expired or are ignored do not count.
///
/// @param resource  the configured resource: a primitive, or a bundle
/// @param operation such as `start`, `stop` or `monitor`; `probe` for the first monitor
/// @param isCurrent false if the resource has since been stopped or started on that node
/// @param fences    whether the response to the failure is to fence the node
public record FailedOperation(String resource, String operation, String node, boolean isCurrent, boolean fences) {}
