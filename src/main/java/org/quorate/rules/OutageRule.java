package org.quorate.rules;

import java.util.Optional;
import org.quorate.model.FailureKind;

/// A rule that reports an outage or an unfenceable node after hardware fails. [UncoveredFailures] compares its findings with the goals.
public interface OutageRule extends Rule {

    /// The kind of failure that causes all its findings. Empty: the hardware among the subjects of a finding has failed.
    Optional<FailureKind> failureKind();
}
