package org.quorate.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescription;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Verb;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Primitive;

/// A fence device with what its parameters say of its targets.
///
/// @param agent   how its agent works
/// @param targets node names of `pcmk_host_list` and `pcmk_host_map`, in their order; for an agent of cluster-glue also those of its own parameter
/// @param ports   from `pcmk_host_map`: node name to ports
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

    /// The parameters that name the targets.
    FenceTargets lists() {
        return FenceTargets.of(primitive, description);
    }

    /// The ports that `pcmk_host_map` gives for a node, ignoring case; empty: none.
    public List<String> ports(String node) {
        return ports.entrySet().stream().filter(entry -> entry.getKey().equalsIgnoreCase(node)).findFirst()
                .map(Map.Entry::getValue).orElse(List.of());
    }

    /// Whether the agent asks its platform for a virtual machine that is called as the node is, since nothing gives another name.
    public boolean asksForNameOf(String node) {
        return agent == FenceAgent.HYPERVISOR && ports(node).isEmpty()
                && Stream.of("port", "plug").flatMap(name -> primitive.parameter(name).stream()).allMatch("dynamic"::equals);
    }

    static FenceDevice of(Primitive primitive, Optional<String> targetRole, AgentDescription description) {
        AgentBehaviour behaviour = description.of(primitive);
        Map<String, List<String>> ports = mapped(primitive.parameter("pcmk_host_map").orElse(""));
        boolean told = Stream.of("pcmk_host_list", "pcmk_host_map").anyMatch(name -> primitive.parameter(name).filter(text -> !text.isBlank()).isPresent());
        Set<String> targets = new LinkedHashSet<>(listed(primitive.parameter("pcmk_host_list").orElse("")));
        targets.addAll(ports.keySet());
        behaviour.words(Verb.TARGETS).stream().flatMap(name -> primitive.parameter(name).stream())
                .flatMap(names -> Stream.of(names.split("[\\s,;]+"))).filter(name -> !name.isEmpty()).forEach(targets::add);
        boolean enabled = targetRole.filter("Stopped"::equalsIgnoreCase).isEmpty();
        FenceAgent agent = FenceAgent.of(behaviour);
        return new FenceDevice(primitive, agent, java.util.Collections.unmodifiableSet(targets),
                java.util.Collections.unmodifiableMap(ports), !targets.isEmpty(),
                hostCheck(primitive, isOnlyForOne(behaviour, agent), told || !targets.isEmpty()), enabled, description);
    }

    /// A name ends at the first character that is no letter, digit, underscore, dash or dot; a line break separates nothing.
    ///
    /// Source: Pacemaker lib/fencing/st_client.c (`parse_list_line`); pacemaker-fenced 2.1.5, tried with each separator
    private static List<String> listed(String list) {
        return Stream.of(list.split("[ \\t,;]+")).map(entry -> entry.replaceFirst("(?s)[^A-Za-z0-9_.-].*", "")).filter(name -> !name.isEmpty()).toList();
    }

    /// `node:port[,port];node:port`, separated by semicolons, spaces or tabs that no backslash stands before; `=` does for the colon. What
    /// has another form is left out, and is a finding. A name stands between the last two colons.
    ///
    /// Source: Pacemaker daemons/fenced/fenced_commands.c (`build_port_aliases`); pacemaker-fenced 2.1.5, tried with each separator
    private static Map<String, List<String>> mapped(String map) {
        Map<String, List<String>> ports = new LinkedHashMap<>();
        for (String entry : map.split("(?<!\\\\)[; \\t]+")) {
            List<String> parts = List.of(entry.split("(?<!\\\\)[:=]", -1));
            if (parts.size() > 1 && !parts.getLast().isEmpty() && !parts.get(parts.size() - 2).isEmpty()) {
                ports.computeIfAbsent(parts.get(parts.size() - 2), _ -> new ArrayList<>()).addAll(List.of(parts.getLast().replace("\\", "").split(",")));
            }
        }
        return ports;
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

    /// @param named whether the host list or host map has the node
    Reach reach(boolean named) {
        return switch (hostCheck) {
            case "static-list" -> named ? Reach.YES : Reach.NO;
            case "dynamic-list" -> isOnlyForOne(behaviour(), agent) ? Reach.NO : Reach.UNKNOWN;
            case "none", "status" -> named ? Reach.YES : agent.isSingleTarget() ? Reach.TAKEN_FOR : Reach.UNKNOWN;
            default -> Reach.NO;
        };
    }

    private static String hostCheck(Primitive primitive, boolean isOnlyForOne, boolean listed) {
        return primitive.parameter("pcmk_host_check").map(check -> check.strip().toLowerCase(Locale.ROOT))
                .orElse(listed ? "static-list" : isOnlyForOne ? "status" : "dynamic-list");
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
}
