package org.quorate.simulate.schedule;

/// Why an instance does not run.
public enum Reason {

    TARGET_ROLE("the resource is disabled (target-role=Stopped)"),
    REFUSED("the agent refuses to start while fencing is disabled"),
    UNNOTIFIED("the agent requires clone notifications (notify=true)"),
    UNNAMED("the agent fails on an eligible node that its parameters do not list, which stops all instances"),
    MISCONFIGURED("the agent rejects its parameters"),
    NO_FENCING_DEVICE("fencing is enabled, but no fence device is configured"),
    STARTUP_FENCING("the start is blocked by startup fencing: no device can fence a node that is only in the CIB"),
    UNFENCING("the start is blocked by unfencing: a node has no usable fence device"),
    UNMANAGED("the resource is unmanaged"),
    STOP_ALL("the cluster property stop-all-resources is true"),
    TICKET("the required ticket is not granted"),
    LOCKED("the resource is locked to a node that was shut down cleanly (shutdown-lock)"),
    CAPACITY("no node has enough free capacity"),
    COLOCATION("colocation constraints leave no eligible node"),
    INSTANCES("the clone needs no more instances"),
    GROUP("another member of the group is stopped"),
    BANNED("location constraints allow no node"),
    /// too often, by `migration-threshold` and `start-failure-is-fatal`
    FAILED("the resource has failed on the remaining eligible nodes and needs a cleanup"),
    /// by `on-fail` or `reconnect_interval`, or because its host is down
    KEPT_DOWN("a failure keeps the resource stopped"),
    NO_NODE("no eligible node is online"),
    QUORUM("the cluster has no quorum"),
    ORDER("a resource that must start first is stopped"),
    GUEST("the VM or container of the guest node is stopped"),
    CIRCLE("an ordering loop prevents the start"),
    DEADLOCK("an ordering loop prevents the stop, so Pacemaker cannot move the resource"),
    /// a plan's starts come after all of its fencing
    FENCING("all starts wait for a node that cannot be fenced"),
    UNFENCED("the resource may still run on a node that cannot be fenced"),
    HELD("a resource that must stop first cannot be stopped"),
    PENDING("a node is still joining the cluster"),
    /// crm_simulate gives no reasons, and the built-in scheduler has none for this instance
    UNEXPLAINED("crm_simulate does not run the resource, and gives no reason");

    private final String text;

    Reason(String text) {
        this.text = text;
    }

    /// In words, after "because".
    public String text() {
        return text;
    }
}
