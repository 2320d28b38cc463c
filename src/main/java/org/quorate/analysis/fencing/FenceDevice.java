package org.quorate.analysis.fencing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescription;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FenceEndpoint;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;

/// A fence device with what its parameters say of its targets.
///
/// @param agent   how its agent works
/// @param targets see [FenceTargets#nodes()]
/// @param ports   see [FenceTargets#ports()]
/// @param listed  whether the parameters name targets at all; if not, the device decides by asking itself (or takes any)
/// @param hostCheck how Pacemaker finds out which nodes the device can fence: `pcmk_host_check`, or what follows from the agent and the other parameters
/// @param enabled not `target-role=Stopped`
/// @param description of its agent
public record FenceDevice(Primitive primitive, FenceAgent agent, Set<String> targets, Map<String, List<String>> ports,
                          boolean listed, String hostCheck, boolean enabled, AgentDescription description) {

    /// A device with a built-in agent.
    public FenceDevice(Primitive primitive, FenceAgent agent, Set<String> targets, Map<String, List<String>> ports,
                       boolean listed, String hostCheck, boolean enabled) {
        this(primitive, agent, targets, ports, listed, hostCheck, enabled, AgentDescriptions.bundled().describe(primitive.agent()));
    }

    public AgentBehaviour behaviour() {
        return description.of(primitive);
    }

    /// The ports that `pcmk_host_map` gives for a node, ignoring case; empty: none.
    public List<String> ports(String node) {
        for (Map.Entry<String, List<String>> entry : ports.entrySet()) {
            if (entry.getKey().equalsIgnoreCase(node)) {
                return entry.getValue();
            }
        }
        return List.of();
    }

    /// Whether the agent asks its platform for a virtual machine that is called as the node is, since nothing gives another name.
    public boolean asksForNameOf(String node) {
        return agent == FenceAgent.HYPERVISOR && receivesNameOf(node);
    }

    /// Whether no host map or fixed port replaces the node's name.
    public boolean receivesNameOf(String node) {
        return ports(node).isEmpty()
                && Stream.of("port", "plug").flatMap(name -> primitive.parameter(name).stream()).allMatch("dynamic"::equals);
    }

    static FenceDevice of(Primitive primitive, Optional<String> targetRole, AgentDescription description) {
        AgentBehaviour behaviour = description.of(primitive);
        FenceTargets targets = FenceTargets.of(primitive, description);
        boolean enabled = targetRole.filter("Stopped"::equalsIgnoreCase).isEmpty();
        FenceAgent agent = FenceAgent.of(behaviour);
        return new FenceDevice(primitive, agent, targets.nodes(), targets.ports(), !targets.named().isEmpty(),
                hostCheck(targets, isOnlyForOne(behaviour, agent)), enabled, description);
    }

    /// Whether `pcmk_host_map` gives a node a port that another node has too: fencing the one switches off the other.
    public boolean sharesPort(String node) {
        List<String> own = ports(node);
        return ports.entrySet().stream().anyMatch(other -> !other.getKey().equalsIgnoreCase(node) && other.getValue().stream().anyMatch(own::contains));
    }

    /// The reservation key with which each target registers, where the device has one for all. It counts instead of the host map.
    ///
    /// Source: metadata of fence_mpath and fence_scsi: "This key should be unique to a node"
    public Optional<String> key() {
        return !behaviour().is(AgentTrait.RESERVATION) ? Optional.empty()
                : primitive.parameter("key").or(() -> primitive.parameter("plug")).filter(key -> !key.equals("dynamic"));
    }

    public String name() {
        return primitive.name();
    }

    /// The address by which the agent reaches the device.
    public Optional<String> address() {
        return addressOf(primitive);
    }

    /// The same as a primitive itself states it.
    public static Optional<String> addressOf(Primitive primitive) {
        return primitive.parameter("ip").or(() -> primitive.parameter("ipaddr")).or(() -> primitive.parameter("ipaddress"));
    }

    /// The address, with the network port unless that is the agent's default.
    public Optional<String> endpoint() {
        return address().map(address -> address + FenceEndpoint.port(primitive).map(port -> ":" + port).orElse(""));
    }

    /// The parameter that has this address.
    public String addressParameter() {
        return Stream.of("ip", "ipaddr", "ipaddress").filter(name -> primitive.parameter(name).isPresent()).findFirst().orElse("ip");
    }

    /// Whether it may fence a node. Names compare without regard to case. The agent of a single machine, asked for its list, answers "N/A",
    /// which counts in place of the host list.
    ///
    /// Source: Pacemaker Explained, "Default Check Type"; daemons/fenced/fenced_commands.c (`target_list_type`, `can_fence_host_with_device`)
    public Reach reach(String node) {
        boolean named = targets.contains(node);
        for (var each = targets.iterator(); !named && each.hasNext();) {
            named = each.next().equalsIgnoreCase(node);
        }
        return reach(named);
    }

    /// Whether only the running device can tell if it fences a node. sbd gives each cluster node a slot on its disks, which fence_sbd lists.
    public boolean isUnknownFor(Node node) {
        // The first test saves searching the targets of most devices.
        return reach(false) == Reach.UNKNOWN && reach(node.name()) == Reach.UNKNOWN
                && !(agent == FenceAgent.SBD && node.isClusterNode());
    }

    /// @param named whether the host list or host map has the node
    Reach reach(boolean named) {
        if (agent == FenceAgent.WATCHDOG && !listed) {
            return Reach.YES;
        }
        return switch (hostCheck) {
            case "static-list" -> named ? Reach.YES : Reach.NO;
            case "dynamic-list" -> isOnlyForOne(behaviour(), agent) ? Reach.NO : Reach.UNKNOWN;
            case "none", "status" -> named ? Reach.YES : agent.isSingleTarget() ? Reach.TAKEN_FOR : Reach.UNKNOWN;
            default -> Reach.NO;
        };
    }

    private static String hostCheck(FenceTargets targets, boolean isOnlyForOne) {
        return targets.isClosed() ? "static-list" : targets.hostCheck().orElse(isOnlyForOne ? "status" : "dynamic-list");
    }

    private static boolean isOnlyForOne(AgentBehaviour behaviour, FenceAgent agent) {
        return agent.isSingleTarget() && !behaviour.is(AgentTrait.CLAIMS_LIST);
    }

    /// Whether a device covers a node.
    public enum Reach {
        YES, NO,
        /// the device has one machine behind it and says yes for every node: that machine would be switched off instead of the node, and it would count as success
        TAKEN_FOR,
        /// the device is asked at run time; nothing here can tell
        UNKNOWN
    }

    /// The number of its ping targets that need not answer.
    public int toleratedPingFailures() {
        return primitive.parameter("ping_maxfail").flatMap(Numbers::integer).filter(count -> count > 0).orElse(0);
    }
}
