package org.quorate.rules;

/// A rule that reports an outage or an unfenceable node after hardware fails. [UncoveredFailures] compares its findings with the goals.
public interface OutageRule extends Rule {
}
