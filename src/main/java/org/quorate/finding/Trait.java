package org.quorate.finding;

/// Classifies a finding, so that commands and other rules need not know the id of its rule.
public enum Trait {
    /// The cluster has no fence device.
    NO_FENCE_DEVICE,
    /// No fence device targets a node.
    UNCOVERED_NODE,
    /// A node has a fence device, which cannot fence it. `fix` does not introduce such a finding unasked.
    INEFFECTIVE_DEVICE,
    /// A fence device can power off the wrong host. `fix` does not enable fencing while such an error remains.
    WRONG_TARGET,
    /// Concerns how a node is fenced, and is irrelevant while the node cannot be fenced at all.
    FENCING_METHOD,
    /// Two nodes can fence each other at the same time.
    FENCE_RACE,
    /// The fix enables fencing. It is applied after the other fixes.
    ENABLES_FENCING,
    /// The fix makes the cluster manage resources again. It is applied last.
    ENDS_MAINTENANCE,
    /// A name or value is misspelt. It is reported even for a design file that has other errors.
    MISSPELLING,
    /// Giving the nodes addresses fixes it.
    NEEDS_ADDRESSES,
    /// Concerns the addresses of nodes or BMCs, which are then not complete.
    ADDRESSES,
    /// Concerns how nodes are connected to each other, so that the cables are not complete.
    CABLES,
    /// The nodes have one corosync link.
    SINGLE_LINK,
    /// Advice that applies to most clusters. It is listed after the other findings of its severity, in one line.
    GENERAL_ADVICE,
    /// Quorum tolerates fewer node failures than required. Goals that are missed for this reason appear under the finding.
    TOO_FEW_VOTES,
    /// No partition has a majority after the failure of its objects.
    NO_MAJORITY,
    /// No monitor detects a failure of the objects. Their missed goals appear under the finding.
    UNMONITORED,
    /// Data can be corrupted, whichever harm the rule states. Lists for people start with such findings.
    ENDANGERS_DATA,
    /// The objects fail together, which can cause loss of quorum. The same applies.
    VOTES_FAIL_TOGETHER,
    /// Some of the objects are resources, which have no eligible node when another one fails. Their missed goals appear under the finding.
    NO_FAILOVER_NODE,
    /// The design has goals, and none of them covers the failure that causes the finding. It makes no verdict unknown.
    NO_GOAL,
    /// Resources do not fit on the nodes that remain after the first object fails.
    LACKS_CAPACITY,
    /// Reports what the failure of the hardware among its subjects does. It has no fixes, because the advisor searches for its cure.
    ADVISED,
    /// A goal covers the failure that the finding reports, and is met in spite of it.
    BEYOND_GOALS,

    /// An earlier version of the design missed this goal, and the window is checking it again. No rule reports such a finding.
    PENDING,
    /// The first object can run in only one place. Such findings about one resource are listed together.
    ONE_PLACE,
    /// pcs sets the name only with `--force`. In a command without that flag, a warning becomes an error.
    NEEDS_PCS_FORCE
}
