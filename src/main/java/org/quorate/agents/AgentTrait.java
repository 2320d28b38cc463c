package org.quorate.agents;

/// A property that the catalogue gives an agent with the statement `is`.
public enum AgentTrait {
    /// brings an address to a node, or routes clients to it
    ADDRESS,
    /// refuses an address with a prefix length
    STRICT_ADDRESS,
    /// starts only on a node with an interface in the subnet of its address, unless it has both an interface and a prefix length
    ON_LINK,
    /// reports a missing interface as a fatal error, which stops the resource on all nodes
    STRICT_INTERFACE,
    /// routes an address to the node without bringing it up there
    ROUTED_ADDRESS,
    /// publishes an address from whichever node it runs on
    DNS,
    /// answers the health probe of a load balancer
    HEALTH_PROBE,
    /// holds back clients while a service moves
    PORT_FILTER,
    /// creates a network interface
    INTERFACE,
    /// makes disks or files usable on a node
    STORAGE,
    /// mounts a file system
    MOUNT,
    /// mounts a file system that only one node may mount at a time
    LOCAL_MOUNT,
    /// mounts a file system that several nodes write on the same disk
    CLUSTER_MOUNT,
    /// activates an LVM volume group
    VOLUME_GROUP,
    /// provides a DRBD device, which is writable only where it is promoted
    REPLICATED_DISK,
    /// is part of a cluster file system
    CLUSTER_STORAGE,
    /// is the distributed lock manager
    LOCK_MANAGER,
    /// may name a path that does not exist yet
    LINK,
    /// offers storage to clients
    EXPORT,
    /// starts a machine with an operating system of its own
    MACHINE,
    /// starts the machine that the libvirt definition in `config` describes
    LIBVIRT,
    /// starts a machine that is a container
    CONTAINER,
    /// is the daemon that virtual machines need
    HYPERVISOR,
    /// accepts connections from clients
    SERVER,
    /// is a web server
    WEB,
    /// is a database
    DATABASE,
    /// forwards clients to other servers
    PROXY,
    /// uses a host name that resolves to the address of its group
    VIRTUAL_HOST,
    /// only reports, so nothing depends on it
    WATCHER,
    /// sets a node attribute that is 0 when the node is not connected
    CONNECTIVITY,
    /// pings the hosts in `host_list`
    PING,
    /// supports a service and serves no client itself
    AID,
    /// needs no software beyond the operating system
    SELF_CONTAINED,
    /// is normally active on one node at a time
    EXCLUSIVE,
    /// is meant for a clone without roles
    PER_NODE,
    /// must run on each node where its users run
    NEEDED_EVERYWHERE,
    /// cannot tell several instances on one node apart
    ANONYMOUS,
    /// is a whole service that needs no other resource of its kind
    INDEPENDENT,
    /// must be able to return to a node soon after a failure
    RETURNING,
    /// keeps the state of its data in node attributes
    NODE_STATE,
    /// serves only where it is promoted, on all nodes at once
    MULTI_PRIMARY,
    /// is useful only in a promotable clone
    NEEDS_PROMOTION,
    /// does not start without clone notifications
    NEEDS_NOTIFY,
    /// learns of promotions from clone notifications
    FOLLOWS_NOTIFY,
    /// promotes only with a majority of its replicas
    NEEDS_MAJORITY,
    /// treats a replica that has stopped as stale, even if the primary stopped too
    STALE_AFTER_STOP,
    /// lets a cleanly demoted primary rejoin without the manual step
    CLEAN_SWITCHOVER,
    /// leaves a lock on a primary that loses power, so that it needs the manual step even without a failover
    LOCKS_PRIMARY,
    /// confirms no commit while all synchronous replicas are missing
    WAITS_FOR_REPLICA,
    /// compares the running replicas before a promotion, and hands over to the most advanced one
    ELECTS_REPLICA,
    /// does not start while fencing is disabled
    NEEDS_FENCING,
    /// fences by SCSI reservations, so the target must unfence itself
    RESERVATION,
    /// fences only the virtual machines of one hypervisor
    ONE_HYPERVISOR,
    /// claims that it can list its targets, although it controls one host
    CLAIMS_LIST,
    /// needs a user name and a password, whatever its metadata say
    NEEDS_USER,
    /// needs a password and no user name
    NEEDS_PASSWORD,
    /// gives up after `power_timeout`
    OWN_TIMEOUT,
    /// raises a `stonith-timeout` that is too short
    RAISES_TIMEOUT,
    /// keeps data in files or on a disk, and needs that data on each node where it starts
    KEEPS_DATA,
    /// reports a failure for every fencing request
    ALWAYS_FAILS
}
