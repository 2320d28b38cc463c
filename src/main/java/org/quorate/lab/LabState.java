package org.quorate.lab;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.paths.Outage;

/// The observed state of a lab. Immutable.
///
/// @param millis       since the last events, or else since the lab started
/// @param isStable     whether the cluster has finished reacting
/// @param outage       the hardware that is down
/// @param partitions   as corosync reports them
/// @param instances    the running resources. Fence devices are listed as Pacemaker reports them, others as they
///                     really run, so a crashed resource is missing before Pacemaker notices
/// @param fenced       since the last events, in order
/// @param observations since the last events, in order
/// @param pending      the actions that Pacemaker is waiting for
/// @param longestWait  in ms, until the cluster counts as stable if nothing new happens
public record LabState(long millis, boolean isStable, Outage outage, List<Partition> partitions, List<NodeState> nodes,
        List<Instance> instances, List<Fenced> fenced, List<Observation> observations, List<Pending> pending, long longestWait) {

    /// @param quorum the required votes
    public record Partition(List<String> nodes, int votes, int quorum, boolean quorate) {}

    /// @param status as Pacemaker reports it
    public record NodeState(String name, boolean isPowered, NodeStatus status) {}

    public enum NodeStatus {
        ONLINE, STANDBY, MAINTENANCE, OFFLINE, UNCLEAN,
        /// No cluster node responds.
        UNKNOWN;

        public boolean isMember() {
            return this == ONLINE || this == STANDBY || this == MAINTENANCE;
        }
    }

    /// @param resource the name of a primitive, without an instance number
    public record Instance(String resource, String node, boolean promoted) {}

    /// A node that Pacemaker has tried to fence, or a cluster node that has reset itself.
    ///
    /// @param level empty: the node has no levels, has reset itself, or could not be fenced
    public record Fenced(String node, boolean succeeded, Optional<Integer> level, List<String> devices, long millis) {}

    /// @param action  `fencing`, or crm_mon's word, such as `starting`
    /// @param subject a node or resource
    public record Pending(String action, String subject) {}

    public boolean isQuorate() {
        return partitions.stream().anyMatch(Partition::quorate);
    }

    public List<Instance> instancesOf(String resource) {
        return instances.stream().filter(each -> each.resource().equals(resource)).toList();
    }
}
