package org.quorate.analysis.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Verb;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// How an agent wants its target to be named, where a machine's name does not do.
///
/// Source: fence-agents agents/pve, aws, aliyun, openstack and mpath (`--plug`); Pacemaker lib/fencing/st_actions.c (`make_args`)
public record FencePlug(String words) {

    /// What the agent wants, if it is known to be handed something else for a node.
    public static Optional<FencePlug> missed(FenceDevice device, String node) {
        AgentBehaviour agent = device.behaviour();
        return agent.words(Verb.PLUG).isEmpty() ? Optional.empty()
                : handed(device, node).stream().flatMap(port -> agent.plugInsteadOf(port.strip()).stream()).findFirst().map(FencePlug::new);
    }

    /// Empty: not known.
    static List<String> handed(FenceDevice device, String node) {
        Primitive primitive = device.primitive();
        // whether the map replaces `port` depends on the releases
        if (primitive.parameter("pcmk_host_argument").filter(name -> !name.equals("key") || device.key().isPresent()).isPresent()
                || primitive.parameter("port").isPresent() && !device.ports(node).isEmpty()
                || primitive.instanceAttributes().stream().anyMatch(set -> set.rule().isPresent())) {
            return List.of();
        }
        return FenceTargets.FIXED_PORTS.stream().filter(name -> NvSet.names(primitive.instanceAttributes(), name))
                .map(primitive::parameter).filter(value -> !value.equals(Optional.of("dynamic"))).findFirst()
                .map(value -> value.map(text -> List.of(text.split(","))).orElse(List.of()))
                .orElseGet(() -> device.ports(node).isEmpty() ? List.of(node) : device.ports(node));
    }
}
