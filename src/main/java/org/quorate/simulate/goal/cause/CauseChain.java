package org.quorate.simulate.goal.cause;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;

/// Explains the result of a trial, from the service to the failed part.
///
/// @param links  the service first; never empty
/// @param root   equal for the misses that have one cause
/// @param clause the cause without a full stop, for use inside a sentence: `array-a has the only copy of lun-shop`
/// @param summary the same as one sentence
public record CauseChain(List<Link> links, Root root, String clause, String summary) {

    /// One object in the chain. Its name and text read as a clause: `shop-fs` `needs lun-shop on array-a`.
    public record Link(String name, String text, Optional<ElementId> element) {}

    /// Identifies a weakness of the design, whichever failure reveals it.
    ///
    /// @param names the values that distinguish it from others of its kind
    public record Root(Kind kind, List<String> names) {}

    public enum Kind {
        /// the storage or server with these names is down
        DEPENDENCY,
        /// the named site has a copy of a mirrored volume and its witness
        WITNESS,
        /// every path uses the named parts
        PATH,
        /// a node has only one port on the named network
        PORT,
        QUORUM, FENCING,
        /// the named nodes, which are the only eligible ones, are unavailable
        NODES,
        /// the named constraints ban the promoted role from the remaining nodes
        BAN,
        /// the resources do not fit on the remaining nodes
        CAPACITY,
        /// they would fit, but Pacemaker ignores their sizes
        STRATEGY,
        /// a resource has reached the named `migration-threshold` on each eligible node
        THRESHOLD,
        /// constraints leave the named resource no node
        CONSTRAINT,
        /// a setting such as `on-fail`, or a missing monitor, prevents the recovery of the named resource
        SETTING,
        /// an operation of the named resource outlasts its timeout
        TIMEOUT,
        /// no replica of the named resource can take over, or confirm commits
        REPLICA,
        /// all replicas of the named resource have stopped, and its agent waits for one that is missing
        WAITS_FOR_REPLICAS,
        /// the named resource cannot start again for another reason
        RESOURCE,
        /// the design does not decide which partition survives
        RACE, INSTANCES, TWO_WRITERS, TIME,
        /// a resource moves back to a host that returns, which interrupts the service again
        FAILBACK,
        /// the return of a host restarts the service, although nothing moves back
        RESTART,
        /// the named resource promotes a replica that may lack commits
        DATA_LOSS,
        /// after a cold start, `wait_for_all` withholds quorum
        WAIT_FOR_ALL,
        /// after a cold start, the named objects wait for the cluster, which waits for them
        START_CIRCLE,
        /// a fault in the configuration of the named resource, which a rule reports
        FAULT
    }

    /// Simulates the trial again. For a miss, prefer [#of(WhatIf, GoalMiss)], which knows whether time or instances are lacking.
    public static CauseChain of(WhatIf whatIf, GoalTrial trial) {
        return of(whatIf, trial, Optional.empty());
    }

    public static CauseChain of(WhatIf whatIf, GoalMiss miss) {
        return of(whatIf, miss.trial(), Optional.of(miss.requirement()));
    }

    private static CauseChain of(WhatIf whatIf, GoalTrial trial, Optional<Requirement> requirement) {
        Predictions kept = Predictions.of(whatIf);
        CauseChain chain = DecisiveStep.of(whatIf, trial, requirement, kept.play(trial.instants(whatIf))).trace();
        return kept.hasFormerNames() && chain.quotesOutcome() ? DecisiveStep.of(whatIf, trial, requirement, trial.outcomes(whatIf)).trace()
                : chain;
    }

    /// Whether it can repeat the reason of a fate or a fencing attempt. Other chains take the names of hardware from the design.
    private boolean quotesOutcome() {
        return EnumSet.of(Kind.FENCING, Kind.FAULT, Kind.RESOURCE, Kind.SETTING, Kind.CONSTRAINT, Kind.REPLICA, Kind.WAITS_FOR_REPLICAS)
                .contains(root.kind());
    }
}
